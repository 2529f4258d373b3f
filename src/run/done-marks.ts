// Tells the control hosts what was done for the cluster just now, so that monitoring knows how old it is. Only where it is
// measured. Hosts that cannot take the mark go without: the newest of all counts.
import { onHosts } from '../engine/parallel.ts';
import { isMeasured } from '../model/cluster.ts';
import { DONE_DIRECTORY } from '../model/done.ts';
import type { Done } from '../model/done.ts';
import { sh } from '../remote/shell.ts';
import type { Run } from './run.ts';

const SECONDS = 20;

export async function markDone({ input, desired, engine }: Run, done: readonly Done[]): Promise<void> {
  if (!isMeasured(input.cluster) || done.length === 0) return;
  const text = sh`mkdir -p ${DONE_DIRECTORY} && cd ${DONE_DIRECTORY} && touch ${done}`;
  await onHosts(engine, desired.lockHosts, async (host) => {
    const session = await engine.transport.connect(host, engine.signal);
    try {
      await session.run({ text, timeout: SECONDS }, engine.signal);
    } finally {
      await session.close();
    }
  });
}
