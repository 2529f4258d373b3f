// Who is out of use on purpose, since when and by whom. A host that is off cannot say so itself: the control hosts have a note of
// it, from when the others begin to do without it until it is given back. It informs people, and allows a change that
// interrupts the host's network (components/host-network/guard.ts).
import { onHosts } from '../../engine/parallel.ts';
import { quote, raw, sh } from '../../remote/shell.ts';
import type { Session } from '../../remote/transport.ts';

export interface Absence {
  readonly host: string;
  /** ISO 8601. */
  readonly since: string;
  /** `anna@desk` */
  readonly by: string;
}

const DIRECTORY = '/var/lib/hastack/out-of-use';
const SECONDS = 20;

/** Control hosts that answer. One that cannot take the note goes without. */
export type NoteKeepers = readonly Session[];

/** Who was out of use before stays so since then. */
export async function noteAbsence(keepers: NoteKeepers, { host, since, by }: Absence): Promise<void> {
  const file = `${DIRECTORY}/${host}`;
  await tell(keepers, sh`mkdir -p ${DIRECTORY} && { [ -s ${file} ] || printf '%s\\n' ${`${since} ${by}`} > ${file}; }`);
}

export async function forgetAbsence(keepers: NoteKeepers, host: string): Promise<void> {
  await tell(keepers, sh`rm -f ${`${DIRECTORY}/${host}`}`);
}

async function tell(keepers: NoteKeepers, text: string): Promise<void> {
  const sessions = new Map(keepers.map((session) => [session.host, session]));
  await onHosts({}, [...sessions.keys()], async (host) => sessions.get(host)?.run({ text, timeout: SECONDS }));
}

/** What one control host says. */
export async function readAbsences(session: Session, signal?: AbortSignal): Promise<readonly Absence[]> {
  const text = sh`grep -Hs . ${raw(`${quote(DIRECTORY)}/*`)} || true`;
  const { stdout } = await session.run({ text, timeout: SECONDS }, signal);
  return [...stdout.matchAll(/^\/\S*\/([^/:]+):(\d{4}-\S+Z) (.+)$/gm)].map(([, host = '', since = '', by = '']) => ({
    host,
    since,
    by,
  }));
}

/** What most of them say: one that was off when a host was given back still has its note. */
export function agreedAbsences(said: readonly (readonly Absence[])[]): readonly Absence[] {
  const all = new Map(said.flat().map((absence) => [absence.host, absence]));
  return [...all.values()].filter(
    ({ host }) => said.filter((notes) => notes.some((each) => each.host === host)).length * 2 > said.length,
  );
}
