// Keeps looking at the cluster and tells whoever listens. It goes on through any outage of the cluster, and when it cannot
// look itself it says so and since when: what is known from before is never shown as new.
import { Now } from '../console/contract/now.ts';
import type { Alert, Effect } from '../console/contract/now.ts';
import { watchStatus } from '../operations/status/flow.ts';
import { statusChanges } from '../operations/status/status-changes.ts';
import type { AlertChange } from '../operations/status/incidents.ts';
import type { StatusChange } from '../operations/status/status-changes.ts';
import type { Status } from '../operations/status/flow.ts';
import type { Capability } from '../model/capability.ts';
import { HastackError } from '../model/error.ts';
import type { RunInput } from '../run/run.ts';
import type { WatchLog } from '../store/watch-log.ts';
import { watchAlerts } from './alerts.ts';
import type { ClusterState } from './evacuation.ts';
import { Judge } from './now.ts';

const EVERY_MS = 5000;
const AGAIN_MS = 5000;

export interface Live {
  /** As JSON. */
  now(): string;
  state(): ClusterState;
  /** Hosts that were taken out of use on purpose. */
  outOfUse(): ReadonlySet<string>;
  /** What the loss of `rack/r1` would cost now. */
  costOf(element: string): Effect[];
  /** Called with every new state, at least every five seconds. */
  listen(listener: (now: string) => void): () => void;
  readonly ended: Promise<void>;
}

export interface LookOptions {
  readonly input: RunInput;
  readonly twins: boolean;
  /** Keeps what changed, for `What happened`. */
  readonly log: Pick<WatchLog, 'append'>;
  readonly failed: (error: unknown) => void;
}

/** Resolves with the first state; rejects when there can be none. `input.signal` ends it. */
export async function lookAt({ input, twins, log, failed }: LookOptions): Promise<Live> {
  const listeners = new Set<(now: string) => void>();
  const judge = new Judge(input.cluster, twins);
  const changesSince = changesOf();
  const alerts = watchAlerts(input);
  const first = watchStatus(input, EVERY_MS);
  const { value } = await first.next().catch(async (error: unknown) => {
    await alerts.close();
    throw error;
  });
  if (value === undefined) throw new Error('no state of the cluster');
  let latest = value;
  const judged = (status: Status): Now => {
    latest = status;
    const now = Now.parse({ ...judge.now(status), alerts: alerts.now(), trouble: null });
    for (const change of changesSince(status, now)) log.append({ at: status.at, ...change });
    return now;
  };
  log.append({ at: value.at, change: 'began' });
  let last = judged(value);
  let text = JSON.stringify(last);
  const tell = (now: Now): void => {
    last = now;
    text = JSON.stringify(now);
    for (const listener of listeners) listener(text);
  };
  const follow = async (states: AsyncIterable<Status>): Promise<void> => {
    for await (const status of states) tell(judged(status));
  };
  const keep = async (states: AsyncIterable<Status>): Promise<void> => {
    const error = await follow(states).catch((reason: unknown) => reason);
    if (input.signal?.aborted === true) return undefined;
    if (!(error instanceof HastackError)) failed(error);
    tell({ ...last, trouble: troubleOf(error, last, input.clock.now()) });
    await input.clock.sleep(AGAIN_MS, input.signal).catch(() => undefined);
    return keep(watchStatus(input, EVERY_MS));
  };
  return {
    now: () => text,
    state: () => ({ cluster: input.cluster, status: latest, now: last }),
    outOfUse: () => new Set(last.hosts.flatMap(({ name, outOfUse }) => (outOfUse === null ? [] : [name]))),
    costOf: (element) => judge.costOf(element),
    listen(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    ended: keep(first).then(async () => alerts.close()),
  };
}

type Change = StatusChange | AlertChange | { readonly change: 'lost'; readonly capabilities: readonly Capability[] };

/** What changed on the hosts, which alerts came and went, and what users lost or have again. */
function changesOf(): (status: Status, now: Now) => readonly Change[] {
  const changesSince = statusChanges();
  const alertsSince = alertChanges();
  let before = '';
  return (status, { verdict, lost, alerts }) => {
    const changes = [...changesSince(status), ...alertsSince(alerts)];
    const capabilities = lost.map(({ capability }) => capability);
    // Of hosts that are silent nobody here knows what they do for their users.
    const isKnown = verdict !== 'silent' && verdict !== 'asking';
    if (!isKnown || before === capabilities.join()) return changes;
    before = capabilities.join();
    return [...changes, { change: 'lost', capabilities }];
  };
}

/** Given what is known of alerts one after the other, it says what changed since the last. */
export function alertChanges(): (alerts: Now['alerts']) => readonly AlertChange[] {
  let before: ReadonlyMap<string, Alert> | undefined = new Map();
  return (alerts) => {
    if (alerts === null || alerts.state === 'asking') return [];
    const known = before;
    if (alerts.state === 'silent') {
      before = undefined;
      return known === undefined ? [] : [{ change: 'alerts-unknown' }];
    }
    const firing = new Map(alerts.firing.map((alert) => [alert.id, alert]));
    before = firing;
    const over = [...(known?.keys() ?? [])].filter((id) => !firing.has(id));
    return [
      ...over.map((alert) => ({ change: 'alert-over', alert }) as const),
      ...alerts.firing
        .filter(({ id }) => known?.has(id) !== true)
        .map((alert) => ({ change: 'alert', alert }) as const),
    ];
  };
}

function troubleOf(error: unknown, { trouble }: Now, now: number): NonNullable<Now['trouble']> {
  const since = trouble?.since ?? new Date(now).toISOString();
  if (error instanceof HastackError) return { message: error.message, hint: error.hint, since };
  return { message: 'the console made a mistake while it looked', hint: 'its terminal says more', since };
}
