// The schema of cluster.yaml: the one place that says which keys there are, of what type, and what they mean.
// `check` reads with it, the JSON Schema for editors is made from it. It fills in no defaults: resolve.ts does,
// where each default has its reason. What depends on more than one field is a rule (rules/).
import { z } from 'zod';
import { backups } from './schema/backups.ts';
import { availability, apt, config, lab, ssh, tls } from './schema/options.ts';
import { prepare } from './schema/prepare.ts';
import { services } from './schema/services.ts';
import { host, network, uses, vip } from './schema/topology.ts';
import { address, cidr, dnsName } from './schema/values.ts';
import { cloud } from './schema/cloud.ts';
import { PRESET_NAMES } from './presets/names.ts';
import { PROFILES } from './services/service.ts';

export const clusterSchema = z.strictObject({
  cluster: z
    .string()
    .min(1)
    .max(63)
    .describe('Name of the cluster; names its state directory.')
    .meta({ title: 'a name', examples: ['campus'] }),
  release: z
    .union([z.string(), z.number()])
    .transform(String)
    .optional()
    .describe(
      'OpenStack release: epoxy (2025.1), or gazpacho (2026.1) as a preview. Only `hastack upgrade` changes it on a deployed cloud.',
    )
    .meta({ title: 'the name of an OpenStack release', examples: ['epoxy'] }),
  preview: z.boolean().optional().describe('Accept a release that is only a preview.'),
  preset: z.enum(PRESET_NAMES).optional().describe('Which services run on which roles.'),
  tuning: z
    .enum(PROFILES)
    .optional()
    .describe('Tuning profile for the size and workload of the cluster. Explicit settings override it.'),
  networks: z
    .record(z.string(), network)
    .describe('Networks by name.')
    .meta({ title: 'networks by name', examples: ['{ management: { cidr: 10.10.1.0/24, interface: eno1 } }'] }),
  uses: uses.optional(),
  vips: z
    .record(z.string(), vip)
    .optional()
    .describe('Virtual IPs (VIPs) by name: public and internal.')
    .meta({
      title: 'virtual addresses by name',
      examples: ['{ public: { network: management, address: 10.10.1.10 } }'],
    }),
  hosts: z
    .record(z.string(), host)
    .describe('Hosts by name.')
    .meta({
      title: 'hosts by name',
      examples: ['{ ctl1: { roles: [control], addresses: { management: 10.10.1.11 } } }'],
    }),
  prepare: prepare.optional(),
  availability: availability.optional(),
  services: services.optional(),
  config: config.optional(),
  cloud: cloud.optional(),
  backups: backups.optional(),
  ssh: ssh.optional(),
  apt: apt.optional(),
  tls: tls.optional(),
  firewall: z
    .enum(['managed', 'none'])
    .optional()
    .describe('managed: hastack writes its own nftables table; none: it touches no firewall.'),
  operators: z
    .array(z.union([address, cidr]))
    .optional()
    .describe('Addresses and networks of operators (drills, monitoring): the firewall lets them reach internal ports.')
    .meta({ title: 'a list of addresses or networks', examples: ['[10.10.1.250]'] }),
  tenantUrls: z
    .strictObject({
      allow: z
        .array(z.union([address, cidr]))
        .optional()
        .describe('Exceptions within the underlay networks and `deny`. Hosts, VIPs and BMCs stay closed.')
        .meta({ title: 'a list of addresses or networks', examples: ['[10.10.1.80]'] }),
      deny: z
        .array(z.union([address, cidr]))
        .optional()
        .describe('Closed in addition to the underlay networks.')
        .meta({ title: 'a list of addresses or networks', examples: ['[10.20.0.0/16]'] }),
    })
    .optional()
    .describe("Where Heat's template URLs, Glance's imports and Aodh's webhooks may lead."),
  dns: z
    .array(address)
    .optional()
    .describe('DNS servers of the hosts.')
    .meta({ title: 'a list of addresses', examples: ['[10.10.1.1]'] }),
  ntp: z
    .array(dnsName)
    .optional()
    .describe('Time servers, names or addresses.')
    .meta({ title: 'a list of time servers', examples: ['[ntp.example.org]'] }),
  recipients: z
    .array(
      z
        .string()
        .regex(/^age1[0-9a-z]+$/)
        .meta({ title: 'an age recipient', examples: ['age1…'] }),
    )
    .optional()
    .describe('age recipients that may read secrets and state.')
    .meta({ title: 'a list of age recipients', examples: ['[age1…]'] }),
  lab: lab.optional(),
});

/** What the user wrote, checked, with quantities as numbers and addresses in canonical form. */
export type ClusterSpec = z.output<typeof clusterSchema>;
export type Section = keyof ClusterSpec;
export type NetworkSpec = ClusterSpec['networks'][string];
export type HostSpec = ClusterSpec['hosts'][string];
export type FilesSpec = NonNullable<NonNullable<ClusterSpec['lab']>['config']>;

export const SECTIONS = Object.keys(clusterSchema.shape) as readonly Section[];
