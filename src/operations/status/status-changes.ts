// What happened between the states of a cluster that is watched: who went, who is back, and what is back on it. Pure.
import type { Status } from './flow.ts';

export type StatusChange =
  /** `by`: who had taken it out of use on purpose. */
  | { readonly change: 'host-away'; readonly host: string; readonly reason: string; readonly by?: string }
  | { readonly change: 'host-back'; readonly host: string; readonly awaySeconds: number }
  /** `well`: all checks of these components on this host are green again; `ill`: some are red now. */
  | { readonly change: 'well' | 'ill'; readonly host: string; readonly components: readonly string[] }
  | { readonly change: 'vip'; readonly name: string; readonly holders: readonly string[] }
  | { readonly change: 'cluster'; readonly healthy: boolean };

/** What is remembered of the last states. */
interface Known {
  /** Hosts that do not answer, and since when. */
  away: ReadonlyMap<string, string>;
  /** By host and component; undefined: its host went since. */
  readonly well: Map<string, boolean | undefined>;
  vips: ReadonlyMap<string, string>;
  healthy: boolean | undefined;
}

/** Given one state after the other it says what changed since the last; of the first nothing. */
export function statusChanges(): (status: Status) => readonly StatusChange[] {
  const known: Known = { away: new Map(), well: new Map(), vips: new Map(), healthy: undefined };
  return (status) => [
    ...hostChanges(status, known),
    ...componentChanges(status, known),
    ...vipChanges(status, known),
    ...clusterChange(status, known),
  ];
}

function hostChanges({ at, unreachable, outOfUse }: Status, known: Known): readonly StatusChange[] {
  const before = known.away;
  const now = new Map(unreachable.map(({ host, since }) => [host, since]));
  known.away = now;
  const back = [...before].filter(([host]) => !now.has(host));
  return [
    ...back.map(([host, since]) => {
      const awaySeconds = (Date.parse(at) - Date.parse(since)) / 1000;
      return { change: 'host-back', host, awaySeconds } as const;
    }),
    ...unreachable
      .filter(({ host }) => !before.has(host))
      .map(({ host, reason }) => {
        const out = outOfUse.find((each) => each.host === host);
        return { change: 'host-away', host, reason, ...(out === undefined ? {} : { by: out.by }) } as const;
      }),
  ];
}

function componentChanges({ checks }: Status, { away, well }: Known): readonly StatusChange[] {
  const now = new Map<string, Map<string, boolean>>();
  for (const { host, component, ok } of checks) {
    const own = now.get(host) ?? new Map<string, boolean>();
    now.set(host, own.set(component, ok && own.get(component) !== false));
  }
  return [...now].flatMap(([host, components]) => {
    const changed = [...components].filter(([component, isWell]) => {
      const key = `${host}\n${component}`;
      const isNews = well.has(key) && well.get(key) !== isWell;
      well.set(key, away.has(host) ? undefined : isWell);
      return isNews && !away.has(host);
    });
    return (['well', 'ill'] as const).flatMap((change) => {
      const named = changed.filter(([, isWell]) => isWell === (change === 'well')).map(([component]) => component);
      return named.length === 0 ? [] : [{ change, host, components: named }];
    });
  });
}

function vipChanges({ vips, asking }: Status, known: Known): readonly StatusChange[] {
  // Before all hosts have answered for the first time, nobody can say who holds an address.
  if (known.vips.size === 0 && asking.length > 0) return [];
  const before = known.vips;
  known.vips = new Map(vips.map(({ name, holders }) => [name, holders.join()]));
  return vips
    .filter(({ name }) => before.has(name) && before.get(name) !== known.vips.get(name))
    .map(({ name, holders }) => ({ change: 'vip', name, holders }));
}

function clusterChange({ healthy, asking }: Status, known: Known): readonly StatusChange[] {
  if (asking.length > 0) return [];
  const before = known.healthy;
  known.healthy = healthy;
  return before === undefined || before === healthy ? [] : [{ change: 'cluster', healthy }];
}
