// From episodes on several hosts to incidents: what began together is one, its cause first. Pure.
//
// Episodes that begin within WINDOW of the one before belong together (at most LONGEST in all). The cause is the event
// in the deepest layer among those that were there early: a host without power explains its lost quorum, a lost quorum
// explains errors of services, never the other way round. Of two lines about one failure the one that says why is taken.
// It is a judgement by time and layer, and the report says so.
// Incidents with the same cause on the same host that come again and again are one, with all their times.
import type { Severity } from '../model/finding.ts';
import { isMild, severityOf } from './episodes.ts';
import type { Ending, Episode } from './episodes.ts';
import {
  behindPacemaker,
  behindProxy,
  effectsOfResets,
  explanationsOf,
  FAR_REACHING_IDS,
  isWithinUnit,
  mayCause,
} from './reach.ts';
import { LAYERS } from './signature.ts';
import type { Layer } from './signature.ts';

const WINDOW_MS = 90_000;
const LONGEST_MS = 15 * 60_000;
/** Logs of a dead host end some seconds before others notice; clocks differ a little. */
const EARLY_MS = 30_000;
const MOMENT_MS = 5000;
const AT_ONCE_MS = 1000;
const RECENT_MS = 86_400_000;

const SEVERITIES: readonly Severity[] = ['critical', 'warning', 'info'];
const LAYER_ORDER = Object.keys(LAYERS) as Layer[];

export interface Incident {
  readonly id: number;
  readonly severity: Severity;
  readonly first: number | undefined;
  readonly last: number | undefined;
  readonly cause: Episode;
  /** In the order of time, the cause among them. */
  readonly story: readonly Episode[];
  /** When it happened, the first time first: more than one when the same came again. */
  readonly times: readonly number[];
  /** It was critical, and the last of what made it so has ended. */
  readonly over: Ending | undefined;
}

export function incidentsOf(episodes: readonly Episode[]): readonly Incident[] {
  const timed = episodes.filter(({ first }) => first !== undefined).toSorted((a, b) => at(a) - at(b));
  const timeless = episodes.filter(({ first }) => first === undefined);
  const groups = [...grouped(timed), ...byHost(timeless)];
  const incidents = groups.flatMap(splitIncident).filter((incident) => incident !== undefined);
  const newest = timed.reduce((most, { last = 0 }) => Math.max(most, last), 0);
  return folded(incidents)
    .toSorted((a, b) => rank(a, newest) - rank(b, newest) || mildness(a) - mildness(b) || (b.last ?? 0) - (a.last ?? 0))
    .map((incident, index) => ({ ...incident, id: index + 1 }));
}

/** In one word. */
export function standing({ severity, over }: Incident): Severity | 'over' {
  return over === undefined ? severity : 'over';
}

function grouped(episodes: readonly Episode[]): readonly (readonly Episode[])[] {
  const groups: Episode[][] = [];
  let last = Number.NEGATIVE_INFINITY;
  for (const episode of episodes) {
    const group = groups.at(-1);
    const begin = group?.[0] === undefined ? 0 : at(group[0]);
    if (group === undefined || at(episode) > last + WINDOW_MS || at(episode) > begin + LONGEST_MS)
      groups.push([episode]);
    else group.push(episode);
    last = at(episode);
  }
  return groups;
}

function byHost(episodes: readonly Episode[]): readonly (readonly Episode[])[] {
  const hosts = new Map<string, Episode[]>();
  for (const episode of episodes) hosts.set(episode.host ?? '', [...(hosts.get(episode.host ?? '') ?? []), episode]);
  return [...hosts.values()];
}

/** An error that began with an outage and outlasts it is an incident of its own. */
function splitIncident(story: readonly Episode[]): readonly (Incident | undefined)[] {
  const whole = incidentOf(story);
  const repeating = story.filter((episode) => episode.repeating === true);
  if (whole?.over === undefined || repeating.length === 0) return [whole];
  return [incidentOf(repeating), incidentOf(story.filter((episode) => episode.repeating !== true))];
}

function incidentOf(story: readonly Episode[]): Incident | undefined {
  const worst = SEVERITIES.find((severity) => story.some((episode) => severityOf(episode) === severity));
  const cause = causeOf(story);
  if (worst === undefined || cause === undefined) return undefined;
  const times = story.flatMap(({ first }) => (first === undefined ? [] : [first]));
  const ends = story.flatMap(({ last }) => (last === undefined ? [] : [last]));
  const first = times.length === 0 ? undefined : Math.min(...times);
  const last = ends.length === 0 ? undefined : Math.max(...ends);
  const over = worst === 'critical' ? undefined : latest(story.map((episode) => episode.over));
  return { id: 0, severity: worst, first, last, cause, story, over, times: first === undefined ? [] : [first] };
}

function latest(endings: readonly (Ending | undefined)[]): Ending | undefined {
  return endings.filter((each) => each !== undefined).toSorted((a, b) => b.time - a.time)[0];
}

function causeOf(story: readonly Episode[]): Episode | undefined {
  const serious = story.filter(({ signature }) => signature.severity !== 'info');
  const candidates = serious.length === 0 ? story : serious;
  const grave = gravest(candidates);
  // Warnings of minutes before, those of a deployment for one, did not cause an outage.
  const begin = Math.min(...grave.map(at));
  const isNear = (episode: Episode) => at(episode) >= begin - WINDOW_MS && at(episode) <= begin + EARLY_MS;
  const isPlausible = (episode: Episode) =>
    episode.signature.severity === 'critical' || grave.some((effect) => mayCause(episode, effect));
  const effects = effectsOfResets(story);
  const near = candidates.filter((episode) => isNear(episode) && !effects.includes(episode));
  const early = near.filter(isPlausible);
  const [witness] = early.toSorted(deepestFirst);
  const behind =
    witness === undefined ? [] : [behindProxy, behindPacemaker, explanationsOf].flatMap((find) => find(witness, near));
  const suspects = behind.length > 0 ? behind : early;
  const reasons = suspects.filter((each) => each.signature.severity === 'critical' && !isVague(each));
  const ordered = suspects
    .filter((each) => !reasons.some((reason) => isWithinUnit(each, reason)))
    .toSorted(deepestFirst);
  const [deepest] = ordered;
  if (deepest === undefined) return undefined;
  const cause = mostTelling(deepest, ordered.filter((each) => isBeside(each, deepest))); // prettier-ignore
  if (!isVague(cause)) return cause;
  // One member sees that something failed, and another knows why.
  const elsewhere = ordered.find(
    (each) => !isVague(each) && each.signature.general === undefined && isOtherSide(each, cause),
  );
  if (elsewhere !== undefined || cause.signature.severity === 'critical') return elsewhere ?? cause;
  // A request that was refused for a good reason, a quota for one, is no fault by itself. It still says why this one failed.
  return story.find((each) => each.level === 'error' && !isVague(each) && isBeside(each, cause)) ?? cause;
}

function deepestFirst(a: Episode, b: Episode): number {
  return depth(a) - depth(b) || at(a) - at(b);
}

/** Outages that last; else those that are over; else what programs wrote as errors; else all. */
function gravest(episodes: readonly Episode[]): readonly Episode[] {
  const outages = episodes.filter(({ signature }) => signature.severity === 'critical');
  const lasting = outages.filter(({ over }) => over === undefined);
  return [lasting, outages, episodes.filter((each) => !isMild(each))].find(({ length }) => length > 0) ?? episodes;
}

/** Of the lines about one failure: that which says why; and not a warning that a program writes on its way to it. */
function mostTelling(deepest: Episode, beside: readonly Episode[]): Episode {
  const telling = beside.filter((episode) => !isVague(episode));
  // Where none says why, what is known of the program has its usual causes; systemd says the same of every unit.
  const ofProgram = beside.filter(({ signature }) => signature.general === undefined && signature.layer !== 'host');
  const [first = deepest, ...others] = [telling, ofProgram].find(({ length }) => length > 0) ?? beside;
  if (first.signature.severity === 'critical') return first;
  const isAtOnce = (episode: Episode) => depth(episode) === depth(first) && at(episode) - at(first) <= AT_ONCE_MS;
  return others.find((episode) => episode.signature.severity === 'critical' && isAtOnce(episode)) ?? first;
}

/** What the operating system answered tells little without the file or the address. */
function isVague({ signature, groups }: Episode): boolean {
  const isBare = signature.general === 'cause' && groups.every((each) => Object.keys(each).every((name) => name === 'program')); // prettier-ignore
  return signature.vague === true || signature.general === 'kind' || isBare;
}

/** In the same log at the same moment: the same failure, told twice. */
function isBeside(one: Episode, other: Episode): boolean {
  return one.evidence[0]?.file === other.evidence[0]?.file && Math.abs(at(one) - at(other)) <= MOMENT_MS;
}

function isOtherSide(one: Episode, other: Episode): boolean {
  const isGrave = one.signature.severity === 'critical' || !isMild(one);
  return isGrave && depth(one) === depth(other) && Math.abs(at(one) - at(other)) <= AT_ONCE_MS;
}

/** The fullest story stands for all of its kind. */
function folded(incidents: readonly Incident[]): readonly Incident[] {
  const byKind = new Map<string, Incident>();
  for (const incident of incidents) {
    const key = [standing(incident), incident.cause.signature.id, incident.cause.host ?? ''].join('\0');
    const known = byKind.get(key);
    if (known === undefined) byKind.set(key, incident);
    else {
      const fuller = incident.story.length > known.story.length ? incident : known;
      const times = [...known.times, ...incident.times].toSorted((a, b) => a - b);
      const last = Math.max(known.last ?? 0, incident.last ?? 0) || undefined;
      byKind.set(key, { ...fuller, times, last, over: latest([known.over, incident.over]) });
    }
  }
  return [...byKind.values()];
}

function at(episode: Episode): number {
  return episode.first ?? 0;
}

function depth(episode: Episode): number {
  return LAYER_ORDER.indexOf(episode.signature.layer);
}

function mildness({ severity, story }: Incident): number {
  const isError = (episode: Episode) => episode.signature.severity !== 'info' && !isMild(episode);
  return severity === 'warning' && !story.some((each) => isError(each) || FAR_REACHING_IDS.has(each.signature.id))
    ? 1
    : 0;
}

/** Last night's outage stands before the warnings, last month's behind them. An error that still repeats precedes both. */
function rank({ severity, over, story }: Incident, newest: number): number {
  const place = SEVERITIES.indexOf(severity);
  if (severity === 'warning' && story.some((each) => each.repeating === true && !isMild(each))) return place - 0.75;
  return over === undefined ? place : place + (newest - over.time < RECENT_MS ? -0.5 : 0.5);
}
