// A course, written out: a user and a project for each student, until its last day. Pure.
import { ANY_STUDENT } from '../../model/cloud-objects.ts';
import type { CloudSpec } from '../schema/cloud.ts';
import type { Roster } from '../schema/students.ts';

type Course = NonNullable<CloudSpec['courses']>[string];
export type ProjectSpec = NonNullable<CloudSpec['projects']>[string];

export interface Student {
  /** Where it stands in the spec. */
  readonly path: readonly (string | number)[];
  readonly domain: string | undefined;
  readonly user: string;
  readonly project: string;
  readonly numbered: boolean;
  readonly course: string;
  readonly until: string;
  /** It stands for every member of this directory group. */
  readonly group?: string;
  readonly content: ProjectSpec;
}

/** UTC-12 is the last time zone in which a day ends. */
const LAST_ZONE_MS = 12 * 3_600_000;

/** The earliest date that is still current somewhere, so that no course ends during its last day. */
export function courseDay(now: number): string {
  return new Date(now - LAST_ZONE_MS).toISOString().slice(0, 10);
}

/** When the last day is over everywhere; NaN if it is no date. */
export function courseEnd(until: string): number {
  return Date.parse(`${until}T24:00:00Z`) + LAST_ZONE_MS;
}

export function isDate(text: string): boolean {
  const day = new Date(`${text}T00:00:00Z`);
  return !Number.isNaN(day.getTime()) && day.toISOString().slice(0, 10) === text;
}

export function isRoster(students: Course['students']): students is Roster {
  return typeof students === 'object' && 'file' in students;
}

export function hasUnreadRoster({ courses = {} }: CloudSpec): boolean {
  return Object.values(courses).some(({ students }) => isRoster(students));
}

/** `today` as 2027-07-31. Nothing of a course is wanted after its last day. */
export function studentsOf(spec: CloudSpec, today: string): readonly Student[] {
  return Object.entries(spec.courses ?? {})
    .filter(([, { until }]) => today <= until)
    .flatMap(([name, course]) =>
      namesOf(name, course).map((each) => ({
        ...each,
        numbered: typeof course.students === 'number',
        course: name,
        until: course.until,
        ...contentOf(name, course, each.user),
      })),
    );
}

function namesOf(course: string, { students }: Course): readonly Pick<Student, 'user' | 'project' | 'group'>[] {
  if (isRoster(students)) return [];
  if (typeof students === 'object' && 'group' in students)
    return [{ user: ANY_STUDENT, project: `${course}-${ANY_STUDENT}`, group: students.group }];
  if (typeof students !== 'number') return students.map((user) => ({ user, project: `${course}-${user}` }));
  const digits = String(students).length;
  return Array.from({ length: students }, (_, index) => {
    const name = `${course}-${String(index + 1).padStart(digits, '0')}`;
    return { user: name, project: name };
  });
}

function contentOf(name: string, course: Course, user: string): Pick<Student, 'path' | 'domain' | 'content'> {
  const { students: _students, until: _until, role = 'member', domain, users, ...content } = course;
  return { path: ['courses', name], domain, content: { ...content, users: { ...users, [user]: role } } };
}
