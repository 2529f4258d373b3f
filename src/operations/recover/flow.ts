// `hastack recover`: see operations/recover/recover.ts.
import { HastackError } from '../../model/error.ts';
import type { RecoverReport } from './report.ts';
import { recoverPhase } from './recover.ts';
import type { RecoverOptions } from './recover.ts';
import { withRun } from '../../run/run.ts';
import type { RunInput } from '../../run/run.ts';

export async function recoverFlow(input: RunInput, options: RecoverOptions): Promise<RecoverReport> {
  for (const host of options.without) requireHost(input, host, `--without ${host}`);
  return withRun(input, async (run) => recoverPhase(run, options), {
    outcome: ({ state, steps }) => ({
      ok: state === 'nothing-to-do' || state === 'repaired',
      changed: steps.filter(({ ok }) => ok === true).length,
    }),
  });
}

/** `words`: what the user typed. */
export function requireHost({ cluster }: RunInput, host: string, words: string): void {
  if (cluster.hosts.some(({ name }) => name === host)) return;
  throw new HastackError({
    code: 'usage',
    message: `${words}: the spec has no such host`,
    hint: `its hosts are ${cluster.hosts.map(({ name }) => name).join(', ')}`,
  });
}
