// What clients do during one round: log in, and write rows, messages and guest records, which are read back afterwards.
// These are the probes of other drills at a lower rate, since losses are judged and failover times are not.
import type { ProbeName } from '../../model/drill.ts';
import type { RoundResult, WriteCount } from '../../model/random-drill.ts';
import type { DrillHosts } from '../hosts.ts';
import { ledgerHosts, readLedger, type LedgerQuestion } from '../ledger.ts';
import { analyse } from '../probes/analyse.ts';
import { probeConfigs, type ProbeConfig } from '../probes/config.ts';
import { startProbes } from '../probes/run.ts';
import { emptyLog, type ProbeLog } from '../probes/sample.ts';
import { isQuiet } from '../quiet.ts';
import type { DrillRun } from '../run-types.ts';
import { judgedSeconds } from '../verdict.ts';
import { BROKER_UNIT } from './layout.ts';

export interface Workload {
  /** The probes that do not succeed now. Throws if a probe process has died. */
  readonly problems: () => readonly string[];
  /** Stops writing and reads everything back. */
  readonly finish: () => Promise<Pick<RoundResult, 'writes' | 'longestOutageSeconds'>>;
  /** Reads the rows again, after later rounds. */
  readonly recheck: () => Promise<WriteCount>;
  readonly kill: () => void;
}

const PERIOD_MS: Readonly<Partial<Record<ProbeName, number>>> = {
  'token-issue': 3000,
  'mariadb-set': 250,
  'rabbitmq-publish': 500,
  'instance-records': 2000,
};
const QUIET_MS = 5000;
/** Minutes of messages may wait to be consumed. Below the time that a probe process has to stop. */
const SETTLE_MS = 40_000;

export async function startWorkload(run: DrillRun, hosts: DrillHosts, round: number): Promise<Workload> {
  const { clock, signal } = run;
  const name = `${run.runId}-${round}`;
  const configs = await configsFor(run, hosts, name);
  const probes = await startProbes(run.probes.command, configs, clock);
  const logOf = (probe: ProbeName): ProbeLog => probes.logs.get(probe) ?? emptyLog();
  const failing = (): readonly ProbeName[] =>
    configs
      .filter((config) => !isQuiet({ config, log: logOf(config.probe), nowMs: clock.monotonic(), quietMs: QUIET_MS }))
      .map(({ probe }) => probe);
  const { acknowledged } = logOf('mariadb-set');
  const readRows = async () => countRows(hosts, { run: name, acknowledged, ...ledgerHosts(run), signal });
  return {
    problems: () => {
      if (probes.failure() !== undefined) throw new Error(probes.failure());
      return failing().map(
        (probe) => `probe ${probe} fails: ${logOf(probe).samples.at(-1)?.error ?? 'intermittently'}`,
      );
    },
    finish: async () => {
      const brokerDown = failing().includes('rabbitmq-publish');
      await probes.stop();
      const writes = [await readRows()];
      if (probes.logs.has('rabbitmq-publish')) writes.push(countMessages(logOf('rabbitmq-publish'), brokerDown));
      if (run.members('nova-compute').length > 0 && 'cinder' in run.cluster.services)
        writes.push(countRecords(logOf('instance-records')));
      const outages = configs.map(({ probe, periodMs }) => {
        const figures = analyse(logOf(probe).samples, { periodMs, originMs: 0 });
        return [probe, judgedSeconds({ ...figures, name: probe })] as const;
      });
      return { writes, longestOutageSeconds: Object.fromEntries(outages) };
    },
    recheck: readRows,
    kill: () => probes.kill(),
  };
}

/** A message that a broker cannot deliver while it is down is not known to be lost. */
export function countMessages({ acknowledged, lostMessages }: ProbeLog, brokerDown: boolean): WriteCount {
  const count = { kind: 'messages', acknowledged: acknowledged.length } as const;
  if (lostMessages === undefined || (brokerDown && lostMessages > 0))
    return { ...count, lost: 0, unread: 'the queue could not be drained' };
  return { ...count, lost: lostMessages };
}

export function countRecords({ records }: ProbeLog): WriteCount {
  const kind = 'guest writes';
  if (records === undefined) return { kind, acknowledged: 0, lost: 0, unread: 'no test instance reported any' };
  const { acknowledged, lost, unread } = records;
  return { kind, acknowledged, lost, ...(unread > 0 && { unread: `${unread} of the volumes could not be read` }) };
}

export async function countRows(hosts: DrillHosts, question: LedgerQuestion): Promise<WriteCount> {
  const { lost, members, unread } = await readLedger(hosts, question);
  const places = members
    .filter(({ missing }) => missing > 0)
    .map(({ host, examples }) => `${host}: ${examples.join(' ')}`);
  return {
    kind: 'rows',
    acknowledged: question.acknowledged.length,
    lost,
    ...(lost > 0 && { detail: `first on ${places.join(', on ')}` }),
    ...(unread.length > 0 && { unread: unread.join('; ') }),
  };
}

async function configsFor(run: DrillRun, hosts: DrillHosts, name: string): Promise<readonly ProbeConfig[]> {
  const pair = run.members('rabbitmq-mirrored');
  const states = await Promise.all(pair.map(async (host) => hosts.run(host, `systemctl is-active ${BROKER_UNIT}`)));
  const leader = pair.find((_, index) => states[index]?.code === 0) ?? pair[0] ?? run.members('rabbitmq')[0];
  return probeConfigs(run.probes.targets, name, leader).flatMap((config): readonly ProbeConfig[] => {
    const periodMs = PERIOD_MS[config.probe];
    if (periodMs === undefined) return [];
    if (config.probe !== 'rabbitmq-publish') return [{ ...config, periodMs }];
    // The consumer starts at the second address, and only one server of a pair runs the broker.
    const addresses = pair.length > 0 ? [...config.addresses.slice(0, 1), ...config.addresses] : config.addresses;
    return [{ ...config, periodMs, addresses, settleMs: SETTLE_MS }];
  });
}
