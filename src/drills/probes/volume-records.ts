// Numbered records that several instances write to their volumes, each on the disk before it is reported. Whenever an instance
// is reached anew, and at the end, it says all that its volume holds: a reported record that is not among them is lost.
//
// A record has a sector of its own, and names the boot that wrote it. So two copies of an instance that write to one volume
// overwrite each other's, and that shows as a loss too.
import type { Clock } from '../../model/clock.ts';
import { startLineProcess } from '../../net/line-process.ts';
import { sh } from '../../remote/shell.ts';
import { diskWrites, type DiskWrites } from './disk-writes.ts';
import type { Outcome } from './keystone.ts';
import type { RecordCount } from './sample.ts';

/** One a second: more than the longest drill writes. */
const SECTORS = 2048;
const LAST_LOOK_MS = 30_000;

type Command = readonly [string, ...string[]];

export interface Recorder {
  /** Runs writeRecords in an instance. */
  readonly writes: Command;
  /** Runs readRecords there. */
  readonly reads: Command;
}

/** For a POSIX shell. `tag`: one word, by which records are told from those of earlier drills. */
export function readRecords(device: string, tag: string): string {
  return [
    sh`[ -e ${device} ] || exit 1`,
    sh`found=$(dd if=${device} bs=${512 * SECTORS} count=1 2>/dev/null | tr -d ${'\\000'} | sed -n ${`s/^${tag} //p`})`,
    'echo holds $found',
  ].join('\n');
}

/** Goes on after the last one that is there. */
export function writeRecords(device: string, tag: string): string {
  const write = sh`echo ${tag} "$n:$boot" | dd of=${device} bs=512 seek="$n" conv=notrunc,sync,fsync 2>/dev/null`;
  return [
    readRecords(device, tag),
    'n=0; for record in $found; do n=$((${record%:*} + 1)); done',
    'IFS=- read -r boot rest </proc/sys/kernel/random/boot_id',
    `while [ "$n" -lt ${SECTORS} ] && ${write} && echo "wrote $n:$boot"; do n=$((n + 1)); sleep 1; done`,
  ].join('\n');
}

export interface VolumeRecords {
  /** Resolves when each of them has written its next record, or at the deadline. */
  ask(deadlineMs: number): Promise<Outcome>;
  /** Ends the writing and reads every volume once more. */
  settle(): Promise<RecordCount>;
}

export function volumeRecords(recorders: readonly Recorder[], clock: Clock): VolumeRecords {
  const books = recorders.map((recorder) => new Book(recorder, clock));
  const sum = (of: (book: Book) => ReadonlySet<string>): number => books.reduce((all, book) => all + of(book).size, 0);
  return {
    ask: async (deadlineMs) => {
      const outcomes = await Promise.all(books.map(async ({ writing }) => writing.ask(deadlineMs)));
      return outcomes.find((outcome) => outcome !== undefined);
    },
    settle: async () => {
      const read = await Promise.all(books.map(async (book) => book.close()));
      const unread = read.filter((isRead) => !isRead).length;
      return { unread, acknowledged: sum((book) => book.acknowledged), lost: sum((book) => book.lost) };
    },
  };
}

/** What one instance has said. */
class Book {
  readonly acknowledged = new Set<string>();
  readonly lost = new Set<string>();
  readonly writing: DiskWrites;
  private readonly reads: Command;
  private readonly clock: Clock;

  constructor({ writes, reads }: Recorder, clock: Clock) {
    this.reads = reads;
    this.clock = clock;
    this.writing = diskWrites(writes, clock, (line) => this.hear(line));
  }

  /** False: its volume could not be read. */
  async close(): Promise<boolean> {
    this.writing.close();
    const look = startLineProcess({ command: this.reads, clock: this.clock, onLine: (line) => void this.hear(line) });
    return (await look.finish(LAST_LOOK_MS)) === 0;
  }

  /** True: it has written. */
  private hear(line: string): boolean {
    const [verb, ...records] = line.split(' ');
    if (verb === 'wrote') this.acknowledged.add(records.join(' '));
    if (verb === 'holds') {
      const held = new Set(records);
      for (const record of this.acknowledged) if (!held.has(record)) this.lost.add(record);
    }
    return verb === 'wrote';
  }
}
