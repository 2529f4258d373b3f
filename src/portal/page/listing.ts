// What the page knows of the user's projects, and which of them to read next. Pure.
// Only a desktop names its course, so a project that has shown none is taken for part of the course that its name begins with.
import type { PortalRefusal } from '../../model/portal-refusal.ts';
import { isNamedAfter } from '../../model/portal.ts';
import type { Desktop, PortalProject } from '../../model/portal.ts';

export interface Reading {
  readonly desktops: readonly Desktop[];
  /** When to read it again, on the page's clock. */
  readonly due: number;
  /** Readings in a row that failed or found a desktop changing. */
  readonly repeats: number;
  /** The last attempt failed; `desktops` are from an earlier one. */
  readonly problem?: PortalRefusal | 'offline';
}

export interface Listing {
  readonly user: string;
  /** Sorted by name. */
  readonly projects: readonly PortalProject[];
  /** By project ID. */
  readonly readings: ReadonlyMap<string, Reading>;
  /** The class that is shown. */
  readonly course?: string | undefined;
  /** The class whose desktops are being started. */
  readonly starting?: { readonly course: string } | undefined;
}

interface Sorted extends PortalProject {
  readonly reading: Reading | undefined;
  readonly course: string | undefined;
  /** Not only another student's. */
  readonly isOwn: boolean;
}

export function desktopsIn({ projects, readings }: Listing): readonly Desktop[] {
  return projects.flatMap(({ id }) => readings.get(id)?.desktops ?? []);
}

export function classDesktops(listing: Listing, course: string): readonly Desktop[] {
  return desktopsIn(listing).filter((desktop) => courseOf(desktop) === course);
}

export function coursesIn(listing: Listing): readonly string[] {
  const names = [listing.course, ...desktopsIn(listing).map(courseOf)].filter((name) => name !== undefined);
  return [...new Set(names)].toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }));
}

export function sortedProjects(listing: Listing): readonly Sorted[] {
  const longestFirst = coursesIn(listing).toSorted((a, b) => b.length - a.length);
  return listing.projects.map((project) => {
    const reading = listing.readings.get(project.id);
    const courses = reading?.desktops.map(courseOf) ?? [];
    const course =
      courses.find((name) => name !== undefined) ?? longestFirst.find((name) => project.name.startsWith(`${name}-`));
    const isOwn = isNamedAfter(project.name, listing.user) || courses.includes(undefined);
    return { ...project, reading, course, isOwn };
  });
}

/** Those that are kept fresh. The others are read once, in case their names mislead. */
export function watchedProjects(listing: Listing): readonly Sorted[] {
  const shown = [undefined, listing.course, listing.starting?.course];
  return sortedProjects(listing).filter(({ course, isOwn }) => isOwn || shown.includes(course));
}

/** IDs, the most urgent first. One project of each kind of name comes early, so that every class is soon on offer. */
export function dueProjects(listing: Listing, now: number): readonly string[] {
  const watched = watchedProjects(listing);
  const unsorted = watched.filter(({ course }) => course === undefined).toReversed();
  const scouts = new Set(new Map(unsorted.map(({ id, name }) => [name.split('-')[0], id])).values());
  const rank = ({ id, reading, course, isOwn }: Sorted): number => {
    if (reading !== undefined) return isOwn || reading.desktops.some(isChanging) ? 1 : 4;
    if (isOwn || scouts.has(id)) return 0;
    return course === undefined ? 3 : 2;
  };
  return watched
    .filter(({ reading }) => (reading?.due ?? now) <= now)
    .toSorted((a, b) => rank(a) - rank(b) || (a.reading?.due ?? 0) - (b.reading?.due ?? 0))
    .map(({ id }) => id);
}

export function withReading(listing: Listing, project: string, reading: Reading): Listing {
  const next = { ...listing, readings: new Map(listing.readings).set(project, reading) };
  // Once chosen it stays, so that a later answer does not put another class under the pointer.
  return { ...next, course: next.course ?? coursesIn(next)[0] };
}

/** A class that was not shown, or a list in a hidden tab, has readings of any age. */
export function wasFreshAt(time: number, reading: Reading | undefined): reading is Reading {
  return reading !== undefined && reading.due >= time;
}

export function isChanging({ state }: Desktop): boolean {
  return state === 'starting' || state === 'stopping' || state === 'resetting';
}

/** Undefined for the user's own desktops. */
function courseOf({ student, course }: Desktop): string | undefined {
  return student === undefined ? undefined : course;
}
