// Instances of all projects, and what can be done with one.
import { z } from 'zod';
import { INSTANCE_ACTS } from '../../model/operator-act.ts';
import { PINS } from '../../model/pinned.ts';

const Instance = z.object({
  id: z.string(),
  name: z.string(),
  project: z.string(),
  host: z.string().nullable(),
  status: z.string().describe('As Nova says it: ACTIVE, SHUTOFF, ERROR'),
  task: z.string().nullable().describe('What is being done with it'),
  flavor: z.string(),
  processors: z.number(),
  memoryMiB: z.number(),
  addresses: z.array(z.string()),
  created: z.string(),
  pin: z.enum(PINS).optional().describe('Why it cannot be live-migrated'),
});
export type Instance = z.infer<typeof Instance>;

export const Instances = z.object({
  at: z.string().nullable().describe('When this was so, ISO 8601; null: nothing is known yet'),
  instances: z.array(Instance),
  trouble: z.string().nullable().describe('Why nothing newer is known'),
});
export type Instances = z.infer<typeof Instances>;

export const ActOnInstance = z.strictObject({ id: z.string().max(100), act: z.enum(INSTANCE_ACTS) });

export const InstanceId = z.strictObject({ id: z.string().max(100) });

export const Screen = z.object({ url: z.url({ protocol: /^https?$/ }).describe('Lets anybody in, for some minutes') });
export type Screen = z.infer<typeof Screen>;
