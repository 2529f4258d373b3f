// From what was read of every file to what is said: incidents with their story, findings, errors without explanation.
// Pure: hosts of files and findings of the configuration audit are handed in.
import { listed } from '../lib/text.ts';
import type { Position } from '../model/error.ts';
import type { Finding, FindingReport } from '../model/finding.ts';
import { remedyStatus } from '../model/remedy.ts';
import { withEndings } from './endings.ts';
import type { History } from './endings.ts';
import { joined, severityOf } from './episodes.ts';
import type { Episode } from './episodes.ts';
import { withFailedStarts } from './failed-starts.ts';
import { HostNames } from './host-names.ts';
import { incidentsOf } from './incidents.ts';
import type { Incident } from './incidents.ts';
import type { LiveReport } from './live/problem.ts';
import { withRefusedReloads } from './reloads.ts';
import { isShort, remarksOn } from './remarks.ts';
import type { Remarks, RemarksInput } from './remarks.ts';
import { withRepeats } from './repeating.ts';
import type { FileStory } from './scan.ts';
import { stoppedUnits } from './stopped.ts';
import { earlier, later } from './template.ts';
import { routerFaults } from './virtual-routers.ts';
import { doubtedZones, shiftedZone } from './zones.ts';
import { sentence } from './sentence.ts';

export interface DoctorFinding extends Finding {
  readonly remedyStatus: string;
  readonly title: string;
  readonly meaning: string;
  readonly incident: number;
  readonly count: number;
  readonly hosts: readonly string[];
  readonly evidence: readonly {
    readonly at: Position;
    readonly text: string;
    readonly time?: string;
    readonly host?: string;
  }[];
}

export interface Unknown {
  readonly template: string;
  readonly program?: string;
  readonly count: number;
  readonly hosts: readonly string[];
  readonly first?: string;
  readonly last?: string;
  readonly example: { readonly at: Position; readonly text: string };
}

export interface ReadFile {
  readonly path: string;
  readonly host?: string;
  readonly lines: number;
  readonly first?: string;
  readonly last?: string;
}

export interface DoctorReport extends FindingReport, Remarks {
  /** Only for a running cluster. */
  readonly health?: LiveReport;
  readonly findings: readonly DoctorFinding[];
  readonly incidents: readonly Incident[];
  readonly unexplained: readonly Unknown[];
  /** Lines that are known and mean nothing, or too few in a row to mean something. */
  readonly noise: Readonly<Record<string, number>>;
  readonly files: readonly ReadFile[];
}

export interface DiagnoseInput extends RemarksInput {
  /** The host of a file, as far as where it lies tells. */
  readonly hostOf: (path: string) => string | undefined;
  readonly undecided?: FindingReport['undecided'];
}

export function diagnose(input: DiagnoseInput): DoctorReport {
  const { stories, hostOf, undecided = [] } = input;
  const names = new HostNames(stories, hostOf);
  const noise = new Map<string, number>();
  const everyday = (episode: Episode) => {
    // A service that is debugged tells of every try. Who shows only a few lines means them.
    const few = episode.count < (episode.signature.atLeast ?? 1) || (episode.level === 'debug' && !isShort(stories));
    if (few) noise.set(episode.signature.id, (noise.get(episode.signature.id) ?? 0) + episode.count);
    return few;
  };
  for (const { noise: own } of stories) for (const [id, count] of own) noise.set(id, (noise.get(id) ?? 0) + count);
  const all = stories.flatMap((story) =>
    story.episodes.map((each) => ({ ...each, host: names.of(each.host, story.path) })),
  );
  const shutdowns = stories.flatMap(({ path, shutdowns: times }) =>
    times.map((time) => ({ time, host: names.of(undefined, path) })),
  );
  // The log of a part of the system may lack the shutdown that another one holds.
  const orderly = (episode: Episode) =>
    episode.signature.derived === 'power-loss' &&
    episode.groups.every(({ boot }) =>
      shutdowns.some(
        ({ time, host }) =>
          (host === undefined || host === episode.host) && time >= (episode.first ?? 0) && time <= Number(boot ?? 0),
      ),
    );
  const history = historyOf(stories, names);
  const events = joined([...all, ...routerFaults(routersOf(stories, names), history.logs)]).filter(
    (each) => !orderly(each) && !everyday(each),
  );
  const ended = withEndings(withRefusedReloads(isShort(stories) ? inAnyOrder(events) : events), history);
  const incidents = incidentsOf(withRepeats(withFailedStarts(ended, history), history.logs));
  return {
    findings: incidents.flatMap(findingsOf),
    undecided: [
      ...undecided,
      ...stories.flatMap(unreadTimes),
      ...stories.filter(({ isReversed }) => isReversed).map(reversed),
      ...doubtedZones(stories),
      ...stories.flatMap(shiftedZone),
      ...stoppedUnits(history, shutdowns),
      ...missingHosts(incidents, names.known),
    ],
    incidents,
    unexplained: unknowns(stories, names),
    noise: Object.fromEntries([...noise].toSorted(([a], [b]) => (a < b ? -1 : 1))),
    ...remarksOn(input, incidents),
    files: stories.map((story) => readFile(story, names.of(undefined, story.path))),
  };
}

/** People put a few lines together in any order: that their times go back is told only when they hold nothing else. */
function inAnyOrder(events: readonly Episode[]): readonly Episode[] {
  const others = events.filter(({ signature }) => signature.derived !== 'clock-back');
  return others.length > 0 ? others : events;
}

function routersOf(stories: readonly FileStory[], names: HostNames) {
  return stories.flatMap(({ path, routers }) =>
    routers.map((each) => ({ ...each, file: path, host: names.of(each.host, path) })),
  );
}

function historyOf(stories: readonly FileStory[], names: HostNames): History {
  return {
    turns: stories.flatMap(({ path, turns }) =>
      turns.map((turn) => ({ ...turn, path, host: names.of(turn.host, path) })),
    ),
    logs: stories.flatMap(({ path, last }) =>
      last === undefined ? [] : { path, last, host: names.of(undefined, path) },
    ),
  };
}

/** Fewer than one in so many lines are quotations. */
const MANY_UNREAD = 10;

function unreadTimes({ path, unread }: FileStory): FindingReport['undecided'] {
  if (unread === undefined || unread.count * MANY_UNREAD < unread.of) return [];
  const { count, of, example } = unread;
  const missing = `times that hastack understands in ${path}: ${count} of ${of} lines have others, for example \`${example}\``;
  return [{ rule: 'doctor.times', missing }];
}

function reversed({ path }: FileStory): FindingReport['undecided'][number] {
  const missing = `${path} with its oldest line first, to tell orderly stops from failures: turn it with \`tac\``;
  return { rule: 'doctor.order', missing };
}

/** How Galera calls a member: no name of a host. */
const GALERA_ID = /^[0-9a-f]{8}-[0-9a-f]{4}$/;

/** Hosts that a story speaks of and of which no log is here: what they say may be the cause. */
function missingHosts(incidents: readonly Incident[], known: ReadonlySet<string>): FindingReport['undecided'] {
  if (known.size < 2) return [];
  const missing = new Map<string, { rule: string; missing: string }>();
  for (const { story } of incidents) {
    for (const { signature, groups, first } of story) {
      for (const { peer, target, node } of groups) {
        const host = (peer ?? target ?? node ?? '').replace(/^.*@/, '').split('.')[0] ?? '';
        if (!/^[a-z][\w-]*\d$/i.test(host) || GALERA_ID.test(host) || known.has(host) || missing.has(host)) continue;
        const when = first === undefined ? '' : ` around ${isoTime(first)}`;
        missing.set(host, { rule: signature.id, missing: `the logs of ${host}${when}` });
      }
    }
  }
  return [...missing.values()];
}

function findingsOf(incident: Incident): readonly DoctorFinding[] {
  const bySignature = new Map<string, Episode[]>();
  for (const episode of [incident.cause, ...incident.story]) {
    const known = bySignature.get(episode.signature.id) ?? [];
    if (!known.includes(episode)) bySignature.set(episode.signature.id, [...known, episode]);
  }
  return [...bySignature.values()].flatMap((episodes) => {
    const [first] = episodes;
    return first === undefined ? [] : [findingOf(incident, first, episodes)];
  });
}

function findingOf(incident: Incident, first: Episode, episodes: readonly Episode[]): DoctorFinding {
  const { signature } = first;
  const hosts = [...new Set(episodes.flatMap(({ host }) => host ?? []))];
  const count = episodes.reduce((sum, each) => sum + each.count, 0);
  const [line] = first.evidence;
  const where = hosts.length === 0 ? '' : ` on ${listed(hosts)}`;
  return {
    rule: signature.id,
    severity: severityOf(episodes.find((episode) => severityOf(episode) === 'critical') ?? first),
    impact: signature.symptom,
    message: `${sentence(first)}${where}${count === 1 ? '' : ` (${count} lines)`}`,
    at: line === undefined ? { file: '' } : { file: line.file, line: line.line },
    ...(first.host === undefined ? {} : { host: first.host }),
    remediation: [
      ...signature.now,
      `So that it does not come back: ${signature.prevent}`,
      `Remedy: ${remedyStatus(signature)}`,
    ].join('\n'),
    remedyStatus: remedyStatus(signature),
    source: signature.source,
    title: signature.title,
    meaning: signature.meaning,
    incident: incident.id,
    count,
    hosts,
    evidence: episodes.flatMap((episode) =>
      episode.evidence.map(({ file, line: number, time, text }) => ({
        at: { file, line: number },
        text,
        ...optionalTime('time', time),
        ...(episode.host === undefined ? {} : { host: episode.host }),
      })),
    ),
  };
}

function unknowns(stories: readonly FileStory[], names: HostNames): readonly Unknown[] {
  const byTemplate = new Map<
    string,
    { count: number; hosts: Set<string>; first?: number | undefined; last?: number | undefined; unknown: Unknown }
  >();
  for (const story of stories) {
    const host = names.of(undefined, story.path);
    for (const { template, program, count, first, last, example } of story.unexplained) {
      const key = `${program ?? ''}\0${template}`;
      const at = { file: story.path, line: example.line };
      const unknown: Unknown = {
        template,
        ...(program === undefined ? {} : { program }),
        count: 0,
        hosts: [],
        example: { at, text: example.text },
      };
      const known = byTemplate.get(key) ?? { count: 0, hosts: new Set<string>(), unknown };
      known.count += count;
      if (host !== undefined) known.hosts.add(host);
      known.first = earlier(known.first, first);
      known.last = later(known.last, last);
      byTemplate.set(key, known);
    }
  }
  return [...byTemplate.values()]
    .map(({ unknown, count, hosts, first, last }) => ({
      ...unknown,
      count,
      hosts: [...hosts],
      ...optionalTime('first', first),
      ...optionalTime('last', last),
    }))
    .toSorted((a, b) => b.count - a.count);
}

function readFile({ path, lines, first, last }: FileStory, host: string | undefined): ReadFile {
  return {
    path,
    lines,
    ...(host === undefined ? {} : { host }),
    ...optionalTime('first', first),
    ...optionalTime('last', last),
  };
}

function optionalTime<K extends string>(name: K, time: number | undefined): { readonly [key in K]?: string } {
  return time === undefined ? {} : ({ [name]: isoTime(time) } as { readonly [key in K]?: string });
}

/** `2026-11-21T12:03:04.123Z`; times beyond what a date can hold are shown as numbers. */
export function isoTime(time: number): string {
  const date = new Date(time);
  return Number.isNaN(date.getTime()) ? String(time) : date.toISOString();
}
