// From what was seen to change while somebody watched to what happened: what was away, or not well, or lost for users, from when
// to when. Pure. What was going on when nobody watched any more has no end that anybody saw.
import type { Capability } from '../../model/capability.ts';
import type { OperatorAct } from '../../model/operator-act.ts';
import type { FiringAlert } from '../monitoring/firing-alerts.ts';
import type { StatusChange } from './status-changes.ts';

export type AlertChange =
  | { readonly change: 'alert'; readonly alert: FiringAlert }
  /** By its id. */
  | { readonly change: 'alert-over'; readonly alert: string }
  /** Alertmanager does not answer any more. */
  | { readonly change: 'alerts-unknown' };

export type WatchedChange = { readonly at: string } & (
  | StatusChange
  | AlertChange
  /** Somebody began to watch. */
  | { readonly change: 'began' }
  /** All that users cannot do from now on; empty: they can do everything again. */
  | { readonly change: 'lost'; readonly capabilities: readonly Capability[] }
  /** Somebody did something in the console; `on`: an instance or a host; `by`: the name of the session. */
  | { readonly change: 'act'; readonly by: string; readonly act: OperatorAct; readonly on: string }
);

export interface Incident {
  readonly kind: 'away' | 'ill' | 'lost' | 'address' | 'act' | 'alert';
  /** A host, an instance, or the name of a VIP; empty where it is the whole cluster. */
  readonly subject: string;
  /** Why it was away and who wanted that, which components, capabilities or holders; what was done and by whom. */
  readonly what: readonly string[];
  readonly alert?: FiringAlert;
  readonly at: string;
  /** Null: it goes on, or nobody saw it end (`unseen`). */
  until: string | null;
  unseen: boolean;
}

/** In the order in which they began. */
export function incidentsOf(changes: readonly WatchedChange[]): readonly Incident[] {
  const seen = new Seen();
  for (const change of changes) take(seen, change);
  return seen.all;
}

function take(seen: Seen, change: WatchedChange): void {
  const { at } = change;
  switch (change.change) {
    case 'began':
      return seen.lookAway();
    case 'host-away':
      return seen.begin(`away ${change.host}`, { kind: 'away', subject: change.host, what: reasonsOf(change), at });
    case 'host-back':
      return seen.end(`away ${change.host}`, at);
    case 'ill':
      for (const component of change.components)
        seen.begin(`ill ${change.host} ${component}`, { kind: 'ill', subject: change.host, what: [component], at });
      return undefined;
    case 'well':
      for (const component of change.components) seen.end(`ill ${change.host} ${component}`, at);
      return undefined;
    case 'lost':
      seen.end('lost', at);
      if (change.capabilities.length === 0) return undefined;
      return seen.begin('lost', { kind: 'lost', subject: '', what: change.capabilities, at });
    case 'alert': {
      const { alert } = change;
      return seen.begin(`alert ${alert.id}`, { kind: 'alert', subject: '', what: [], alert, at: alert.since });
    }
    case 'alert-over':
      return seen.end(`alert ${change.alert}`, at);
    case 'alerts-unknown':
      return seen.lookAway('alert ');
    case 'vip':
      return seen.moment({ kind: 'address', subject: change.name, what: change.holders, at });
    case 'act':
      return seen.moment({ kind: 'act', subject: change.on, what: [change.act, change.by], at });
    case 'cluster':
      return undefined;
  }
}

function reasonsOf({ reason, by }: Extract<StatusChange, { readonly change: 'host-away' }>): readonly string[] {
  return by === undefined ? [reason] : [reason, by];
}

type Begun = Pick<Incident, 'kind' | 'subject' | 'what' | 'alert' | 'at'>;

/** Each Prometheus raises an alert for itself, and the earliest moment counts in the end. */
const SAME_MS = 60_000;

class Seen {
  readonly all: Incident[] = [];
  readonly #open = new Map<string, Incident>();
  readonly #unseen = new Map<string, Incident>();

  begin(key: string, begun: Begun): void {
    const before = begun.alert === undefined ? undefined : this.#unseen.get(key);
    if (before !== undefined && Math.abs(Date.parse(before.at) - Date.parse(begun.at)) < SAME_MS) {
      // Alerts say themselves since when: it went on all the while.
      before.unseen = false;
      this.#open.set(key, before);
      return;
    }
    const incident = { ...begun, until: null, unseen: false };
    this.all.push(incident);
    this.#open.set(key, incident);
  }

  end(key: string, at: string): void {
    const ended = this.#open.get(key);
    if (ended !== undefined) ended.until = at;
    this.#open.delete(key);
  }

  moment(begun: Begun): void {
    this.all.push({ ...begun, until: begun.at, unseen: false });
  }

  /** What goes on now ends when nobody looks. `of`: how the keys begin. */
  lookAway(of = ''): void {
    for (const [key, incident] of this.#open) {
      if (!key.startsWith(of)) continue;
      incident.unseen = true;
      this.#unseen.set(key, incident);
      this.#open.delete(key);
    }
  }
}
