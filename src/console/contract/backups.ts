// Scheduled backups: the age of each one, and the restore that was begun here.
import { z } from 'zod';

const text = z.string().nullable();

export const Backups = z.object({
  state: z.enum(['known', 'not-kept', 'silent']).describe('not-kept: the spec has no `backups`. silent: no answer.'),
  why: text.describe('Why there is none'),
  errors: z.array(z.string()).describe('Of the last run as a whole'),
  retentionHeldSince: text.describe('When a restore of the control plane put retention on hold'),
  subjects: z.array(
    z.object({
      kind: z.enum(['control-plane', 'instance', 'volume']),
      id: z.string(),
      name: z.string(),
      project: text,
      backedUp: text,
      consistency: z.enum(['frozen', 'crash', 'stopped']).nullable(),
      note: text,
      backup: text,
      error: text,
      proven: text,
      proofError: text,
      notCovered: text,
      backupIsOld: z.boolean(),
      proofIsOld: z.boolean(),
    }),
  ),
  restore: z
    .object({
      name: z.string(),
      state: z.enum(['running', 'done', 'failed']),
      detail: z.string().describe('Its progress, the name of the copy, or the error'),
    })
    .nullable(),
});
export type Backups = z.infer<typeof Backups>;

export const RestoreWish = z.strictObject({ id: z.uuid().describe('Of an instance or volume in `subjects`') });
