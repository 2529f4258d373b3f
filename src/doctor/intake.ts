// Takes files block by block and sorts them: logs are scanned, configuration is kept for the audit, the rest is left.
//
// By name first (what lies in /var/log or ends in .log is a log), else by the first lines: those of a log are
// understood by some reader. Other texts are kept only when small: configuration for the audit, and what people paste
// (the output of a command, a part of a log, a whole question), which is read like a log without times. A short text is
// also read as it may have been before its lines were broken; the reading in which more is known counts.
import type { SourceFile } from '../sources/source-file.ts';
import { SHORT_LINES } from './line.ts';
import type { TimeContext } from './line.ts';
import { journalFlattener } from './journal-export.ts';
import type { JournalExportFlattener } from './journal-export.ts';
import type { Matcher } from './matcher.ts';
import { mendedTexts } from './readers/mended.ts';
import { plainText } from './readers/plain-text.ts';
import { LineParser } from './readers/readers.ts';
import { FileScan } from './scan.ts';
import type { FileStory, ScanOptions } from './scan.ts';
import type { Signature } from './signature.ts';
import { similarTo } from './similar.ts';
import { zoneMinutes } from './times.ts';
import { newestOf, withYears } from './years.ts';
import { syslogOffset } from './zones.ts';

const LOG_NAME =
  /(?:\.(?:log|err|out)(?:[.-][\w.-]*)?|(?:^|\/)(?:syslog|messages|kern|daemon|dmesg|journal)[^/]*|\.(?:export|journal\.txt))$/;
const LOG_PLACE = /\/var\/log\/|(?:^|\/)logs?\//;
const LARGEST_CONFIGURATION = 1024 * 1024;
const MOST_CONFIGURATION = 32 * LARGEST_CONFIGURATION;
/** What is longer was not sent in a mail or copied from a screen. */
const LONGEST_MENDED = 32 * 1024;
const SNIFFED_LINES = 40;
/** More texts with errors than this were not chosen: a support archive has the output of hundreds of commands. */
const MOST_PASTED = 20;
/** What a host has there is no answer of a command, whatever errors it quotes. */
const OF_PROGRAMS = /\/(?:etc|usr|lib|proc|sys|boot)\/|\.(?:[jt]s|py|rb|go|c|h|pp|j2|css|html?|json|ya?ml|svg|xml)$/;
/** A collector asks for everything that a host might have. */
const NOT_THERE: ReadonlySet<string> = new Set([
  'host.unit-unknown',
  'system.program-missing',
  'host.condition-unmet',
  'keystone.no-own-unit',
  'storage.iscsi-nothing-found',
  'ovs.setting-missing',
  'ovs.pidfile-unusable',
]);
const CONFIGURATION = /\.(?:conf|config|cfg|cnf|ini|res)$/;

interface IntakeFile {
  readonly path: string;
  readonly location: string;
  readonly modified: number;
  readonly mode: number;
  readonly size: number;
  readonly zone?: string;
}

interface IntakeOptions {
  readonly matcher: Matcher;
  readonly zoneMinutes: number;
}

interface Reading {
  readonly feed: (block: string) => void;
  readonly end: () => void;
}

export interface Taken {
  readonly stories: readonly FileStory[];
  /** Where each file lies, by its path. */
  readonly locations: ReadonlyMap<string, string>;
  readonly configuration: readonly SourceFile[];
  /** Known messages with words of the input, when that is short. It takes time: asked only when no exact cause is found, or for a guess. */
  readonly similar: () => readonly Signature[];
}

export class LogIntake {
  readonly #options: IntakeOptions;
  readonly #stories: FileStory[] = [];
  readonly #pasted = new Set<FileStory>();
  readonly #locations = new Map<string, string>();
  readonly #configuration: SourceFile[] = [];
  #keptLength = 0;
  /** All that may be messages, as long as it is short. */
  #short: { readonly path: string; readonly lines: readonly string[] }[] | undefined = [];

  constructor(options: IntakeOptions) {
    this.#options = options;
  }

  begin(file: IntakeFile): Reading {
    const own = file.zone === undefined ? undefined : zoneMinutes(file.zone);
    const times: TimeContext = { zoneMinutes: own ?? this.#options.zoneMinutes, newest: file.modified };
    let options = { path: file.path, matcher: this.#options.matcher, times, copied: isCopied(file) };
    const mendable = options.copied ? LONGEST_MENDED : 0;
    let scan: FileScan | undefined;
    let flattener: JournalExportFlattener | undefined;
    let kept: string | undefined = '';
    let first = true;
    let shifted = 0;
    const feed = (block: string) => {
      if (first) {
        first = false;
        if (own === undefined && times.zoneMinutes === 0) shifted = syslogOffset(block);
        options = {
          ...options,
          times: { zoneMinutes: times.zoneMinutes + shifted, newest: newestOf(block, file.modified) },
        };
        flattener = journalFlattener(block);
        const log = flattener !== undefined || isLog(file, block, times);
        if (log) scan = new FileScan({ ...options, exported: flattener !== undefined });
      }
      scan?.feed(flattener?.feed(block) ?? block);
      const room = scan === undefined ? this.#room() : mendable;
      kept = kept === undefined || kept.length + block.length > room ? undefined : kept + block;
    };
    const end = () => {
      if (flattener !== undefined) scan?.feed(flattener.end());
      if (scan !== undefined || !(OF_PROGRAMS.test(file.location) || CONFIGURATION.test(file.location))) this.#noteShort(file, kept); // prettier-ignore
      if (scan === undefined) this.#takeText(file, kept ?? '');
      else {
        const story = flattener === undefined ? bestReading(scan.end(), kept ?? '', options) : scan.end();
        this.#takeStory(file, shifted === 0 ? story : { ...story, shifted });
      }
    };
    return { feed, end };
  }

  end(): Taken {
    const chosen = this.#pasted.size <= MOST_PASTED;
    const stories = this.#stories.map((story) => (chosen || !this.#pasted.has(story) ? story : onlyKnown(story)));
    const similar = () => this.#similar();
    return { stories: withYears(stories), locations: this.#locations, configuration: this.#configuration, similar };
  }

  #noteShort({ path }: IntakeFile, text: string | undefined): void {
    if (text === undefined || text.length > LONGEST_MENDED) this.#short = undefined;
    else this.#short?.push({ path, lines: plainText(text).trimEnd().split('\n') });
    if ((this.#short?.flatMap(({ lines }) => lines).length ?? 0) > SHORT_LINES) this.#short = undefined;
  }

  #similar(): readonly Signature[] {
    const parser = new LineParser({ zoneMinutes: 0, newest: 0 });
    const texts = this.#short ?? [];
    const lines = texts.flatMap((text) => text.lines).map((message) => parser.read(message) ?? { message });
    const names = texts.map(({ path }) => path.replace(/^.*\//, '').replace(/\.\w+$/, ''));
    return similarTo({ lines, names }, this.#options.matcher.signatures);
  }

  /** How much of one more file may be kept. */
  #room(): number {
    return Math.min(LARGEST_CONFIGURATION, MOST_CONFIGURATION - this.#keptLength);
  }

  #takeStory({ path, location }: IntakeFile, story: FileStory): void {
    this.#stories.push(story);
    this.#locations.set(path, location);
  }

  #takeText(file: IntakeFile, text: string): void {
    if (text === '') return;
    const { path, location, mode } = file;
    this.#configuration.push({ path, location, mode, text });
    this.#keptLength += text.length;
    if (!OF_PROGRAMS.test(location)) this.#readPasted(file, text);
  }

  /** A story only when it holds something: most texts beside logs are something else. */
  #readPasted(file: IntakeFile, text: string): void {
    const times = { zoneMinutes: this.#options.zoneMinutes, newest: newestOf(text, file.modified) };
    const options = { path: file.path, matcher: this.#options.matcher, times, pasted: true, copied: isCopied(file) };
    const story = bestReading(storyOf(text, options), text, options);
    if ([story.episodes, story.harmless, story.alike, story.unexplained].every(({ length }) => length === 0)) return;
    this.#takeStory(file, story);
    this.#pasted.add(story);
  }
}

/** What lies in its place is as its program wrote it. */
function isCopied({ location }: IntakeFile): boolean {
  return !/\/(?:var\/log|sos_commands)\//.test(location);
}

function storyOf(text: string, options: ScanOptions): FileStory {
  const scan = new FileScan(options);
  scan.feed(text);
  return scan.end();
}

/** The text as it stands, unless a mended one has more known messages, or more of the same ones. */
function bestReading(story: FileStory, text: string, options: ScanOptions): FileStory {
  if (text.length > LONGEST_MENDED) return story;
  const parser = new LineParser(options.times);
  const others = mendedTexts(plainText(text), (line) => parser.read(line)?.time !== undefined);
  return others
    .map((other) => storyOf(other, options))
    .reduce((best, other) => (knownIn(other) > knownIn(best) || isFuller(other, best) ? other : best), story);
}

/** A message that names its cause counts for more than a vague one. */
function knownIn({ episodes, harmless }: FileStory): number {
  const signatures = [...new Set([...episodes, ...harmless].map(({ signature }) => signature))];
  const own = signatures.filter(({ general }) => general === undefined);
  return own.length + own.filter(({ vague }) => vague === undefined).length;
}

/** The first half of a broken line may match too, without the file or the reason. */
function isFuller(one: FileStory, other: FileStory): boolean {
  const [these, those] = [detailsIn(one), detailsIn(other)];
  return these.size > those.size && [...those].every((each) => these.has(each)) && knownIn(one) === knownIn(other);
}

function detailsIn({ episodes }: FileStory): ReadonlySet<string> {
  const own = episodes.filter(({ signature }) => signature.general === undefined);
  return new Set(
    own.flatMap(({ signature: { id }, groups }) => [id, ...groups.flatMap(Object.keys).map((name) => `${id} ${name}`)]),
  );
}

/** That a command of a collector failed, or that a listing has the word `error`, is not what anybody looks for. */
function onlyKnown(story: FileStory): FileStory {
  return {
    ...story,
    unexplained: [],
    episodes: story.episodes.filter(({ signature }) => signature.general === undefined && !NOT_THERE.has(signature.id)),
  };
}

function isLog(file: IntakeFile, start: string, times: TimeContext): boolean {
  // Not daemon.conf, journald.conf, or the patterns of logcheck for the kernel.
  const isSetting = CONFIGURATION.test(file.location) || file.location.includes('/etc/');
  if (!isSetting && (LOG_NAME.test(file.location) || LOG_PLACE.test(file.location))) return true;
  const parser = new LineParser(times);
  const lines = plainText(start)
    .split('\n', SNIFFED_LINES)
    .filter((line) => line.trim() !== '');
  const understood = lines.filter((line) => parser.read(line) !== undefined).length;
  return understood * 2 > lines.length;
}
