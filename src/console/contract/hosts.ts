// How each server is used now: load, memory, disks, what failed on it, its BMC, and its part in running instances.
import { z } from 'zod';
import { MaintenanceTask } from './maintenance.ts';
import { Replacement } from './replacement.ts';

const ComputeHost = z.object({
  enabled: z.boolean().describe('New instances may be put on it'),
  reason: z.string().nullable().describe('Why not'),
  instances: z.number(),
  memoryMiB: z.number(),
  memoryUsedMiB: z.number(),
});

const Drain = z.object({
  left: z.number().describe('Instances that still have to move'),
  failed: z.array(z.object({ instance: z.string(), reason: z.string() })),
  ended: z.boolean(),
});

const HostUse = z.object({
  name: z.string(),
  upSeconds: z.number(),
  load: z.number().describe('Of the last minute'),
  processors: z.number(),
  memoryMiB: z.number(),
  memoryUsedMiB: z.number(),
  disks: z.array(z.object({ path: z.string(), used: z.number().describe('0 to 1') })),
  failedUnits: z.array(z.string()),
  kernel: z.string(),
  isOut: z.boolean().describe('The others do without it, until it is given back'),
});
export type HostUse = z.infer<typeof HostUse>;

const HostLook = z.object({
  name: z.string(),
  use: HostUse.nullable().describe('Null: it does not answer, or has not yet'),
  board: z.enum(['none', 'on', 'off', 'silent', 'unknown']).describe('Power state according to its BMC'),
  compute: ComputeHost.nullable(),
  drain: Drain.nullable(),
  isOut: z.boolean().describe('It is in maintenance, and may be switched off'),
});
export type HostLook = z.infer<typeof HostLook>;

export const Hosts = z.object({
  hosts: z.array(HostLook),
  trouble: z.string().nullable().describe('Why nothing is known of instances'),
  task: MaintenanceTask.nullable().describe('The last maintenance that was begun in this console'),
  replacement: Replacement.nullable().describe('The last replacement of a server that was asked for in this console'),
});
export type Hosts = z.infer<typeof Hosts>;

export const HostName = z.strictObject({ host: z.string().max(100) });

export const DrainPlan = z.object({
  host: z.string(),
  move: z.array(z.string()).describe('Instances that move while they run'),
  stay: z.array(z.string()).describe('Instances that do not run: they stay'),
  needMiB: z.number(),
  roomMiB: z.number().describe('Free memory of the other servers'),
  refusal: z
    .enum(['alone', 'no-room'])
    .nullable()
    .describe(
      'alone: no other server takes instances. no-room: those with a compatible CPU have too little free memory.',
    ),
  cpuWarning: z.string().nullable().describe('Hosts whose CPU cannot take its instances, and the remedy'),
});
export type DrainPlan = z.infer<typeof DrainPlan>;

export const HostPast = z.object({
  state: z
    .enum(['known', 'not-kept', 'silent'])
    .describe('not-kept: the cluster has no Prometheus. silent: it does not answer.'),
  why: z.string().nullable().describe('Why it does not'),
  series: z.array(
    z.object({
      what: z.enum(['processors', 'memory', 'disk']).describe('disk: the fullest'),
      points: z
        .array(z.tuple([z.number(), z.number()]))
        .describe('Seconds since 1970, and the share in use, 0 to 1: an average over two hours'),
    }),
  ),
});
export type HostPast = z.infer<typeof HostPast>;
