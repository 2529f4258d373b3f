// A repair or a drill from the console: what it would do, whether somebody agrees, and how far it is.
import { z } from 'zod';
import { JobProgress } from './job.ts';

export const Task = JobProgress.extend({
  id: z.number().describe('An answer names it'),
  drill: z.string().nullable().describe('Its name; null: it is a repair'),
  plan: z
    .object({
      found: z.array(z.string()).describe('What is wrong'),
      steps: z.array(z.string()).describe('What would be done: `ctl1: start memcached`'),
      warnings: z.array(z.string()).describe('What is lost with it'),
    })
    .nullable()
    .describe('null when it is done: there was nothing to do'),
});
export type Task = z.infer<typeof Task>;

export const LastTask = z.object({ task: Task.nullable() });
export type LastTask = z.infer<typeof LastTask>;

export const TaskAnswer = z.strictObject({ id: z.number(), agreed: z.boolean() });

export const DrillName = z.strictObject({ name: z.string().max(100) });

export const DrillOffer = z.object({ drills: z.array(z.object({ name: z.string(), title: z.string() })) });
export type DrillOffer = z.infer<typeof DrillOffer>;
