// Allocated hours of the last days, from the usage ledger.
import { z } from 'zod';

export const USAGE_DAYS = 30;

const hours = {
  vcpuHours: z.number(),
  memoryGiBHours: z.number(),
  diskGiBHours: z.number(),
  volumeGiBHours: z.number(),
};

export const Usage = z.object({
  state: z
    .enum(['known', 'not-kept', 'silent'])
    .describe('not-kept: no Ceilometer. silent: the ledger cannot be read.'),
  why: z.string().nullable().describe('Why it cannot'),
  days: z.array(z.object({ day: z.string(), ...hours })).describe('Every UTC day, the last one so far'),
  largest: z
    .array(z.object({ id: z.string(), name: z.string(), isCourse: z.boolean(), ...hours }))
    .describe('The courses and other projects with the most vCPU hours'),
  gaps: z.array(z.object({ from: z.string(), to: z.string(), reason: z.enum(['before-recording', 'not-recorded']) })),
});
export type Usage = z.infer<typeof Usage>;
