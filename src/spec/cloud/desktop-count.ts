// How many desktops `cloud:` and its files have, for sizing. Courses that have ended count until they leave the spec:
// a date must not restart the database.
import type { CloudFile } from './objects.ts';
import type { ProjectSpec } from './courses.ts';

/** Only the directory knows the size of a group, and limits are set before it is asked. */
const STUDENTS_OF_A_GROUP = 100;

export function desktopCount(files: readonly Pick<CloudFile, 'spec'>[]): number {
  return files
    .flatMap(({ spec: { projects = {}, courses = {} } }) => [
      ...Object.values(projects).map(desktopsIn),
      ...Object.values(courses).map(({ students, ...course }) => {
        if (typeof students === 'number') return students * desktopsIn(course);
        return (Array.isArray(students) ? students.length : STUDENTS_OF_A_GROUP) * desktopsIn(course);
      }),
    ])
    .reduce((sum, each) => sum + each, 0);
}

function desktopsIn({ instances = {} }: Pick<ProjectSpec, 'instances'>): number {
  return Object.values(instances).filter(({ desktop = false }) => desktop !== false).length;
}
