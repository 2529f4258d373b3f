// How far something is that runs in the background and asks before it changes anything.
import { z } from 'zod';

export const JobProgress = z.object({
  at: z.string().describe('When it was asked for, ISO 8601'),
  by: z.string().describe('The name of the session in which it was asked for'),
  state: z
    .enum(['looks', 'asks', 'works', 'done', 'left'])
    .describe('looks: it finds out what would be done. asks: it waits for an answer. left: it was not done.'),
  said: z.array(z.string()).describe('The newest lines of its journal, the newest last'),
  trouble: z.string().nullable().describe('Why it was not done'),
});
export type JobProgress = z.infer<typeof JobProgress>;
