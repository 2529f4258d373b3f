// `hastack audit --spec SPEC --hosts`: fetches the configuration of all hosts side by side and changes nothing on them.
// A host that does not answer is named; the others are audited without it. No journal, no lock.
import { onHosts } from '../../engine/parallel.ts';
import { HastackError } from '../../model/error.ts';
import { CONFIGURATION, configurationOf } from './host-configuration.ts';
import type { RunInput } from '../../run/run.ts';
import { transportTo } from '../../run/transport.ts';
import type { Transport } from '../../remote/transport.ts';
import type { SourceTree } from '../../sources/source-file.ts';

export interface HostTrees {
  readonly tree: SourceTree;
  readonly reached: readonly string[];
  readonly unreachable: ReadonlyMap<string, HastackError>;
}

export async function auditHostsFlow(input: RunInput): Promise<HostTrees> {
  const { cluster, limit } = input;
  const names = cluster.hosts.map((host) => host.name).filter((name) => limit?.includes(name) ?? true);
  return fetchConfiguration(transportTo(input), names, input.signal);
}

export async function fetchConfiguration(
  transport: Transport,
  hosts: readonly string[],
  signal?: AbortSignal,
): Promise<HostTrees> {
  const { done, failed } = await onHosts<SourceTree>({}, hosts, async (host) => {
    const session = await transport.connect(host, signal);
    try {
      return whole(host, (await session.run(CONFIGURATION, signal)).stdout);
    } finally {
      await session.close();
    }
  });
  const trees = [...done.values()];
  return {
    tree: {
      files: trees.flatMap(({ files }) => files),
      links: trees.flatMap(({ links }) => links),
      skipped: trees.flatMap(({ skipped }) => skipped),
    },
    reached: [...done.keys()],
    unreachable: failed,
  };
}

function whole(host: string, output: string): SourceTree {
  try {
    return configurationOf(host, output);
  } catch (cause) {
    throw new HastackError({
      code: 'environment',
      host,
      message: 'its configuration did not arrive whole',
      hint: `copy /etc of the host to a directory ${host}/etc and run: hastack audit ${host}`,
      cause,
    });
  }
}
