// What would become of the running instances of each compute host if it failed now.
import { z } from 'zod';
import { EVACUATION_OUTCOMES } from '../../model/evacuation.ts';

export const NAMED_INSTANCES = 20;

const OutcomeGroup = z.object({
  outcome: z.enum(EVACUATION_OUTCOMES),
  count: z.number(),
  names: z.array(z.string()).describe(`The first ${NAMED_INSTANCES} instances, as PROJECT/NAME`),
});
export type OutcomeGroup = z.infer<typeof OutcomeGroup>;

export const Evacuation = z.object({
  hosts: z.array(z.object({ name: z.string(), groups: z.array(OutcomeGroup) })).describe('Reachable compute hosts'),
  trouble: z.string().nullable().describe('Why the cloud could not be queried; hosts is then empty'),
});
export type Evacuation = z.infer<typeof Evacuation>;
