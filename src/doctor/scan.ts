// Reads one log from its first block of lines to its last: matches, unexplained errors, boots, times that go back.
//
// Bounded memory: a block at a time, and accumulators that do not grow with the file. A line without a time of its own
// (a traceback, the second line of a message) has that of the line before it. Never throws on any text.
import { BootTracker } from './boots.ts';
import { Episodes } from './episodes.ts';
import type { Episode, Seen } from './episodes.ts';
import { SHORT_LINES } from './line.ts';
import type { LogLine, TimeContext } from './line.ts';
import type { Match, Matcher } from './matcher.ts';
import { detached, linesBelow, LONGEST_TEXT, Neighbours } from './neighbours.ts';
import type { Located } from './neighbours.ts';
import { plainText } from './readers/plain-text.ts';
import { LineParser } from './readers/readers.ts';
import { inEnglish, translatedAt } from './readers/translated.ts';
import { matchesOf } from './readings.ts';
import { Records } from './records.ts';
import { atOrigin } from './relayed.ts';
import type { Signature } from './signature.ts';
import { Templates } from './template.ts';
import type { Unexplained } from './template.ts';
import { CLOSELY_WATCHED_LINES, Timeline } from './timeline.ts';
import type { Times } from './timeline.ts';
import { Turns } from './turns.ts';
import type { Turn } from './turns.ts';
import { asWarning } from './typed.ts';
import { VirtualRouters } from './virtual-routers.ts';
import type { RouterState } from './virtual-routers.ts';

/** Of what a boot writes first. */
const BOOT_LENGTH = 2000;
const MOST_HOSTS = 1000;
/** What it is about stands on the next lines. */
const ONLY_HEAD = /^\s*$|^=\w+ REPORT====/;

export interface FileStory extends Times {
  readonly path: string;
  readonly lines: number;
  /** Its offset from UTC in minutes, when that was inferred from its lines: zones.ts. */
  readonly shifted?: number;
  /** Lines that some reader understood, of those looked at. */
  readonly understood: number;
  readonly lookedAt: number;
  readonly episodes: readonly Episode[];
  readonly unexplained: readonly Unexplained[];
  readonly noise: ReadonlyMap<string, number>;
  /** The noise of its first SHORT_LINES lines, with the lines. */
  readonly harmless: readonly Episode[];
  /** Those of them that have only a part of a known message. */
  readonly alike: readonly Episode[];
  /** When its host was shut down in order. */
  readonly shutdowns: readonly number[];
  readonly turns: readonly Turn[];
  /** The states of virtual routers when the log ends. */
  readonly routers: readonly RouterState[];
}

export interface ScanOptions {
  readonly path: string;
  readonly matcher: Matcher;
  readonly times: TimeContext;
  /** What somebody copied together: lines without a time are as good as the others. */
  readonly pasted?: boolean;
  /** It does not lie where its program wrote it: somebody may have changed its lines. */
  readonly copied?: boolean;
  /** Its empty lines stand for the other fields of a journal, and part no excerpts. */
  readonly exported?: boolean;
}

export class FileScan {
  readonly #options: ScanOptions;
  readonly #parser: LineParser;
  readonly #neighbours: Neighbours;
  readonly #episodes = new Episodes();
  readonly #harmless = new Episodes();
  readonly #alike = new Episodes();
  readonly #templates = new Templates();
  readonly #records = new Records(this.#templates, (match, { line, text, number }) =>
    this.#keep(match, line, { text, number }),
  );
  readonly #timeline: Timeline;
  readonly #noise = new Map<string, number>();
  /** By host, in a log of several. */
  readonly #boots = new Map<string | undefined, BootTracker>();
  readonly #powerLoss;
  readonly #routers: VirtualRouters;
  readonly #turns: Turns;
  readonly #clockBack;
  /** When a line was last seen that makes those after it ordinary, by signature. */
  readonly #excused = new Map<string, number>();
  #isTranslated = false;
  #line = 0;
  #understood = 0;
  #lookedAt = 0;

  constructor(options: ScanOptions) {
    this.#options = options;
    this.#parser = new LineParser(options.times);
    this.#neighbours = new Neighbours(this.#parser, options);
    this.#timeline = new Timeline(this.#parser, options.times, options.pasted === true);
    const { signatures } = options.matcher;
    this.#powerLoss = signatures.find(({ derived }) => derived === 'power-loss');
    this.#routers = new VirtualRouters(signatures);
    this.#turns = new Turns(signatures);
    this.#clockBack = signatures.find(({ derived }) => derived === 'clock-back');
  }

  /** Whole lines, each with its newline (the last of a file may lack it). */
  feed(written: string): void {
    const block = plainText(written);
    for (const jump of this.#timeline.watch(block, this.#line)) {
      const groups = { seconds: String(Math.round(jump.seconds)) };
      if (this.#clockBack !== undefined) this.#keep({ signature: this.#clockBack, groups }, jump.line, jump);
    }
    let position = 0;
    let number = this.#line;
    let end = -1;
    for (const offset of this.#candidates(block)) {
      if (offset <= end) continue;
      const start = block.lastIndexOf('\n', offset - 1) + 1;
      number += newlines(block, position, start);
      position = start;
      end = block.indexOf('\n', offset);
      if (end < 0) end = block.length;
      this.#look({ block, start, end, number: number + 1 });
    }
    this.#line = number + newlines(block, position, block.length);
    this.#neighbours.leave(
      { block, start: block.length, end: block.length, number: this.#line + 1 },
      this.#boots.keys(),
    );
  }

  end(): FileStory {
    this.#records.end();
    return {
      path: this.#options.path,
      lines: this.#line,
      understood: this.#understood,
      lookedAt: this.#lookedAt,
      ...this.#timeline.end(),
      episodes: this.#episodes.all(),
      unexplained: this.#templates.all(),
      noise: this.#noise,
      harmless: this.#harmless.all(),
      alike: this.#alike.all(),
      shutdowns: [...this.#boots.values()].flatMap(({ shutdowns }) => shutdowns),
      turns: this.#turns.all(),
      routers: this.#routers.states(),
    };
  }

  /** The search for translated answers is slow: a log that has none at its beginning is taken to be in English. */
  #candidates(block: string): Iterable<number> {
    const hinted = this.#options.matcher.candidates(block);
    const translated = this.#isTranslated || this.#line < CLOSELY_WATCHED_LINES ? translatedAt(block) : [];
    if (translated.length === 0) return hinted;
    this.#isTranslated = true;
    return [...hinted, ...translated].toSorted((a, b) => a - b);
  }

  #look(at: Located): void {
    const text = detached(at.block.slice(at.start, at.end));
    const own = this.#parser.read(text);
    const line = own ?? this.#neighbours.continued(at, text);
    const chosen = at.number <= SHORT_LINES && (own?.time ?? line.program ?? line.level) === undefined;
    const seen = { line, text, number: at.number, continues: own === undefined, chosen };
    this.#lookedAt++;
    if (line.time !== undefined || line.program !== undefined) this.#understood++;
    const matches = this.#records.relevant(seen, this.#matchesOf(line, seen));
    this.#noteOrdinary(line);
    if (!this.#timeline.isReversed) this.#followStates(line, text, at);
    const faults = matches.filter(
      ({ signature }) => signature.derived === undefined && !this.#isOrdinary(signature, line, at),
    );
    for (const match of this.#turns.follow(line, faults)) {
      const { id, noise = false } = match.signature;
      if (noise) this.#noise.set(id, (this.#noise.get(id) ?? 0) + 1);
      const isAnswer = match.signature.severity === 'critical' && own === undefined && this.#neighbours.isAnswer(at);
      if (!noise || at.number <= SHORT_LINES) this.#keep(isAnswer ? asWarning(match) : match, line, seen);
    }
    if (matches.length > 0) return;
    this.#records.leave(seen, ONLY_HEAD.test(line.message) ? this.#neighbours.following(at) : line.message);
    const signature = at.number <= SHORT_LINES ? this.#options.matcher.quotedInPart(line) : undefined;
    if (signature !== undefined) this.#alike.add(this.#seen({ signature, groups: {} }, line, seen));
  }

  /** What only the order of the lines tells. */
  #followStates(line: LogLine, text: string, at: Located): void {
    this.#routers.follow(line, { text: text.slice(0, LONGEST_TEXT), number: at.number });
    const host = this.#timeline.isShared ? line.host : undefined;
    if (host?.startsWith('localhost') === true) return;
    if (!this.#boots.has(host) && this.#boots.size < MOST_HOSTS)
      this.#boots.set(host, new BootTracker(this.#powerLoss));
    const loss = this.#boots.get(host)?.follow(line, {
      after: () => at.block.slice(at.end, at.end + BOOT_LENGTH),
      before: () => this.#neighbours.lineBefore(at, host),
    });
    // The kernel's own log never holds the shutdown.
    if (loss !== undefined && this.#timeline.hasPrograms) this.#keep(loss.match, loss.line, loss);
  }

  #matchesOf(written: LogLine, { text, number }: Written): readonly Match[] {
    const { matcher, pasted = false, copied = false } = this.#options;
    const line = this.#isTranslated ? { ...written, message: inEnglish(written.message) } : written;
    const isChosen = copied && number <= SHORT_LINES;
    return matchesOf({ line, text, isPasted: pasted, isChosen }, { matcher, read: (part) => this.#parser.read(part) });
  }

  #noteOrdinary(line: LogLine): void {
    for (const id of this.#options.matcher.excusedBy(line)) this.#excused.set(id, line.time ?? 0);
  }

  #isOrdinary({ id, after, before }: Signature, { time = 0 }: LogLine, at: Located): boolean {
    if (before !== undefined && linesBelow(at, 1).join('').includes(before)) return true;
    const since = this.#excused.get(id);
    if (after === undefined || since === undefined) return false;
    // Resource agents write whole seconds into a log whose other lines have milliseconds.
    const isLater = time >= since || time === since - (since % 1000);
    return isLater && time - since <= after.seconds * 1000;
  }

  #keep(match: Match, line: LogLine, at: Written): void {
    (match.signature.noise === true ? this.#harmless : this.#episodes).add(
      atOrigin(this.#seen(match, line, at), line.message),
    );
  }

  #seen(match: Match, { time, host, program, level, repeats = 1 }: LogLine, at: Written): Seen {
    const evidence = { file: this.#options.path, line: at.number, text: at.text.slice(0, LONGEST_TEXT) };
    const writer = host === undefined ? undefined : program;
    // Below a line for debugging may stand what the service printed past its log.
    const own = at.continues === true && level === 'debug' ? 'info' : level;
    return {
      match,
      host,
      writer,
      level: own,
      count: repeats,
      evidence: time === undefined ? evidence : Object.assign(evidence, { time }),
    };
  }
}

interface Written {
  readonly continues?: boolean;
  readonly text: string;
  readonly number: number;
}

function newlines(text: string, from: number, to: number): number {
  let count = 0;
  for (let at = text.indexOf('\n', from); at >= 0 && at < to; at = text.indexOf('\n', at + 1)) count++;
  return count;
}
