// What the console knows of the cluster at one moment, and what it means for users: the document behind the first screen.
// The server checks what it sends by these schemas, the API is described from them, and the pages take their types.
import { z } from 'zod';
import { CAPABILITIES } from '../../model/capability.ts';

const time = z.string().describe('ISO 8601');

export const Effect = z.object({
  capability: z.enum(CAPABILITIES),
  effect: z
    .enum(['waits', 'lost'])
    .describe('waits: for so long some requests, or all, wait or fail. lost: until somebody repairs it.'),
  seconds: z.number().describe('How long it is expected to last'),
  share: z.number().describe('Of the users that are hit, 0 to 1; below 1 only those of the failed hosts'),
  why: z.string(),
});
export type Effect = z.infer<typeof Effect>;

/** Nobody can do it any more, until somebody repairs it. */
export function isWhole({ effect, share }: Effect): boolean {
  return effect === 'lost' && share === 1;
}

const Problem = z.object({ component: z.string(), title: z.string(), check: z.string(), detail: z.string() });

const HostNow = z.object({
  name: z.string(),
  roles: z.array(z.string()),
  rack: z.string().nullable(),
  state: z
    .enum(['well', 'ill', 'away', 'asking'])
    .describe('ill: it answers, and some of its checks are red. asking: it has not said all yet.'),
  since: time.nullable().describe('When it went away'),
  reason: z.string().nullable().describe('Why it counts as away'),
  outOfUse: z
    .object({
      since: time,
      by: z.string(),
      lost: z.array(z.enum(CAPABILITIES)).describe('What users have to do without because it is away'),
      needs: z.array(z.string()).describe('Servers that must not fail until it is back'),
    })
    .nullable()
    .describe('It was drained by `hastack maintenance`; it may still answer'),
  holds: z.array(z.string()).describe('Names of the VIPs that are on it'),
  problems: z.array(Problem),
  ifLost: z.array(Effect).describe('What its loss would cost now, on top of what has failed already'),
});
export type HostNow = z.infer<typeof HostNow>;

export const Alert = z.object({
  id: z.string(),
  severe: z.boolean().describe('Users notice, or the next failure takes something down'),
  since: time,
  summary: z.string(),
  users: z.string().nullable().describe('What users notice'),
  remedy: z.string().nullable().describe('What to do'),
});
export type Alert = z.infer<typeof Alert>;

const Alerts = z.object({
  state: z.enum(['known', 'asking', 'silent']).describe('silent: monitoring answers nowhere, so nobody here knows'),
  since: time.nullable().describe('Since when none answers'),
  why: z.string().nullable().describe('Why none does'),
  firing: z.array(Alert).describe('Neither silenced nor explained by another one; the severe ones first'),
});
export type Alerts = z.infer<typeof Alerts>;

const VERDICTS = ['safe', 'exposed', 'part-lost', 'lost', 'no-address', 'asking', 'silent'] as const;
export type Verdict = (typeof VERDICTS)[number];

export const Now = z.object({
  at: time.describe('When this was so'),
  cluster: z.string(),
  twins: z.boolean().describe('The hosts are twins on one machine'),
  verdict: z
    .enum(VERDICTS)
    .describe(
      'safe: any one host may fail. exposed: all works, and the loss of one more host would stop something for everybody. part-lost, lost: something does not work now, for some or for all. no-address: a VIP is on no host, or on two. silent: no host answers.',
    ),
  lost: z.array(Effect).describe('What does not work now'),
  hosts: z.array(HostNow),
  vips: z.array(z.object({ name: z.string(), address: z.string(), holders: z.array(z.string()) })),
  groups: z
    .array(
      z.object({
        component: z.string(),
        title: z.string(),
        members: z.number(),
        serving: z.number(),
        mayLose: z.number(),
      }),
    )
    .describe('How many members of each component serve, and how many more it may lose'),
  lifetimes: z
    .array(z.object({ name: z.string(), ends: time.nullable(), soon: z.boolean(), remedy: z.string() }))
    .describe('Until when certificates and keys last'),
  alerts: Alerts.nullable().describe('Null: the cluster has no monitoring'),
  stateOn: z.string().nullable().describe('The host that has the state of the cluster, when this machine has none'),
  trouble: z
    .object({ message: z.string(), hint: z.string(), since: time })
    .nullable()
    .describe('Why the console itself cannot look; all else is from before'),
});
export type Now = z.infer<typeof Now>;
