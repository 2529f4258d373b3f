// How the desktop portal is used, from Prometheus.
import { z } from 'zod';

export const DesktopUse = z.object({
  state: z
    .enum(['known', 'no-portal', 'not-kept', 'silent'])
    .describe('not-kept: the cluster has no Prometheus. silent: it does not answer.'),
  why: z.string().nullable().describe('Why it does not'),
  browsers: z.number().nullable().describe('Screens open in browsers; null: no portal was measured'),
  viewers: z.number().nullable().describe('Screens open in SPICE viewers'),
  connectSeconds: z.number().nullable().describe('Median time to connect in the last hour; null: nobody connected'),
  failures: z.number().nullable().describe("Connections that failed on the cloud's side in the last hour"),
  busiest: z
    .array(
      z.object({
        id: z.string(),
        name: z.string(),
        project: z.string(),
        processors: z.number().describe('Busy processors, averaged over five minutes'),
        memoryMiB: z.number().nullable(),
      }),
    )
    .describe('The instances that use most processor time, the busiest first'),
});
export type DesktopUse = z.infer<typeof DesktopUse>;
