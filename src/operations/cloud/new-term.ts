// Decides, before anything else changes, whether a course that had ended is extended or begins a new term. A new term only
// sets the former projects and users aside; the ordinary plan then removes them, after its question, and creates new ones.
// A course without an answer is left as it is.
import { limiter } from '../../lib/limit.ts';
import { listed, plural } from '../../lib/text.ts';
import { objectName } from '../../model/cloud-objects.ts';
import type { FoundObject, Removal, WantedObject } from '../../model/cloud-objects.ts';
import { HastackError, formatPosition } from '../../model/error.ts';
import type { Emit } from '../../model/event.ts';
import { errorText } from '../verify/error-text.ts';
import type { MayRemove } from './cloud-objects.ts';
import { coursesIn, ofFormerStudents, revivalsIn } from './terms.ts';
import type { Classes, Revival } from './terms.ts';
import { noteNewTerm, setAside } from './write-mark.ts';
import type { Marker } from './write-mark.ts';

const AT_ONCE = 6;
const MOST_NAMES = 5;

export type TermAnswer = 'extend' | 'new-term';

/** What the operator says about courses, by name. */
export interface Terms {
  readonly extend?: readonly string[] | undefined;
  readonly newTerm?: readonly string[] | undefined;
  /** Absent in scripts. Resolves with undefined if the question is left unanswered. */
  readonly ask?: ((course: string, situation: string) => Promise<TermAnswer | undefined>) | undefined;
}

export interface Settling extends Omit<Classes, 'newTerm'> {
  readonly terms: Terms;
  readonly marker: Marker;
  readonly mayRemove: MayRemove;
  readonly emit: Emit;
}

export interface Settled {
  /** How many objects were set aside, or may have been. */
  readonly changed: number;
  /** Projects and users, by `objectName`, that this run must leave alone. */
  readonly held: readonly string[];
  readonly errors: readonly HastackError[];
}

export function refuseUnknownCourses({ extend = [], newTerm = [] }: Terms, wanted: readonly WantedObject[] = []): void {
  const running = coursesIn(wanted).map(({ name }) => name);
  const unknown = [...extend, ...newTerm].find((course) => !running.includes(course));
  if (unknown === undefined) return;
  throw new HastackError({
    code: 'usage',
    message: `the spec has no running course ${unknown}`,
    hint: `give it an until in the future${running.length === 0 ? '' : `, or name one of ${listed(running)}`}`,
  });
}

/** What `plan` says instead of asking. */
export function termWarnings(classes: Classes): readonly string[] {
  const courses = revivalsIn(classes).map((revival) => {
    const next = revival.begun
      ? 'An interrupted apply began a new term, and the next one finishes it'
      : `The plan shows an extension. apply asks${revival.inGrace ? ', and extends in scripts' : ''}; ${flagsFor(revival)}`;
    return `${formatPosition(revival.at)}: ${situationOf(revival)}. ${next}`;
  });
  return [...courses, ...ofFormerStudents(classes).map(reuseText)];
}

export async function settleTerms(settling: Settling): Promise<Settled> {
  const { extend = [], newTerm = [] } = settling.terms;
  const readable = coursesIn(settling.wanted).map(({ name }) => name);
  const errors = [...extend, ...newTerm].filter((course) => !readable.includes(course)).map(unread);
  const revivals = revivalsIn({ ...settling, newTerm });
  const unchanged = newTerm.filter(
    (name) => readable.includes(name) && !revivals.some(({ course }) => course === name),
  );
  for (const course of unchanged) settling.emit({ event: 'warning', message: sameTermText(course) });
  const aside = new Set<FoundObject>();
  const held: string[] = [];
  for (const revival of revivals) {
    // oxlint-disable-next-line no-await-in-loop
    const error = await settleCourse(settling, revival, aside);
    if (error === undefined) continue;
    errors.push(error);
    held.push(...revival.affected);
  }
  const reused = ofFormerStudents(settling).filter((each) => !aside.has(each) && !held.includes(objectName(each)));
  const students = await settleReusedNames(settling, reused);
  return {
    changed: aside.size + students.changed,
    held: [...held, ...students.held],
    errors: [...errors, ...students.errors],
  };
}

/** `aside`: grows by what is set aside. A student of two courses is set aside once. */
async function settleCourse(
  { marker, emit, terms }: Settling,
  revival: Revival,
  aside: Set<FoundObject>,
): Promise<HastackError | undefined> {
  const { course, at } = revival;
  const [last, ...others] = revival.former.filter((each) => !aside.has(each));
  if (last === undefined) return undefined;
  const answer = await answerFor(revival, { terms, emit });
  if (answer === 'extend') return undefined;
  if (answer === undefined) {
    const message = `${situationOf(revival)}; the course is left as it is`;
    return new HastackError({ code: 'refused', message, hint: flagsFor(revival), at });
  }
  for (const each of [last, ...others]) aside.add(each);
  return attempt(marker, `the new term of ${course}`, async () => {
    // The answer is on record for as long as one of them still has its name.
    await noteNewTerm(marker, last, course);
    await setAllAside(marker, others, 'term');
    await setAside(marker, last, 'term');
    emit({ event: 'note', message: `new term of ${course}: renamed and disabled ${namesOf([last, ...others])}` });
  });
}

async function answerFor(
  revival: Revival,
  { terms, emit }: Pick<Settling, 'terms' | 'emit'>,
): Promise<TermAnswer | undefined> {
  const { course, begun, inGrace } = revival;
  if (terms.extend?.includes(course) === true) return 'extend';
  if (begun || terms.newTerm?.includes(course) === true) return 'new-term';
  if (terms.ask !== undefined) return terms.ask(course, situationOf(revival));
  if (!inGrace) return undefined;
  const other = `for a new class, change until again and add --new-term ${course}`;
  emit({ event: 'warning', message: `${situationOf(revival)}. Extended with the same passwords and data; ${other}` });
  return 'extend';
}

export function formerStudentRemoval(found: FoundObject): Removal {
  return { action: 'disable', found, holds: '', until: 'its course ends' };
}

async function settleReusedNames(settling: Settling, projects: readonly FoundObject[]): Promise<Settled> {
  const { marker, mayRemove, emit } = settling;
  if (projects.length === 0) return { changed: 0, held: [], errors: [] };
  for (const project of projects) emit({ event: 'warning', message: reuseText(project) });
  const held = projects.map(objectName);
  const may = await mayRemove(projects.map(formerStudentRemoval));
  if (may !== 'yes') {
    const message = `left as it is, because the login name has a new owner: ${listed(held)}`;
    const hint = 'look at `hastack plan`; to give the new students empty projects, say --yes';
    return { changed: 0, held, errors: may === 'no' ? [] : [new HastackError({ code: 'refused', message, hint })] };
  }
  const error = await attempt(marker, listed(held), async () => setAllAside(marker, projects, 'student'));
  return { changed: projects.length, ...(error === undefined ? { held: [], errors: [] } : { held, errors: [error] }) };
}

async function setAllAside(marker: Marker, objects: readonly FoundObject[], by: 'term' | 'student'): Promise<void> {
  const limit = limiter(AT_ONCE);
  const results = await Promise.allSettled(objects.map(async (each) => limit(async () => setAside(marker, each, by))));
  const failure = results.find((result) => result.status === 'rejected');
  if (failure !== undefined) throw failure.reason;
}

async function attempt({ signal }: Marker, what: string, act: () => Promise<void>): Promise<HastackError | undefined> {
  try {
    await act();
    return undefined;
  } catch (cause) {
    signal?.throwIfAborted();
    const message = `${what}: ${errorText(cause)}`;
    return new HastackError({ code: 'apply-failed', message, hint: 'correct what the service says', cause });
  }
}

function situationOf({ course, former, inGrace }: Revival): string {
  const grace = inGrace ? 'still in the grace period' : 'with no grace period left';
  return `the course ${course} has ${namesOf(former)} from an earlier class, ${grace}`;
}

function sameTermText(course: string): string {
  return `--new-term ${course} replaces no password or project, because none is from an earlier term; to end the current term, also change until`;
}

function flagsFor({ course }: Revival): string {
  return `add --extend ${course} for the same students, or --new-term ${course} for new passwords and empty projects`;
}

function reuseText(project: FoundObject): string {
  const next = 'it is renamed and disabled, and the new student gets an empty one';
  return `${objectName(project)} belongs to an earlier directory account with the same login name; ${next}`;
}

function namesOf(objects: readonly FoundObject[]): string {
  const more = objects.length - MOST_NAMES;
  const names = objects.slice(0, MOST_NAMES).map(objectName);
  return listed(more > 0 ? [...names, plural(more, 'other')] : names);
}

function unread(course: string): HastackError {
  return new HastackError({
    code: 'refused',
    message: `the course ${course} is left as it is, because its students are unknown`,
    hint: 'run the same command again when its directory group can be read',
  });
}
