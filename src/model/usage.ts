// A usage report: allocated hours by project, course and day, from the sums of the ledger (components/usage). Pure.

export const USAGE_FIGURES = ['vcpuHours', 'memoryGiBHours', 'diskGiBHours', 'volumeGiBHours'] as const;
export type UsageFigure = (typeof USAGE_FIGURES)[number];
export type Hours = Readonly<Record<UsageFigure, number>>;

/** Seconds since the epoch; `to` is not part of it. */
export interface UsageSpan {
  readonly from: number;
  readonly to: number;
}

/** vCPU-, MiB-, GiB- and GiB-seconds. */
type Sums = readonly number[];

/** What usage.py prints. Times are seconds since the epoch. */
export interface Ledger {
  readonly firstLook: number;
  readonly lastLook: number;
  readonly gaps: readonly (readonly [number, number])[];
  /** Without a name: it was deleted before it was seen. */
  readonly projects: readonly {
    readonly id: string;
    readonly name?: string;
    readonly domain?: string;
    /** `cloud:` created it. */
    readonly managed?: boolean;
    readonly sums: Sums;
  }[];
  readonly days: readonly (readonly [number, Sums])[];
}

/** Of the spec. A course's projects are called COURSE-STUDENT, which a declared project may be too. */
export interface CourseNames {
  readonly courses: readonly string[];
  readonly projects: readonly string[];
}

export interface UsageGap {
  readonly from: string;
  readonly to: string;
  readonly reason: 'before-recording' | 'not-recorded';
}

/** Times are ISO 8601. */
export interface UsageReport {
  readonly from: string;
  readonly to: string;
  /** Nothing after it is counted yet. */
  readonly recordedUntil: string;
  readonly total: Hours;
  readonly projects: readonly (Hours & {
    readonly id: string;
    readonly name: string | null;
    readonly domain: string | null;
    readonly course: string | null;
  })[];
  readonly courses: readonly (Hours & { readonly name: string; readonly projects: number })[];
  /** UTC days with any usage. */
  readonly days: readonly (Hours & { readonly day: string })[];
  readonly gaps: readonly UsageGap[];
}

export function usageReport(ledger: Ledger, span: UsageSpan, names?: CourseNames): UsageReport {
  const projects = ledger.projects
    .map((project) => ({ ...project, course: courseOf(project, names) }))
    .toSorted((a, b) => (a.name ?? a.id).localeCompare(b.name ?? b.id, 'en'));
  const courses = [...new Set(projects.flatMap(({ course }) => course ?? []))].map((name) => {
    const own = projects.filter(({ course }) => course === name);
    return { name, projects: own.length, ...hoursOf(own.map(({ sums }) => sums)) };
  });
  return {
    from: iso(span.from),
    to: iso(span.to),
    recordedUntil: iso(ledger.lastLook),
    total: hoursOf(projects.map(({ sums }) => sums)),
    projects: projects.map(({ id, name = null, domain = null, course, sums }) => ({
      id,
      name,
      domain,
      course,
      ...hoursOf([sums]),
    })),
    courses,
    days: ledger.days.map(([day, sums]) => ({ day: iso(day).slice(0, 10), ...hoursOf([sums]) })),
    gaps: [
      ...gapIn(span, [span.from, ledger.firstLook], 'before-recording'),
      ...ledger.gaps.flatMap((gap) => gapIn(span, gap, 'not-recorded')),
    ],
  };
}

function courseOf({ name = '', managed }: Ledger['projects'][number], names?: CourseNames): string | null {
  if (managed !== true || names === undefined || names.projects.includes(name)) return null;
  const fitting = names.courses.filter((course) => name.startsWith(`${course}-`));
  return fitting.toSorted((a, b) => b.length - a.length)[0] ?? null;
}

function hoursOf(all: readonly Sums[]): Hours {
  const hours = (index: number, unit = 1): number =>
    Number((all.reduce((sum, sums) => sum + (sums[index] ?? 0), 0) / 3600 / unit).toFixed(4));
  return { vcpuHours: hours(0), memoryGiBHours: hours(1, 1024), diskGiBHours: hours(2), volumeGiBHours: hours(3) };
}

function gapIn(span: UsageSpan, gap: readonly [number, number], reason: UsageGap['reason']): readonly UsageGap[] {
  const [from, to] = [Math.max(gap[0], span.from), Math.min(gap[1], span.to)];
  return from < to ? [{ from: iso(from), to: iso(to), reason }] : [];
}

function iso(seconds: number): string {
  return `${new Date(seconds * 1000).toISOString().slice(0, 19)}Z`;
}
