// What happened to the cluster: what the console saw, and what was done, with who did it and how it ended.
import { z } from 'zod';
import { CAPABILITIES } from '../../model/capability.ts';
import { OPERATOR_ACTS } from '../../model/operator-act.ts';

const time = z.string().describe('ISO 8601');
const span = {
  at: time,
  until: time.nullable().describe('Null: it goes on, or nobody saw it end'),
  unseen: z.boolean().describe('It ended when nobody watched'),
};

const Happening = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('away'),
    host: z.string(),
    reason: z.string(),
    by: z.string().nullable().describe('Who had put it into maintenance'),
    ...span,
  }),
  z.object({ kind: z.literal('ill'), host: z.string(), component: z.string(), title: z.string(), ...span }),
  z.object({ kind: z.literal('lost'), capabilities: z.array(z.enum(CAPABILITIES)), ...span }),
  z.object({ kind: z.literal('address'), name: z.string(), holders: z.array(z.string()), ...span }),
  z.object({
    kind: z.literal('alert'),
    summary: z.string(),
    users: z.string().nullable(),
    remedy: z.string().nullable(),
    severe: z.boolean(),
    ...span,
  }),
  z.object({
    kind: z.literal('act'),
    on: z.string().describe('An instance or a server'),
    act: z.enum(OPERATOR_ACTS),
    by: z.string().describe('The name of the session in which it was done'),
    ...span,
  }),
  z.object({
    kind: z.literal('found'),
    title: z.string(),
    message: z.string(),
    remedy: z.string(),
    severe: z.boolean(),
    hosts: z.array(z.string()),
    count: z.number().describe('Lines in the logs that say so'),
    line: z.string().nullable().describe('One of them'),
    ...span,
  }),
  z.object({
    kind: z.literal('run'),
    id: z.string(),
    command: z.string(),
    typed: z.string().nullable(),
    by: z.string().nullable(),
    result: z.enum(['ok', 'failed', 'interrupted', 'running', 'stopped', 'unknown']),
    changed: z.number(),
    reason: z.string().nullable(),
    twins: z.boolean(),
    ...span,
  }),
]);
export type Happening = z.infer<typeof Happening>;

export const DoctorSaid = z.object({
  at: time,
  hours: z.number().describe('How far back the logs were read'),
  findings: z.number(),
  unread: z.array(z.string()).describe('Hosts that did not answer'),
});
export type DoctorSaid = z.infer<typeof DoctorSaid>;

export const Happened = z.object({
  doctor: DoctorSaid.nullable().describe('When `hastack doctor` was asked last in this console; null: not yet'),
  watchedSince: time
    .nullable()
    .describe('When the console began to look; what happened before is known from runs only'),
  happenings: z.array(Happening).describe('The newest first'),
});
export type Happened = z.infer<typeof Happened>;

export const RunLog = z.object({
  id: z.string(),
  lines: z.array(z.object({ at: time, text: z.string() })),
});
export type RunLog = z.infer<typeof RunLog>;
