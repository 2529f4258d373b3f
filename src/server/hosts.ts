// Everything about the servers that the screen `Servers` shows, from three sources that may each be away: the hosts, their boards
// and the cloud.
import type { HostLook, HostPast, Hosts } from '../console/contract/hosts.ts';
import type { BmcFact } from '../checks/check.ts';
import { OUT_OF_USE } from '../operations/maintenance/moves.ts';
import { bmcFacts } from '../run/bmc/bmc-facts.ts';
import { hostHistory } from '../operations/monitoring/host-history.ts';
import type { HostHistory } from '../operations/monitoring/host-history.ts';
import type { RunInput } from '../run/run.ts';
import { transportTo } from '../run/transport.ts';
import { stateLayout } from '../store/state-directory.ts';
import type { Cloud, Machines } from './cloud.ts';
import type { Drains } from './drain.ts';
import type { HostUses } from './host-use.ts';
import type { Live } from './live.ts';
import type { Maintenance } from './maintenance.ts';
import { publicContext } from './public-context.ts';
import type { Replacing } from './replacement.ts';

/** Boards are slow and few of them like many questions. */
const BOARDS_MS = 60_000;
/** Each point is an average over two hours. */
const PAST_MS = 600_000;

interface Sources {
  readonly input: RunInput;
  readonly live: Pick<Live, 'outOfUse'>;
  readonly uses: HostUses;
  readonly cloud: Cloud | undefined;
  readonly drains: Drains | undefined;
  readonly maintenance: Pick<Maintenance, 'task'>;
  readonly replacing: Pick<Replacing, 'known'>;
}

export class HostsDesk {
  readonly #sources: Sources;
  #boards: { readonly at: number; readonly facts: Promise<ReadonlyMap<string, BmcFact>> } | undefined;
  readonly #pasts = new Map<string, { readonly at: number; readonly past: HostPast }>();
  #answered: ReadonlyMap<string, BmcFact> = new Map();

  constructor(sources: Sources) {
    this.#sources = sources;
  }

  async look(): Promise<Hosts> {
    const { input, live, uses, cloud, drains, maintenance, replacing } = this.#sources;
    const now = await uses.now();
    const out = live.outOfUse();
    this.#askBoards();
    const [machines, instances] = await Promise.all([this.#machines(), cloud?.instances()]);
    const machineOf = new Map(machines.found.map((machine) => [machine.name, machine]));
    const running = new Map<string, number>();
    for (const { host } of instances?.instances ?? []) running.set(host ?? '', (running.get(host ?? '') ?? 0) + 1);
    const hosts = input.cluster.hosts.map(({ name, bmc }): HostLook => {
      const machine = machineOf.get(name);
      return {
        name,
        use: now.get(name) ?? null,
        board: bmc === undefined ? 'none' : boardOf(this.#answered.get(name)),
        compute:
          machine === undefined
            ? null
            : {
                enabled: machine.enabled,
                reason: machine.reason ?? null,
                instances: running.get(name) ?? 0,
                memoryMiB: machine.memoryMiB,
                memoryUsedMiB: machine.memoryUsedMiB,
              },
        drain: drains?.progress(name) ?? null,
        isOut: out.has(name) || now.get(name)?.isOut === true || machine?.reason === OUT_OF_USE,
      };
    });
    return { hosts, trouble: machines.trouble, task: maintenance.task, replacement: replacing.known };
  }

  /** The last 30 days. */
  async past(host: string): Promise<HostPast> {
    const { input } = this.#sources;
    const kept = this.#pasts.get(host);
    if (kept !== undefined && input.clock.monotonic() - kept.at < PAST_MS) return kept.past;
    const asking = { context: publicContext(input.cluster), transport: transportTo(input), signal: input.signal };
    const past = pastOf(await hostHistory(asking, host));
    // One that did not answer is asked again the next time.
    if (past.state === 'known') this.#pasts.set(host, { at: input.clock.monotonic(), past });
    return past;
  }

  async #machines(): Promise<Machines> {
    const { cloud, input } = this.#sources;
    if (cloud === undefined || !('nova' in input.cluster.services)) return { found: [], trouble: null };
    return cloud.machines();
  }

  /** The answer is shown when it is there: nobody waits for a board. */
  #askBoards(): void {
    const { input } = this.#sources;
    const now = input.clock.monotonic();
    if (this.#boards !== undefined && now - this.#boards.at < BOARDS_MS) return;
    const facts = bmcFacts(input, stateLayout(input.stateRoot), 'power');
    this.#boards = { at: now, facts };
    facts.then(
      (answered) => (this.#answered = answered),
      // Without secrets here no board can be asked.
      () => undefined,
    );
  }
}

function boardOf(fact: BmcFact | undefined): HostLook['board'] {
  if (fact === undefined || fact.state === 'untried') return 'unknown';
  if (fact.state === 'fails') return 'silent';
  if (fact.power === 'On') return 'on';
  return fact.power === 'Off' ? 'off' : 'unknown';
}

function pastOf(history: HostHistory): HostPast {
  if (history === 'none') return { state: 'not-kept', why: null, series: [] };
  if ('why' in history) return { state: 'silent', why: history.why, series: [] };
  const series = history.series.map(({ what, points }) => ({
    what,
    points: points.map(([at, share]): [number, number] => [at, share]),
  }));
  return { state: 'known', why: null, series };
}
