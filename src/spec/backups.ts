// `backups` of a spec, with its defaults.
import { BACKUP_FILES } from '../model/scheduled-backups.ts';
import type { ScheduledBackups } from '../model/scheduled-backups.ts';
import type { Defaults } from './defaults.ts';
import type { ClusterSpec } from './schema.ts';

/** `beside` makes a path of the spec one of this machine. */
export function resolveBackups(
  { backups: asked }: ClusterSpec,
  beside: (path: string) => string,
  defaults: Defaults,
): ScheduledBackups | undefined {
  if (asked === undefined) return undefined;
  const take = <T>(key: string, given: T | undefined, value: T): T =>
    defaults.take(['backups', key], given, { value, why: WHY[key] ?? '' });
  const {
    hours = 48,
    last = 1,
    daily = 0,
    weekly = 0,
    monthly = 0,
  } = take('keep', asked.keep, { daily: 7, weekly: 4, monthly: 6 });
  const files = BACKUP_FILES.flatMap((key) => (asked[key] === undefined ? [] : [[key, beside(asked[key])] as const]));
  return {
    repository: asked.repository,
    files: Object.fromEntries(files),
    times: take('times', asked.times, ['02:00']),
    keep: { hours, last: Math.max(1, last), daily, weekly, monthly },
    projects: take('projects', asked.projects, ['*']),
    images: asked.images ?? true,
    proofs: take<number | 'auto'>('proofs', asked.proofs, 'auto'),
    appendOnly: asked.appendOnly ?? false,
    checkDays: take('checkDays', asked.checkDays, 30),
    parallel: take('parallel', asked.parallel, 4),
    bandwidth: asked.bandwidth,
  };
}

const WHY: Readonly<Record<string, string>> = {
  keep: 'half a year, more densely for the recent past',
  times: 'once a night, in UTC',
  projects: 'all projects',
  checkDays: 'all data is read once a month',
  proofs: 'every instance in four weeks, and at least three in each run',
  parallel: 'each one is a restic process on one control host',
};
