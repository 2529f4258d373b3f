// Finds what a running course would take over from an earlier class: projects and users whose course had ended, and
// projects whose login name now belongs to another account of the directory. Pure.
// A term is identified by its last day, which the marks record. Older marks have none, so there only `retired` tells.
import { grouped } from '../../lib/grouped.ts';
import { isRemoval, keyOf, objectName, ownName, partiesOf } from '../../model/cloud-objects.ts';
import type { CloudObject, FoundObject, ObjectChange, WantedObject } from '../../model/cloud-objects.ts';
import { courseEnd } from '../../spec/cloud/courses.ts';
import { endOfGrace } from './grace.ts';
import type { Grace } from './grace.ts';
import { textIn } from './maker.ts';
import { inRunningCourse } from './numbering.ts';

/** A course that is in the spec again, or for longer, after it had ended. */
export interface Revival extends Pick<WantedObject, 'at'> {
  readonly course: string;
  /** The projects and users of the earlier class. */
  readonly former: readonly FoundObject[];
  readonly inGrace: boolean;
  /** An interrupted run had begun a new term. */
  readonly begun: boolean;
  /** What must wait for the answer: `former`, the course's projects, and its new users. By `objectName`. */
  readonly affected: readonly string[];
}

export interface Classes extends Pick<Grace, 'wanted' | 'graceDays' | 'now'> {
  readonly found: readonly FoundObject[];
  /** Courses whose term the operator ends, even before its last day. */
  readonly newTerm?: readonly string[] | undefined;
}

interface Known extends Classes {
  /** Both by `objectName`. */
  readonly made: ReadonlyMap<string, FoundObject>;
  readonly inSpec: ReadonlyMap<string, WantedObject>;
}

interface Course extends Pick<WantedObject, 'at'> {
  readonly name: string;
  readonly until: string;
  /** Of the keys of its projects: `Default/algo-`. */
  readonly prefix: string;
  readonly students: 'numbered' | 'named' | 'group';
  readonly projects: readonly WantedObject[];
}

type Reference = Pick<CloudObject, 'kind' | 'key'>;

export function revivalsIn(classes: Classes): readonly Revival[] {
  const made = classes.found.filter(({ kind, notes }) => ['project', 'user'].includes(kind) && notes !== undefined);
  const known = {
    ...classes,
    made: new Map(made.map((object) => [objectName(object), object])),
    inSpec: new Map(classes.wanted.map((object) => [objectName(object), object])),
  };
  return coursesIn(classes.wanted).flatMap((course) => revivalOf(course, known));
}

/** The running ones. Once the directory has been read, without those whose students are unknown. */
export function coursesIn(wanted: readonly WantedObject[]): readonly Course[] {
  const ofStudents = wanted.filter(({ kind, once }) => kind === 'project' && once?.['course'] !== undefined);
  return [...grouped(ofStudents, ({ once }) => textIn(once?.['course']))].flatMap(([name, projects]) =>
    projects.slice(0, 1).map(({ at, once = {} }) => ({
      name,
      at,
      projects,
      until: textIn(once['until']),
      prefix: textIn(once['prefix']),
      students: 'numbered' in once ? 'numbered' : 'studentGroup' in once ? 'group' : 'named',
    })),
  );
}

/** Projects that were created for another account of the directory than the one that has the student's name now. */
export function ofFormerStudents({ wanted, found }: Pick<Classes, 'wanted' | 'found'>): readonly FoundObject[] {
  const reused = new Set(wanted.filter(({ once }) => once?.['nameReused'] === true).map(objectName));
  return found.filter((object) => object.made && reused.has(objectName(object)));
}

/** Leaves out every change of these projects and users, and of what is in them or theirs. `names`: by `objectName`. */
export function withoutChangesOf(changes: readonly ObjectChange[], names: readonly string[]): readonly ObjectChange[] {
  const held = new Set(names);
  return changes.filter(
    (change) => !partiesOf(isRemoval(change) ? change.found : change.object).some((each) => held.has(objectName(each))),
  );
}

function revivalOf(course: Course, known: Known): readonly Revival[] {
  const { name, at, projects } = course;
  const users = projects.map(studentOf);
  // A user that is also under `users` has no `until`, and belongs to no term.
  const listed = [...projects, ...users]
    .filter((each) => known.inSpec.get(objectName(each))?.once?.['until'] !== undefined)
    .flatMap((each) => known.made.get(objectName(each)) ?? []);
  const unlisted = unlistedStudents(course, known);
  const all = [...listed, ...unlisted];
  const begun = all.some(({ notes }) => notes?.newTerm === name);
  const ends = begun || known.newTerm?.includes(name) === true;
  const ofEarlierTerm = (object: FoundObject): boolean => {
    const recorded = object.notes?.until;
    if (recorded === (known.inSpec.get(objectName(object))?.once?.['until'] ?? course.until)) return false;
    return (
      (recorded !== undefined && courseEnd(recorded) <= known.now) || (ends && !attendsAnother(object, name, known))
    );
  };
  const inUse = all.some((each) => each.kind === 'project' && !isRetired(each) && !ofEarlierTerm(each));
  const hasGrace = (object: FoundObject): boolean => endOfGrace(endedAt(object), known) !== undefined;
  // A course in use keeps a seat or a group member's project until it ends, and a name only for the grace period.
  const isKept = (object: FoundObject): boolean => inUse && (course.students !== 'named' || hasGrace(object));
  // An extension updates only the marks of current students. A new term would have set these aside.
  const missedExtension = (object: FoundObject): boolean =>
    inUse && !ends && course.students !== 'named' && isRetired(object);
  const isFormer = (object: FoundObject): boolean =>
    object.notes?.newTerm === name ||
    (ofEarlierTerm(object) && !missedExtension(object)) ||
    (isRetired(object) && !isKept(object));
  const revived = listed.filter(isFormer);
  // They go with their class, or a student who enrols late would find them.
  const others = ends || !inUse ? unlisted.filter(isFormer) : [];
  const former = [...others, ...revived];
  if (former.length === 0) return [];
  const inGrace = (revived.length > 0 ? revived : others).every(hasGrace);
  const existing = new Set(known.found.map(objectName));
  const affected = [...projects, ...former, ...users.filter((user) => !existing.has(objectName(user)))].map(objectName);
  return [{ course: name, at, former, inGrace, begun, affected }];
}

/** A numbered student's user has the key of the project, which may have been renumbered. */
function studentOf({ key, once }: WantedObject): Reference {
  return { kind: 'user', key: once?.['numbered'] === true ? key : textIn(once?.['student']) };
}

/** The projects and users of the course's students who are no longer in the spec. */
function unlistedStudents(course: Course, { found, made, inSpec }: Known): readonly FoundObject[] {
  const hasSeat = inRunningCourse(course.projects);
  // The prefix alone would also match the course `algo-advanced`; beside a group course, `check` refuses that name.
  const named = new Set(
    found
      .filter(({ kind }) => kind === 'role')
      .map(partiesOf)
      .filter(([project, user]) => project?.key === `${course.prefix}${keyOf(ownName(user?.key ?? ''))}`)
      .flatMap((parties) => parties.map(objectName)),
  );
  const belongs = (object: FoundObject): boolean =>
    hasSeat(object.key) ||
    named.has(objectName(object)) ||
    object.notes?.newTerm === course.name ||
    (course.students === 'group' && object.kind === 'project' && object.key.startsWith(course.prefix));
  return [...made.values()].filter(
    (object) => !inSpec.has(objectName(object)) && object.notes?.superseded !== 'term' && belongs(object),
  );
}

function attendsAnother({ kind, key }: FoundObject, course: string, { wanted, newTerm = [] }: Known): boolean {
  const goesOn = ({ once }: WantedObject): boolean => ![course, ...newTerm].includes(textIn(once?.['course']));
  return kind === 'user' && wanted.some((each) => each.once?.['student'] === key && goesOn(each));
}

function isRetired({ notes }: FoundObject): boolean {
  return notes?.retired !== undefined;
}

/** If no `apply` ran between the terms, nothing was disabled, and the last day counts. */
function endedAt({ notes }: FoundObject): number {
  return notes?.retired === undefined ? courseEnd(notes?.until ?? '') : Date.parse(notes.retired);
}
