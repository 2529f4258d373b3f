// Numbered students keep their names when a course is resized. The spec pads numbers to the width of `students`
// (algo-9, but algo-09 of ten); a course that already exists keeps the width that it has in the cloud. Pure.
import { grouped } from '../../lib/grouped.ts';
import { MOST_STUDENTS, mergedObjects, partiesOf } from '../../model/cloud-objects.ts';
import type { WantedObject } from '../../model/cloud-objects.ts';

interface Seat {
  readonly key: string;
  /** `Default/algo` */
  readonly course: string;
  readonly digits: string;
}

/** `existing`: keys of the projects and users that hastack created. */
export function withExistingNumbers(
  wanted: readonly WantedObject[],
  existing: { readonly projects: readonly string[]; readonly users: readonly string[] },
): readonly WantedObject[] {
  const separate = new Set(wanted.filter((each) => each.kind === 'project' && !isNumbered(each)).map(({ key }) => key));
  // One with a user of the same name is a student's, to which `projects` only adds something.
  for (const key of existing.users) separate.delete(key);
  const courses = grouped(
    existing.projects.filter((key) => !separate.has(key)).flatMap(seatIn),
    ({ course }) => course,
  );
  const names = new Map(
    seatsOf(wanted)
      .map((seat) => [seat.key, existingKey(seat, courses.get(seat.course) ?? [])] as const)
      .filter(([from, to]) => from !== to && !separate.has(to)),
  );
  if (names.size === 0) return wanted;
  return mergedObjects(wanted.map((object) => ({ ...object, key: renamedKey(object, names) })));
}

/** Tells whether the key of a project or user has a student's number in a course that is still running. */
export function inRunningCourse(wanted: readonly WantedObject[]): (key: string) => boolean {
  const running = new Set(seatsOf(wanted).map(({ course }) => course));
  return (key) => seatIn(key).some(({ course }) => running.has(course));
}

function isNumbered({ once }: WantedObject): boolean {
  return once?.['numbered'] === true;
}

function seatsOf(wanted: readonly WantedObject[]): readonly Seat[] {
  return wanted.filter(isNumbered).flatMap(({ key }) => seatIn(key));
}

function seatIn(key: string): readonly Seat[] {
  const [, course, digits = ''] = /^(.+)-(\d{1,4})$/.exec(key) ?? [];
  return course === undefined || Number(digits) > MOST_STUDENTS ? [] : [{ key, course, digits }];
}

function existingKey(seat: Seat, existing: readonly Seat[]): string {
  if (existing.length === 0 || existing.some(({ key }) => key === seat.key)) return seat.key;
  const number = Number(seat.digits);
  const width = Math.min(...existing.map(({ digits }) => digits.length));
  return (
    existing.find(({ digits }) => Number(digits) === number)?.key ??
    `${seat.course}-${String(number).padStart(width, '0')}`
  );
}

/** A numbered student's user and project have the same key. */
function renamedKey(object: WantedObject, names: ReadonlyMap<string, string>): string {
  const segments = object.key.split('/');
  for (const { kind, key, index } of partiesOf(object))
    if (kind !== 'group') segments.splice(index, 2, ...(names.get(key) ?? key).split('/'));
  return segments.join('/');
}
