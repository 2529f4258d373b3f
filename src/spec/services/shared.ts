// Options that several services have, and their values in profiles.
import { z } from 'zod';
import * as value from '../schema/values.ts';
import type { Setting } from './service.ts';

export const mode = z
  .enum(['active-active', 'active-standby', 'single'])
  .optional()
  .describe('Redundancy mode of the service.');

/** One number for all parts of a service, so that the sum of their database connections is known beforehand. */
export const workers = value.count
  .optional()
  .describe('Worker processes per daemon and host; 4 unless given. More use more cores and more memory.');

/** Nova computes usage reports from deleted rows: a report on the past year stays complete. */
export const PURGE_AFTER_DAYS = 400;
/** cinder-manage and glance-manage refuse an age that reaches back before 1970. */
const LONGEST_RETENTION = 20_000;

export const purgeAfterDays = z
  .int()
  .min(1)
  .max(LONGEST_RETENTION)
  .optional()
  .describe(`Days for which the database keeps the records of deleted objects; ${PURGE_AFTER_DAYS} unless given.`)
  .meta({ title: `a number of days from 1 to ${LONGEST_RETENTION}`, examples: ['90'] });

export const FEW_PROCESSORS = 'several twins share the processors of one machine';
export const LITTLE_MEMORY = 'several twins share the memory of one machine';
export const NO_DISKS = 'a container has no disks of its own: its OSD is on a file';

const UWSGI = 'https://uwsgi-docs.readthedocs.io/en/latest/ThingsToKnow.html';

/** Of `workers`. */
export const WORKERS: readonly Setting[] = [
  { for: 'small', set: { workers: 2 }, why: 'few users; every process keeps 100 to 200 MiB', source: UWSGI },
  {
    for: 'large',
    set: { workers: 8 },
    why: 'many requests at a time; the pools of connections are shared out among all processes',
    source: UWSGI,
  },
  { for: 'twin', set: { workers: 1 }, why: LITTLE_MEMORY },
];
