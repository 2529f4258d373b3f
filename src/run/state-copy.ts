// Every control host has an encrypted copy of the operator's state (decision 5), so that it is not on one laptop only:
// /var/lib/hastack/state/CLUSTER.age, 0600, and beside it one line about it in CLUSTER.age.sum. This file reads and writes
// them, and tells which is the newest; sync/ compares them with the state directory.
import { onHosts } from '../engine/parallel.ts';
import type { HostOutcomes } from '../engine/parallel.ts';
import { sha256Hex } from '../lib/hash.ts';
import { HastackError } from '../model/error.ts';
import { quote, sh } from '../remote/shell.ts';
import type { Session } from '../remote/transport.ts';
import { STATE_COPIES as DIRECTORY, stateCopyPath as copyPath } from '../model/host-state.ts';
import type { Revision } from '../store/state-history.ts';

const SECONDS = 20;

export interface KeptCopy {
  /** What it is a copy of; empty: there is none. */
  readonly hash: string;
  /** When it was made, ISO 8601. */
  readonly time: string;
  /** It is as it was written. */
  readonly whole: boolean;
  /** Absent: a release without history wrote it. */
  readonly revision?: Pick<Revision, 'serial' | 'id' | 'by'>;
}

/** Of a copy without history, its content. */
export function idOf({ revision, hash }: KeptCopy): string {
  return revision?.id ?? hash;
}

export async function lookAtCopies(
  sessions: readonly Session[],
  cluster: string,
  signal?: AbortSignal,
): Promise<HostOutcomes<KeptCopy>> {
  return onSessions(sessions, async (session) => lookAtCopy(session, cluster, signal));
}

export async function onSessions<T>(
  sessions: readonly Session[],
  work: (session: Session) => Promise<T>,
): Promise<HostOutcomes<T>> {
  const tasks = new Map(sessions.map((session) => [session.host, async () => work(session)]));
  return onHosts({}, [...tasks.keys()], async (host) => (await tasks.get(host)?.()) as T);
}

/**
 * If none supersedes the others, a run was killed before a majority had its copy, and no host has got anything of it.
 * Then the copy on more hosts counts, or else the later one.
 */
export function newestCopy(copies: Iterable<KeptCopy>): KeptCopy | undefined {
  const whole = [...copies].filter((copy) => copy.whole);
  const hosts = (copy: KeptCopy): number => whole.filter((each) => idOf(each) === idOf(copy)).length;
  return whole
    .filter((copy) => !whole.some((other) => supersedes(other, copy)))
    .toSorted((a, b) => hosts(b) - hosts(a) || (a.time < b.time ? 1 : -1))[0];
}

/** A revision has a higher serial number and a later time than the one it replaces. Copies without history have only the time. */
export function supersedes(a: KeptCopy, b: KeptCopy): boolean {
  return a.time > b.time && (a.revision?.serial ?? Infinity) > (b.revision?.serial ?? 0);
}

export async function lookAtCopy(session: Session, cluster: string, signal?: AbortSignal): Promise<KeptCopy> {
  return parseCopy((await session.run({ text: lookScript(cluster), timeout: SECONDS }, signal)).stdout);
}

/** Prints what the copy says of itself, the sum of the file as it is, and the line that a killed write has left. */
function lookScript(cluster: string): string {
  const path = copyPath(cluster);
  return sh`cat ${`${path}.sum`} 2>/dev/null || echo none; sha256sum ${path} 2>/dev/null || :; cat ${`${path}.sum.tmp`} 2>/dev/null || :`;
}

export function parseCopy(output: string): KeptCopy {
  const [kept = '', sum = '', unfinished = ''] = output.split('\n');
  const fits = (line: string): boolean => sum !== '' && line.split(' ')[1] === sum.split(' ')[0];
  const about = fits(unfinished) ? unfinished : kept;
  const [hash = '', , time = '', serial = '', id = '', by = ''] = about.split(' ');
  const revision = /^\d+$/.test(serial) ? { revision: { serial: Number(serial), id, by } } : {};
  return { hash: time === '' ? '' : hash, time, whole: fits(about), ...revision };
}

export async function readCopy(session: Session, cluster: string, signal?: AbortSignal): Promise<string> {
  return (await session.run({ text: sh`cat ${copyPath(cluster)}`, timeout: SECONDS }, signal)).stdout;
}

export interface NewCopy {
  readonly cluster: string;
  readonly hash: string;
  /** Encrypted. */
  readonly text: string;
  readonly revision: Revision;
}

export async function writeCopy(session: Session, { cluster, hash, text, revision }: NewCopy): Promise<void> {
  const { time, serial, id, by = '' } = revision;
  // Earlier releases read the first three words.
  const about = [hash, sha256Hex(text), time, serial, id, by.replaceAll(/\s/g, '_')].join(' ');
  const result = await session.run({ text: writeScript(cluster, text, about), timeout: SECONDS });
  if (result.code === 0) return;
  throw new HastackError({
    code: 'environment',
    host: session.host,
    message: result.stderr.trim().split('\n').at(-1) ?? `exit status ${result.code}`,
    hint: 'Is there free space in /var?',
  });
}

/** Both files are on disk before either is renamed, and an earlier write is finished first: a kill at any point leaves a whole copy. */
function writeScript(cluster: string, text: string, about: string): string {
  const path = copyPath(cluster);
  const [draft, sum, sumDraft] = [quote(`${path}.tmp`), quote(`${path}.sum`), quote(`${path}.sum.tmp`)];
  return `set -e
umask 077
mkdir -p ${quote(DIRECTORY)}
chmod 0700 ${quote(DIRECTORY)}
if [ -e ${quote(path)} ] && grep -qs " $(sha256sum <${quote(path)} | cut -c1-64) " ${sumDraft}; then mv -fT ${sumDraft} ${sum}; fi
cat >${draft} <<'HASTACK_STATE'
${text}
HASTACK_STATE
truncate -s -1 ${draft}
printf '%s\\n' ${quote(about)} >${sumDraft}
sync ${draft} ${sumDraft}
mv -fT ${draft} ${quote(path)}
mv -fT ${sumDraft} ${sum}; sync ${quote(DIRECTORY)}
`;
}
