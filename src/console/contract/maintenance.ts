// Servers that are updated, rebooted or taken out of use one after the other: what waits, what that would do, how far it is.
import { z } from 'zod';
import { CAPABILITIES } from '../../model/capability.ts';
import { HOST_WORKS } from '../../model/operator-act.ts';

const work = z.enum(HOST_WORKS).describe('update reboots as well. leave: in maintenance until return.');

const wish = {
  work,
  hosts: z
    .string()
    .max(20_000)
    .transform((text) => text.split(',').filter(Boolean))
    .describe('Names, with commas between them; they are taken in turn'),
};
export const MaintenanceWish = z.strictObject(wish);
export const MaintenanceOrder = z.strictObject({
  ...wish,
  stopInstances: z
    .boolean()
    .optional()
    .describe('Those that cannot move are shut down, and start again with their host'),
});

export const MaintenancePlan = z.object({
  work,
  hosts: z.array(
    z.object({
      host: z.string(),
      instances: z.array(z.string()).describe('Those that run on it: they move to others first'),
      refusal: z.enum(['alone', 'no-room']).nullable().describe('Why they cannot'),
      pinned: z.array(z.string()).describe('Instances that can only be shut down, each with the reason'),
      obstacles: z.array(z.string()).describe('Instances that can be neither migrated nor shut down'),
      cpuWarning: z.string().nullable().describe('Hosts whose CPU cannot take its instances, and the remedy'),
      lost: z.array(z.enum(CAPABILITIES)).describe('What nobody can do while it is off'),
    }),
  ),
});
export type MaintenancePlan = z.infer<typeof MaintenancePlan>;

export const Waiting = z.object({
  hosts: z.array(
    z.object({
      host: z.string(),
      updates: z.array(z.string()).describe('Names of packages'),
      kernel: z.string().nullable().describe('One that is installed and does not run yet'),
      unread: z.string().nullable().describe('Why it is not known'),
    }),
  ),
});
export type Waiting = z.infer<typeof Waiting>;

export const MaintenanceTask = z.object({
  work,
  hosts: z.array(z.string()),
  at: z.string().describe('When it began, ISO 8601'),
  by: z.string().describe('The name of the session in which it was begun'),
  steps: z.array(z.object({ host: z.string(), step: z.string(), ok: z.boolean(), detail: z.string().nullable() })),
  now: z.string().nullable().describe('What it is at; null: it has ended'),
  trouble: z.string().nullable().describe('Why it stopped'),
});
export type MaintenanceTask = z.infer<typeof MaintenanceTask>;
