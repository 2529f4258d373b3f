// `hastack doctor SPEC`: the logs of all hosts, one host after another, so that one log at a time is in memory.
// A host that does not answer is named, and read from its copy if there are central logs. Changes nothing; no journal, no lock.
import { logReceivers } from '../../model/central-logs.ts';
import { HastackError } from '../../model/error.ts';
import { copiedLogs } from './copied-logs.ts';
import type { CopiedLogs } from './copied-logs.ts';
import { hostLogs } from './host-logs.ts';
import type { RunInput } from '../../run/run.ts';
import { transportTo } from '../../run/transport.ts';
import type { Transport } from '../../remote/transport.ts';
import type { LogFile } from '../../sources/log-files.ts';
import type { Skipped } from '../../sources/source-file.ts';

export interface LogsOfHosts {
  readonly hours: number;
  readonly skip: (skipped: Skipped) => void;
  /** `copy`: what is read in its place. */
  readonly unreachable: (host: string, error: HastackError, copy?: Omit<CopiedLogs, 'files'>) => void;
}

export async function* doctorHostsFlow(input: RunInput, request: LogsOfHosts): AsyncGenerator<LogFile> {
  const { cluster, clock, limit, signal } = input;
  const hosts = cluster.hosts.map(({ name }) => name).filter((name) => limit?.includes(name) ?? true);
  yield* fetchLogs(transportTo(input), {
    ...request,
    hosts,
    receivers: logReceivers(cluster),
    now: clock.now(),
    ...(signal === undefined ? {} : { signal }),
  });
}

export interface HostsRequest extends LogsOfHosts {
  readonly hosts: readonly string[];
  /** Of central logs. */
  readonly receivers?: readonly string[];
  /** Milliseconds since 1970. */
  readonly now: number;
  readonly signal?: AbortSignal;
}

export async function* fetchLogs(transport: Transport, request: HostsRequest): AsyncGenerator<LogFile> {
  const silent = new Map<string, HastackError>();
  for (const name of request.hosts) {
    let hasBegun = false;
    try {
      const session = await transport.connect(name, request.signal);
      try {
        for await (const file of hostLogs(session, request)) {
          hasBegun = true;
          yield file;
        }
      } finally {
        await session.close();
      }
    } catch (error) {
      if (!(error instanceof HastackError)) throw error;
      // Its copy would repeat what was read.
      if (hasBegun || request.signal?.aborted === true) request.unreachable(name, error);
      else silent.set(name, error);
    }
  }
  const receivers = (request.receivers ?? []).filter((name) => !silent.has(name));
  for (const [host, error] of silent) {
    const copy = await copiedLogs(transport, { ...request, host, receivers });
    request.unreachable(host, error, copy);
    yield* copy?.files ?? [];
  }
}
