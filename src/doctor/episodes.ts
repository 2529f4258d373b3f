// Matches of one signature on one host that follow each other closely are one episode: a thousand lines, one event.
//
// Memory is bounded whatever the log holds: an episode keeps three lines and five sets of groups, and a key has at
// most MOST_EPISODES of them (then the nearest grow). Pure.
import { masked } from '../lib/mask.ts';
import type { Severity } from '../model/finding.ts';
import { LEVELS } from './line.ts';
import type { Level } from './line.ts';
import type { Match } from './matcher.ts';
import type { Signature } from './signature.ts';
import { earlier, later } from './template.ts';

/** Lines farther apart are two episodes. Periodic tasks of OpenStack run every minute and a little. */
const GAP_MS = 90_000;
const MOST_EPISODES = 500;
export const MOST_EVIDENCE = 3;
const MOST_GROUPS = 5;

export interface Evidence {
  readonly file: string;
  readonly line: number;
  readonly time?: number;
  readonly text: string;
}

export interface Episode {
  readonly signature: Signature;
  readonly host: string | undefined;
  /** The program that wrote its first line, in a log that is shared by all of a host. */
  readonly writer?: string | undefined;
  /** It stands in the log of another host: relayed.ts. */
  readonly isRelayed?: true | undefined;
  /** The highest level of its lines; absent when one of them has none. */
  level?: Level | undefined;
  first: number | undefined;
  last: number | undefined;
  count: number;
  readonly evidence: Evidence[];
  readonly groups: Readonly<Record<string, string>>[];
  /** It was critical, and is over: endings.ts. */
  readonly over?: Ending;
  /** The same error is still being written when the logs end: repeating.ts. */
  readonly repeating?: true;
}

export interface Ending {
  readonly time: number;
  /** A line told it; the failed unit was started; the host was booted; it is no longer written. */
  readonly by: 'told' | 'started' | 'booted' | 'ceased';
}

/** What is over warns only. */
export function severityOf({ signature, over }: Episode): Severity {
  return over === undefined ? signature.severity : 'warning';
}

/** Its program wrote it below the level of an error: hosts that work write many such lines. */
export function isMild({ level }: Episode): boolean {
  return level !== undefined && LEVELS.indexOf(level) < LEVELS.indexOf('error');
}

export interface Seen {
  readonly match: Match;
  readonly host: string | undefined;
  readonly writer: string | undefined;
  readonly isRelayed?: true;
  readonly level: Level | undefined;
  readonly count: number;
  readonly evidence: Evidence;
}

export class Episodes {
  readonly #byKey = new Map<string, Episode[]>();

  add({ match, host, writer, isRelayed, level, count, evidence }: Seen): void {
    const key = keyOf(match.signature, host, match.groups);
    const list = this.#byKey.get(key) ?? [];
    this.#byKey.set(key, list);
    const near =
      list.findLast((episode) => isNear(episode, evidence.time)) ??
      (list.length < MOST_EPISODES ? undefined : list.at(-1));
    if (near === undefined) {
      const { signature, groups } = match;
      const { time } = evidence;
      const lines = { count, evidence: [kept(evidence)], groups: [groups] };
      list.push({ signature, host, writer, isRelayed, level, first: time, last: time, ...lines });
      return;
    }
    near.count += count;
    near.level = higher(near.level, level);
    near.first = earlier(near.first, evidence.time);
    near.last = later(near.last, evidence.time);
    if (near.evidence.length < MOST_EVIDENCE) near.evidence.push(kept(evidence));
    addGroups(near, match.groups);
  }

  all(): readonly Episode[] {
    return [...this.#byKey.values()].flat();
  }
}

/** Episodes of several files as one list: those of the same signature and host that touch are joined. */
export function joined(episodes: readonly Episode[]): readonly Episode[] {
  const sorted = episodes.toSorted((a, b) => (a.first ?? 0) - (b.first ?? 0));
  const open = new Map<string, Episode>();
  const result: Episode[] = [];
  for (const episode of sorted) {
    const key = keyOf(episode.signature, episode.host, episode.groups[0] ?? {});
    const before = open.get(key);
    if (before === undefined || !isNear(before, episode.first)) {
      const copy = { ...episode, evidence: [...episode.evidence], groups: [...episode.groups] };
      open.set(key, copy);
      result.push(copy);
      continue;
    }
    before.count += episode.count;
    before.level = higher(before.level, episode.level);
    before.last = later(before.last, episode.last);
    before.evidence.push(...episode.evidence.slice(0, MOST_EVIDENCE - before.evidence.length));
    for (const groups of episode.groups) addGroups(before, groups);
  }
  return result;
}

function higher(one: Level | undefined, other: Level | undefined): Level | undefined {
  if (one === undefined || other === undefined) return undefined;
  return LEVELS.indexOf(one) < LEVELS.indexOf(other) ? other : one;
}

function keyOf({ id, severity, countedBy }: Signature, host: string | undefined, groups: Match['groups']): string {
  return `${id}\0${severity}\0${host ?? ''}\0${countedBy === undefined ? '' : (groups[countedBy] ?? '')}`;
}

/** Only the few lines that are kept are masked: it is slow. */
function kept(evidence: Evidence): Evidence {
  return { ...evidence, text: masked(evidence.text) };
}

function isNear(episode: Episode, time: number | undefined): boolean {
  if (time === undefined || episode.first === undefined || episode.last === undefined) {
    return time === undefined && episode.first === undefined;
  }
  return time >= episode.first - GAP_MS && time <= episode.last + GAP_MS;
}

function addGroups(episode: Episode, groups: Readonly<Record<string, string>>): void {
  if (episode.groups.length >= MOST_GROUPS) return;
  const text = JSON.stringify(groups);
  if (!episode.groups.some((known) => JSON.stringify(known) === text)) episode.groups.push(groups);
}
