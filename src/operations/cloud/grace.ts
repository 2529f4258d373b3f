// The grace period: a project, user or instance that leaves the spec is disabled first and deleted `graceDays` later.
// Surplus students of a running course are disabled too, and kept until the course ends. So are those who left its
// directory group: nothing that a directory says or omits deletes a project. Pure.
import type { FoundObject, ObjectChange, GroupCourse, Retained, WantedObject } from '../../model/cloud-objects.ts';
import { inRunningCourse } from './numbering.ts';

const DAY_MS = 86_400_000;

export interface CloudPlan {
  readonly changes: readonly ObjectChange[];
  readonly retained: readonly Retained[];
}

export interface Grace {
  readonly wanted: readonly WantedObject[];
  readonly groupCourses: readonly GroupCourse[];
  readonly graceDays: number;
  readonly now: number;
}

export function withGrace(planned: readonly ObjectChange[], grace: Grace): CloudPlan {
  const isStudent = inRunningCourse(grace.wanted);
  const retained: Retained[] = [];
  const changes = planned.flatMap((change): readonly ObjectChange[] => {
    if (change.action !== 'delete' || !canBeDisabled(change.found)) return [change];
    const { found } = change;
    const since = retiredSince(found);
    const left = found.kind === 'project' && hasLeft(found, grace);
    const until =
      left || (found.kind !== 'instance' && isStudent(found.key)) ? 'its course ends' : endOfGrace(since, grace);
    if (until === undefined) return [change];
    if (since === undefined) return [{ ...change, action: 'disable', until }];
    retained.push({ found, until });
    return [];
  });
  return { changes, retained };
}

/** Whether it is the project of somebody whom the directory no longer shows in a running course. */
function hasLeft({ key, notes }: FoundObject, { wanted, groupCourses }: Grace): boolean {
  if (notes?.superseded === 'term') return false;
  const isInside = (prefix: unknown): boolean => typeof prefix === 'string' && key.startsWith(prefix);
  return (
    groupCourses.some(({ prefix }) => isInside(prefix)) ||
    (notes?.superseded === 'student' && wanted.some(({ once }) => isInside(once?.['prefix'])))
  );
}

/** `2027-08-01T12:00:00Z` */
export function timestamp(ms: number): string {
  return `${new Date(ms).toISOString().slice(0, 19)}Z`;
}

/** An instance that never ran has no data, and a deletion that was interrupted is finished. */
function canBeDisabled({ kind, fields, notes }: FoundObject): boolean {
  return ['project', 'user', 'instance'].includes(kind) && fields['started'] !== false && notes?.deleting === undefined;
}

/** Undefined also when somebody has enabled it again: it may be in use, so its grace period starts over. */
export function retiredSince({ fields, notes }: FoundObject): number | undefined {
  const since = Date.parse(notes?.retired ?? '');
  return Number.isNaN(since) || fields['enabled'] !== false ? undefined : since;
}

/** Undefined: it is over. */
export function endOfGrace(
  since: number | undefined,
  { graceDays, now }: Pick<Grace, 'graceDays' | 'now'>,
): string | undefined {
  const end = (since ?? now) + graceDays * DAY_MS;
  return graceDays > 0 && end > now ? timestamp(end) : undefined;
}
