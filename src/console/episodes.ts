// Things that happened together are told together: a host that dies takes an address with it, and services that need time to
// come back. Pure.
import type { Happening } from './contract/happened.ts';

export interface Episode {
  /** What says most stands first. */
  readonly happenings: readonly Happening[];
  readonly at: string;
  /** Null: it goes on. */
  readonly until: string | null;
}

/** What follows within this time belongs to it. */
const APART_MS = 60_000;
const WEIGHT: Readonly<Record<Happening['kind'], number>> = {
  lost: 5,
  away: 4,
  alert: 3,
  ill: 2,
  address: 1,
  found: 0,
  act: 0,
  run: 0,
};

/** The newest first, as they came. What was done stands alone. */
export function episodesOf(happenings: readonly Happening[]): readonly Episode[] {
  const alone = happenings.filter(standsAlone).map((each) => episodeOf([each]));
  const groups: Happening[][] = [];
  let end = Number.NEGATIVE_INFINITY;
  for (const seen of happenings.filter((each) => !standsAlone(each)).toReversed()) {
    const last = groups.at(-1);
    if (last === undefined || Date.parse(seen.at) > end + APART_MS) groups.push([seen]);
    else last.push(seen);
    // What goes on, or went on unseen, holds nothing together that came hours later.
    end = Math.max(end, Date.parse(seen.until ?? seen.at));
  }
  return [...alone, ...groups.map(episodeOf)].toSorted((a, b) => (a.at < b.at ? 1 : a.at > b.at ? -1 : 0));
}

/** Somebody did it, and nothing failed. */
export function isWork({ kind }: Happening): boolean {
  return kind === 'run' || kind === 'act';
}

/** What the doctor says has its own cause and remedy. */
function standsAlone(happening: Happening): boolean {
  return isWork(happening) || happening.kind === 'found';
}

function episodeOf(happenings: readonly Happening[]): Episode {
  const ends = happenings.map(({ until }) => until);
  const goesOn = happenings.some(({ until, unseen }) => until === null && !unseen);
  return {
    happenings: inOrder(happenings),
    at: happenings.map(({ at }) => at).toSorted()[0] ?? '',
    until: goesOn
      ? null
      : (ends
          .filter((end) => end !== null)
          .toSorted()
          .at(-1) ?? null),
  };
}

/** What users lost changes with every service that comes back: the longest loss is told first, the others after their causes. */
function inOrder(happenings: readonly Happening[]): readonly Happening[] {
  const lasted = ({ at, until }: Happening): number =>
    until === null ? Number.MAX_SAFE_INTEGER : Date.parse(until) - Date.parse(at);
  const [longest] = happenings.filter(({ kind }) => kind === 'lost').toSorted((a, b) => lasted(b) - lasted(a));
  const weight = (each: Happening): number => (each.kind === 'lost' && each !== longest ? 0 : WEIGHT[each.kind]);
  return happenings.toSorted((a, b) => weight(b) - weight(a));
}
