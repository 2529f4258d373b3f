// A new machine in the place of a lost server: what that would do, whether somebody agrees, and how far it is.
import { z } from 'zod';
import { JobProgress } from './job.ts';

export const ReplaceAnswer = z.strictObject({
  host: z.string().max(100),
  agreed: z.boolean(),
  oldIsOff: z.boolean().optional().describe('The old machine is off and will not come back: somebody has made sure'),
});

export const Replacement = JobProgress.extend({
  host: z.string(),
  plan: z
    .object({
      steps: z.array(z.string()).describe('What the others do before: `ctl1: forget ctl3 in RabbitMQ`'),
      warnings: z.array(z.string()).describe('What is lost with it'),
      doubt: z.string().nullable().describe('Why nobody here can tell that the old machine is off'),
      deploys: z.array(z.string()).describe('Titles of the components that the new machine gets'),
      changes: z.number(),
    })
    .nullable(),
});
export type Replacement = z.infer<typeof Replacement>;
