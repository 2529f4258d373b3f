// A diagnosis for people: incidents, the most severe first, each as its story with the cause marked, then what to do.
// Errors without explanation by template; noise as numbers, in a short input explained too. Times are UTC.
import { overview } from '../../lib/overview.ts';
import { formatDuration, listed, plural } from '../../lib/text.ts';
import { formatPosition } from '../../model/error.ts';
import type { Severity } from '../../model/finding.ts';
import { remedyStatus } from '../../model/remedy.ts';
import type { DoctorReport, Unknown } from '../diagnose.ts';
import { isoTime } from '../diagnose.ts';
import { headOf, sentence } from '../sentence.ts';
import type { Ending, Episode } from '../episodes.ts';
import { CLOUD } from '../failure.ts';
import { standing } from '../incidents.ts';
import type { Incident } from '../incidents.ts';
import { namesCause } from '../remarks.ts';
import type { Signature } from '../signature.ts';

export interface TextOptions {
  readonly color: boolean;
  readonly verbose: boolean;
  /** What times without a zone were taken as, when nothing told. */
  readonly zone?: string;
}

const COLORS: Readonly<Record<Severity, string>> = { critical: '1;31', warning: '33', info: '36' };
const SEVERITIES: readonly Severity[] = ['critical', 'warning', 'info'];
const ENDINGS: Readonly<Record<Ending['by'], string>> = {
  told: 'It ended at',
  started: 'What failed was started at',
  booted: 'The host was booted at',
  ceased: 'It was last written at',
};
export const GUESS = 'A guess: this line has a part of a known message';
export const SIMILAR =
  'No exact cause is known. Known messages with some of these words, which may be of another fault';
export const HARMLESS = 'Known, and alone usually harmless';
export const CONFIGURATION = 'In the configuration beside these logs (`hastack audit` explains)';
export const MOST_STORY = 12;
export const MOST_UNEXPLAINED = 10;
const MOST_TIMES = 5;
const LONGEST_UNKNOWN = 240;
const LONGEST_EVIDENCE = 240;
export const MOST_CONFIGURATION = 5;
const ECHO_MS = 2000;
const NEAR_SECONDS = 600;
/** It says that something failed, which the incident below says better. */
const BANNER = /^(?:\[ERROR\] )?(?:BOOT FAILED|Aborting|Unhandled error|=+)\.?$/;

export function doctorText(report: DoctorReport, options: TextOptions): string {
  const serious = report.incidents.filter(({ severity }) => severity !== 'info');
  // Few lines, or nothing else to tell: then what is small may be what is looked for.
  const all = options.verbose || report.isShort || (serious.length === 0 && report.unexplained.length === 0);
  const shown = all ? report.incidents : serious;
  const hidden = report.incidents.length - shown.length;
  const told: Told = { meaning: new Map(), steps: new Map() };
  const unexplained = unexplainedLines(report, options);
  const remarks = [...report.suspected.flatMap(suspectedLines), ...report.alike.flatMap(alikeLines), ...similarLines(report)]; // prettier-ignore
  return [
    ...overview(shown.map((incident) => headline(incident, false))),
    ...shown.flatMap((incident, index) => [
      incidentText(incident, options, told),
      ...(index === 0 && (shown.length > 1 || report.unexplained.length > 1) ? strangestLine(report) : []),
    ]),
    ...configurationLines(report, options),
    // Harmless and merely similar messages are no diagnosis.
    ...(shown.length + report.alike.length === 0 ? [...unexplained, ...remarks] : [...remarks, ...unexplained]),
    ...noiseLines(report, options),
    ...report.undecided.map(({ rule, missing }) => `undecided (${rule}): needs ${missing}`),
    ...(hidden === 0 ? [] : [`${plural(hidden, 'incident')} of level info left out (--verbose shows them)`]),
    `${summary(report, options)}\n`,
  ].join('\n');
}

/** What nobody explains may be the cause of all that is explained: it follows the first diagnosis. */
function strangestLine({ unexplained, incidents, isShort }: DoctorReport): readonly string[] {
  const reasons = incidents.flatMap(({ cause }) => (namesCause(cause.signature) ? cause.evidence : []));
  // `Failed to start domain`, and below it why.
  const isHeading = ({ example: { at } }: Unknown) => reasons.some(({ file, line }) => file === at.file && line - 1 === at.line); // prettier-ignore
  // What a program says as it gives up, just after it said why.
  const fatal = incidents.flatMap(({ cause }) =>
    namesCause(cause.signature) && cause.signature.severity === 'critical' ? cause.evidence : [],
  );
  const isEcho = ({ example: { at }, last = '' }: Unknown) =>
    fatal.some(
      ({ file, line, time = 0 }) => file === at.file && line < (at.line ?? 0) && Date.parse(last) - time <= ECHO_MS,
    );
  const all = unexplained
    .filter((each) => !BANNER.test(each.example.text) && !isHeading(each) && !isEcho(each))
    .toSorted(byTime);
  // In the logs of a whole host the earliest is of its installation, and many are of apt and the like.
  const ours = isShort || !all.some(isOfCloud) ? all : all.filter(isOfCloud);
  const since = (incidents[0]?.first ?? Number.NaN) - NEAR_SECONDS * 1000;
  const first = ours.find((each) => Date.parse(each.first ?? '') >= since) ?? ours[0];
  if (first === undefined) return [];
  const others = unexplained.length === 1 ? '' : `, and ${plural(unexplained.length - 1, 'other')}: see the end`;
  return [`Not explained: ${unknownText(first)}${others}`, ''];
}

export function cloudFirst(unexplained: readonly Unknown[]): readonly Unknown[] {
  return unexplained.toSorted((a, b) => Number(isOfCloud(b)) - Number(isOfCloud(a)));
}

function isOfCloud({ program, example }: Unknown): boolean {
  return [program ?? '', ...example.at.file.split('/').slice(-2)].some((name) => CLOUD.test(name));
}

/** In which incident a signature was explained: the same advice is not given twice. */
interface Told {
  readonly meaning: Map<string, number>;
  readonly steps: Map<string, number>;
}

function incidentText(incident: Incident, options: TextOptions, told: Told): string {
  const { cause, story, times } = incident;
  const kinds = new Map(story.map(({ signature }) => [signature.id, signature]));
  kinds.delete(cause.signature.id);
  const others = [...kinds.values()].toSorted(
    (a, b) => SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity),
  );
  return [
    headline(incident, options.color),
    ...endingLines(incident).map((line) => `   ${line}`),
    ...again(times),
    ...storyLines(incident, options),
    ...(hasProbableCause(incident) ? ['   > is probably the cause: the deepest of the events that came first'] : []),
    ...evidenceLines(cause),
    '',
    ...adviceOnce(incident, cause.signature, { full: true, told }),
    ...others.flatMap((signature) =>
      signature.severity === 'info' && cause.signature.vague === undefined
        ? []
        : adviceOnce(incident, signature, { full: options.verbose, told }),
    ),
    '',
  ].join('\n');
}

/** One event has no other to be the cause of, and without times nothing is known to have come first. */
export function hasProbableCause({ story, cause }: Incident): boolean {
  return story.length > 1 && cause.first !== undefined;
}

function headline(incident: Incident, color: boolean): string {
  const { id, first } = incident;
  const word = color ? `\u001B[${COLORS[incident.severity]}m${standing(incident)}\u001B[0m` : standing(incident);
  return `${id}. ${word}: ${headOf(incident)}${first === undefined ? '' : `, ${isoTime(first)}`}`;
}

export function endingLines({ over, story }: Incident): readonly string[] {
  const repeating = story.find((episode) => episode.repeating === true);
  if (repeating !== undefined) return [`Still repeating at the end of the logs: ${sentence(repeating)}`];
  if (over === undefined) return [];
  return [`It was critical. ${ENDINGS[over.by]} ${isoTime(over.time).slice(0, 19)}, and it has not come back.`];
}

function evidenceLines({ evidence }: Episode): readonly string[] {
  const shown = [...new Set(evidence.map(({ text }) => text))].filter((text) => text !== '');
  return shown.map((text) => `   | ${shortened(text)}`);
}

/** The reason mostly stands at the end of a line; the ids of request, user and project at its start say least. */
function shortened(text: string): string {
  if (text.length <= LONGEST_EVIDENCE) return text;
  const plain = text.replace(/\[(?:None )?((?:req-)?[\da-f]{8})-[^\]]*\]/, '[$1…]');
  const half = LONGEST_EVIDENCE / 2;
  return plain.length <= LONGEST_EVIDENCE ? plain : `${plain.slice(0, half)} … ${plain.slice(-half)}`;
}

function again(times: readonly number[]): readonly string[] {
  if (times.length < 2) return [];
  const shown = times.slice(-MOST_TIMES).map(isoTime);
  return [`   ${plural(times.length, 'time')}, the last: ${listed(shown)}; the fullest one:`];
}

function storyLines(incident: Incident, { verbose }: TextOptions): readonly string[] {
  const { story, cause } = incident;
  const shown = verbose ? story : mainEvents(incident);
  const lines = shown.map((episode) => `   ${episode === cause ? '>' : ' '} ${storyLine(episode, cause)}`);
  return story.length > shown.length ? [...lines, `     and ${story.length - shown.length} more (--verbose)`] : lines;
}

/** As many as leave room for the advice: each kind once, the gravest first, before any is told of a second host. */
function mainEvents({ story, cause }: Incident): readonly Episode[] {
  const firsts = new Map([...story.toReversed(), cause].map((each) => [each.signature.id, each]));
  const rank = (each: Episode) => {
    const { id, severity } = each.signature;
    return (severity === 'info' ? 4 : SEVERITIES.indexOf(severity)) + (firsts.get(id) === each ? 0 : 2);
  };
  const others = story.filter((each) => each !== cause).toSorted((a, b) => rank(a) - rank(b));
  const shown = new Set([cause, ...others.slice(0, MOST_STORY - 1)]);
  return story.filter((each) => shown.has(each));
}

function storyLine(episode: Episode, cause: Episode): string {
  const [line] = episode.evidence;
  const when = whenOf(episode, cause);
  const lasted = (episode.last ?? 0) - (episode.first ?? 0);
  const often =
    episode.count === 1
      ? ''
      : ` (${episode.count} lines${lasted < 1000 ? '' : ` in ${formatDuration(lasted / 1000)}`})`;
  const where = line === undefined ? '' : `  [${formatPosition({ file: line.file, line: line.line })}]`;
  return `${when}${episode.host === undefined ? '' : `${episode.host} `}${sentence(episode)}${often}${where}`;
}

function whenOf(episode: Episode, cause: Episode): string {
  if (episode.first === undefined) return cause.first === undefined ? '' : 'time unknown  ';
  const clock = isoTime(episode.first).slice(11, 23);
  if (episode === cause || cause.first === undefined) return `${clock}            `;
  const seconds = (episode.first - cause.first) / 1000;
  return `${clock} ${`${seconds < 0 ? '-' : '+'}${formatDuration(Math.abs(seconds))}`.padEnd(10)} `;
}

function adviceOnce(
  { id }: Incident,
  signature: Signature,
  { full, told }: { readonly full: boolean; readonly told: Told },
): readonly string[] {
  const before = (full ? told.meaning : told.steps).get(signature.id);
  if (before !== undefined) return [`   ${signature.id}: ${signature.title}: see ${before}`];
  told.steps.set(signature.id, id);
  if (full) told.meaning.set(signature.id, id);
  return adviceLines(signature, full);
}

function adviceLines(signature: Signature, full: boolean): readonly string[] {
  const steps = signature.now.map((step) => `     - ${step}`);
  if (!full)
    return [
      `   ${signature.id}: ${signature.title}`,
      `     ${signature.meaning} Remedy (${remedyStatus(signature)}):`,
      ...steps,
    ];
  return [
    `   ${signature.id}: ${signature.title}`,
    `     users:   ${signature.symptom}`,
    `     means:   ${signature.meaning}`,
    `     do now:  (${remedyStatus(signature)})`,
    ...steps,
    `     change:  ${signature.prevent}`,
    ...(signature.hastack === undefined ? [] : [`     hastack: \`${signature.hastack}\``]),
    `     source:  ${signature.source}`,
  ];
}

function configurationLines({ configuration }: DoctorReport, { verbose }: TextOptions): readonly string[] {
  if (configuration.length === 0) return [];
  const shown = verbose ? configuration : configuration.slice(0, MOST_CONFIGURATION);
  const more = configuration.length - shown.length;
  return [
    `${CONFIGURATION}:`,
    ...shown.map(({ rule, at, message }) => `  ${rule} ${formatPosition(at)}: ${message}`),
    ...(more === 0 ? [] : [`  and ${more} more (--verbose)`]),
    '',
  ];
}

/** The cloud's and the most frequent, told in the order of time: what came first is often the cause of the others. */
function unexplainedLines({ unexplained }: DoctorReport, { verbose }: TextOptions): readonly string[] {
  if (unexplained.length === 0) return [];
  const ranked = cloudFirst(unexplained);
  const shown = verbose ? ranked : ranked.slice(0, MOST_UNEXPLAINED);
  const rest = unexplained.length - shown.length;
  const ordered = shown.toSorted(byTime);
  return [
    'Errors that no signature explains, in the order of time:',
    ...ordered.map((unknown, index) => `  ${sinceText(unknown, ordered[index - 1])}${unknownText(unknown)}`),
    ...(rest === 0 ? [] : [`  and ${plural(rest, 'template')} more (--verbose)`]),
    '',
  ];
}

function byTime(a: Unknown, b: Unknown): number {
  return (a.first ?? '') < (b.first ?? '') ? -1 : 1;
}

/** One of them as it stands: names and paths say more than their places in a template. */
export function unknownText({ program, count, hosts, example }: Unknown): string {
  const where = hosts.length === 0 ? '' : ` on ${listed(hosts)}`;
  const { text, at } = example;
  const said = text.length > LONGEST_UNKNOWN ? `${text.slice(0, LONGEST_UNKNOWN)}…` : text;
  return `${count} x ${program === undefined ? '' : `${program}: `}${said}${where}  [${formatPosition(at)}]`;
}

/** When it began: the distance to the one above when they are near, else the time. */
function sinceText({ first }: Unknown, above: Unknown | undefined): string {
  if (first === undefined) return '';
  const seconds = above?.first === undefined ? Number.NaN : (Date.parse(first) - Date.parse(above.first)) / 1000;
  return (seconds < NEAR_SECONDS ? `+${formatDuration(seconds)}` : first.slice(0, 19)).padEnd(21);
}

function suspectedLines(episode: Episode): readonly string[] {
  const { signature, evidence } = episode;
  const { atLeast } = signature;
  const limit = atLeast === undefined ? '' : `; an incident from ${atLeast} lines in a row`;
  const where = evidence[0] === undefined ? '' : `  [${formatPosition(evidence[0])}]`;
  return [`${HARMLESS}${limit}${where}`, ...evidenceLines(episode), ...adviceLines(signature, true), ''];
}

function alikeLines(episode: Episode): readonly string[] {
  const where = episode.evidence.slice(0, 1).map((line) => `  [${formatPosition(line)}]`);
  const head = `${GUESS}${where.join('')}`;
  return [head, ...evidenceLines(episode), ...adviceLines(episode.signature, true), ''];
}

/** Without their steps: those may do harm where the fault is another. */
function similarLines({ similar }: DoctorReport): readonly string[] {
  if (similar.length === 0) return [];
  const each = similar.flatMap(({ id, title, meaning }) => [`   ${id}: ${title}`, `     ${meaning}`]);
  return [`${SIMILAR}:`, ...each, '   If one fits, `hastack doctor --explain ID` says what to do.', ''];
}

function noiseLines({ noise }: DoctorReport, { verbose }: TextOptions): readonly string[] {
  const entries = Object.entries(noise);
  if (entries.length === 0) return [];
  const total = entries.reduce((sum, [, count]) => sum + count, 0);
  const detail = verbose ? `: ${entries.map(([id, count]) => `${id} ${count}`).join(', ')}` : '';
  return [`${plural(total, 'line')} of noise (known and harmless, or too few in a row to matter)${detail}`];
}

export function summary(report: DoctorReport, { zone }: Pick<TextOptions, 'zone'>): string {
  if (report.files.length === 0) return 'No log and no known message was recognised';
  const taken = zone === undefined ? '' : `, those without a zone taken as ${zone} (--zone)`;
  return `${countsText(report)}; times are UTC${taken}`;
}

/** `3 logs, 120 lines, 2 hosts: 1 critical incident`. */
function countsText({ incidents, files, unexplained }: DoctorReport): string {
  const counts = SEVERITIES.map(
    (severity) => [severity, incidents.filter((each) => standing(each) === severity).length] as const,
  )
    .filter(([, count]) => count > 0)
    .map(([severity, count]) => `${count} ${severity}`);
  const lines = files.reduce((sum, file) => sum + file.lines, 0);
  const hosts = new Set(files.flatMap(({ host }) => host ?? []));
  const none =
    unexplained.length === 0
      ? 'no incidents'
      : `no incident that hastack knows, ${plural(unexplained.length, 'kind')} of errors without an explanation`;
  const read = `${plural(files.length, 'log')}, ${plural(lines, 'line')}${hosts.size > 1 ? `, ${hosts.size} hosts` : ''}`;
  const over = incidents.filter((each) => each.over !== undefined).length;
  const open =
    counts.length === 0 ? [] : [`${counts.join(', ')} ${incidents.length - over === 1 ? 'incident' : 'incidents'}`];
  const past = over === 0 ? [] : [`${plural(over, 'outage')} that ${over === 1 ? 'is' : 'are'} over`];
  return `${read}: ${incidents.length === 0 ? none : [...open, ...past].join(', ')}`;
}
