// Pacemaker's resources, HAProxy's backends and Ceph's capacity, as the hosts report them now.
import { z } from 'zod';

const names = z.array(z.string());

const Pacemaker = z.object({
  controller: z.string().nullable().describe('The DC'),
  quorate: z.boolean(),
  maintenance: z.boolean(),
  resources: z.array(
    z.object({
      id: z.string(),
      agent: z.string(),
      state: z.enum(['started', 'failed', 'stopped', 'disabled']).describe('failed: on at least one host'),
      hosts: names.describe('Where it runs'),
      failures: z.array(z.object({ host: z.string(), reason: z.string() })),
    }),
  ),
});
export type Pacemaker = z.infer<typeof Pacemaker>;

const Server = z.object({
  name: z.string(),
  state: z.enum(['down', 'drained', 'up', 'unchecked']).describe('The worst that a balancer says'),
  onlyFrom: names.describe('The balancers that say so, if the others disagree'),
  backup: z.boolean(),
  sessions: z.number().describe('Of all balancers'),
});
export type Server = z.infer<typeof Server>;

const Haproxy = z.object({
  balancers: names.describe('Those that answer'),
  silent: names,
  backends: z.array(z.object({ name: z.string(), servers: z.array(Server) })),
});
export type Haproxy = z.infer<typeof Haproxy>;

const Ceph = z.object({
  totalBytes: z.number().describe('Raw: of all OSDs'),
  usedBytes: z.number().describe('Raw: with replicas'),
  pools: z.array(
    z.object({
      name: z.string(),
      storedBytes: z.number().describe('Without replicas'),
      availableBytes: z.number().describe('What can still be stored until an OSD is full; pools share it'),
      used: z.number().describe('0 to 1'),
    }),
  ),
});
export type Ceph = z.infer<typeof Ceph>;

const UNKNOWN = z.enum(['absent', 'asking', 'silent']).describe('absent: not deployed. silent: no host of it answers.');
export type Unknown = z.infer<typeof UNKNOWN>;

export const Services = z.object({
  pacemaker: z.union([Pacemaker, UNKNOWN]),
  haproxy: z.union([Haproxy, UNKNOWN]),
  ceph: z.union([Ceph, UNKNOWN]),
});
export type Services = z.infer<typeof Services>;
