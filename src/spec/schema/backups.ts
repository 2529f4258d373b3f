// `backups` of a spec.
import { z } from 'zod';
import * as value from './values.ts';

const number = (example: number) =>
  z
    .int()
    .min(0)
    .max(1000)
    .meta({ title: 'a whole number from 0', examples: [example] });

const kept = (description: string, example: number) => number(example).optional().describe(description);

const file = (description: string, example: string) =>
  value.path.describe(description).meta({ title: 'a path, relative to this file', examples: [example] });

export const repository = z
  .string()
  .regex(/^(?:\/|sftp:|s3:|rest:https?:\/\/)[^\0\n]+$/)
  .describe('A restic repository outside the cluster. A path must be mounted on every control host.')
  .meta({
    title: 'rest:https://HOST/NAME, s3:https://HOST/BUCKET, sftp:USER@HOST:/PATH or an absolute path',
    examples: ['rest:https://backup.example.org:8000/campus'],
  });

export function holdsLogin(address: string): boolean {
  const [, server = ''] = /^(?:rest|s3):(?:\w*:\/+|\w*\/\/)?(.*)/.exec(address) ?? [];
  // A password may hold a slash. After HOST:PORT/, an @ belongs to the path.
  return /^(?:[^/]*|[^/:[]*:(?!\d+\/).*)@/.test(server);
}

export const backups = z
  .strictObject({
    repository,
    key: file("File with the repository's password. Nothing can be restored without it.", 'backups.key'),
    credentials: file(
      'File of NAME=VALUE lines: RESTIC_REST_USERNAME and RESTIC_REST_PASSWORD, or AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.',
      'backups.env',
    ).optional(),
    ca: file("PEM file with the CA of the server's certificate, unless that is a public one.", 'ca.pem').optional(),
    identity: file('For SFTP: the private SSH key, without a passphrase.', 'backups_ed25519').optional(),
    knownHosts: file("For SFTP: the server's host keys, as from ssh-keyscan.", 'backups.known_hosts').optional(),
    appendOnly: z
      .boolean()
      .optional()
      .describe('The REST server refuses deletions. The hosts then leave retention to `hastack backups expire`.')
      .meta({ title: 'true or false', examples: [true] }),
    times: z
      .array(
        z
          .string()
          .regex(/^(?:[01]\d|2[0-3]):[0-5]\d$/)
          .meta({ title: 'a time of day as HH:MM', examples: ['02:00'] }),
      )
      .min(1)
      .optional()
      .describe('When a run starts each day, in UTC; 02:00 unless given.')
      .meta({ title: 'a list of times of day', examples: ["['02:00', '14:00']"] }),
    keep: z
      .strictObject({
        hours: kept('Hours for which every backup is kept; 48 unless given, also beside other keys.', 48),
        last: kept('The newest backups. One is always kept.', 3),
        daily: kept('Days of which the last backup is kept.', 7),
        weekly: kept('Weeks of which the last backup is kept.', 4),
        monthly: kept('Months of which the last backup is kept.', 6),
      })
      .optional()
      .describe(
        'Retention, for each instance and volume; all backups of 48 hours, 7 daily, 4 weekly and 6 monthly ones unless given.',
      )
      .meta({ title: 'numbers of backups', examples: ['{ daily: 14, weekly: 8 }'] }),
    projects: z
      .array(value.label)
      .optional()
      .describe(
        'Names, ids or patterns with *; all projects unless given. With [] only the control plane is backed up.',
      )
      .meta({ title: 'a list of projects', examples: ["[finance, 'web-*']"] }),
    images: z
      .boolean()
      .optional()
      .describe('Whether the Glance images of these projects are backed up; true unless given.')
      .meta({ title: 'true or false', examples: [false] }),
    // restic divides the packs into at most 256 parts.
    checkDays: z
      .int()
      .min(0)
      .max(256)
      .optional()
      .describe('Days in which the daily `restic check` reads all data once; 30 unless given. 0 turns it off.')
      .meta({ title: 'a whole number from 0 to 256', examples: [90] }),
    proofs: z
      .union([number(1), z.literal('auto')])
      .optional()
      .describe(
        'Instances that are restored and booted after each run, in turn; auto unless given: each one in four weeks, and at least 3.',
      )
      .meta({ title: 'a whole number from 0, or auto', examples: [1] }),
    parallel: z
      .int()
      .min(1)
      .max(64)
      .optional()
      .describe('Compute hosts that are backed up at a time, one instance on each; 4 unless given.')
      .meta({ title: 'a whole number from 1 to 64', examples: [8] }),
    bandwidth: value.speed
      .refine((mbits) => mbits >= 1, 'is less than 1M; leave it out for no limit')
      .optional()
      .describe('Limit for the traffic of backups, proofs and checks with the repository; none unless given.'),
  })
  .describe('Scheduled backups of instances, volumes, images and the control plane, which the hosts run.')
  .meta({
    title: 'the settings of backups',
    examples: ['{ repository: "rest:https://backup.example.org:8000/campus", key: backups.key }'],
  });
