// Networks, routers and security groups of a cloud, as they are written.
import { z } from 'zod';
import { rulesFor } from '../cloud/allowed.ts';
import { named, objectName } from './cloud-names.ts';
import * as value from './values.ts';

const subnet = {
  gateway: z
    .union([value.address, z.literal(false)])
    .optional()
    .describe('Gateway address; the first address unless given, false for none.')
    .meta({ title: 'an address, or false', examples: ['192.168.10.1'] }),
  pool: value.addressRange.optional().describe('Allocation pool; the whole subnet unless given.'),
  dns: z
    .array(value.address)
    .optional()
    .describe('DNS servers of its instances.')
    .meta({ title: 'a list of addresses', examples: ['[10.10.1.1]'] }),
  dhcp: value.flag.optional().describe('Enables DHCP; true unless given, false on external networks.'),
};

const addresses = {
  cidr: value.cidr
    .optional()
    .describe('Its addresses; those of the edge network of the spec unless given, when it is that network.'),
  ...subnet,
  subnets: z
    .array(
      z
        .strictObject({ cidr: value.cidr, ...subnet })
        .meta({ title: 'a subnet', examples: ['{ cidr: 2001:db8:10::/64 }'] }),
    )
    .optional()
    .describe('Additional subnets: IPv6 beside IPv4, for example.')
    .meta({ title: 'a list of subnets', examples: ['[{ cidr: 2001:db8:10::/64 }]'] }),
  mtu: z
    .int()
    .min(576)
    .max(65_535)
    .optional()
    .meta({ title: 'an MTU in bytes', examples: [1500] }),
};

const physical = objectName
  .describe('The physical network it is on: the name of a `zone: edge` network of the spec.')
  .meta({ title: 'a name', examples: ['external'] });

const vlan = z
  .int()
  .min(1)
  .max(4094)
  .optional()
  .describe('Its VLAN there; untagged unless given.')
  .meta({ title: 'a VLAN', examples: [120] });

export const provider = z
  .strictObject({
    physical: physical.optional(),
    vlan,
    external: value.flag.optional().describe('An external network, for router gateways and floating IPs.'),
    shared: value.flag.optional().describe('Every project may connect instances to it.'),
    ...addresses,
  })
  .meta({ title: 'a network', examples: ['{ physical: external, external: true, cidr: 203.0.113.0/24 }'] }); // prettier-ignore

export const projectNetwork = z
  .strictObject({ physical: physical.optional(), vlan, ...addresses })
  .meta({ title: 'a network of a project', examples: ['{ cidr: 192.168.10.0/24 }'] });

export const router = z
  .strictObject({
    external: objectName.optional().describe('External network of the gateway.').meta({ title: 'a name', examples: ['public'] }),
    snat: value.flag
      .optional()
      .describe('false: disables SNAT. The upstream router then needs a route to the instances.'),
    address: value.address
      .optional()
      .describe('Fixed address on the external network, for static routes. A free one unless given.'),
    networks: z
      .array(objectName)
      .optional()
      .describe('Networks of the project that it connects.')
      .meta({ title: 'a list of networks', examples: ['[lan]'] }),
    routes: z
      .array(z.strictObject({ to: value.cidr, via: value.address }).meta({ title: 'a route', examples: ['{ to: 10.20.0.0/16, via: 192.168.10.254 }'] }))
      .optional()
      .describe('Static routes.')
      .meta({ title: 'a list of routes', examples: ['[{ to: 10.20.0.0/16, via: 192.168.10.254 }]'] }),
  })
  .meta({ title: 'a router', examples: ['{ external: public, networks: [lan] }'] }); // prettier-ignore

const allowed = z
  .string()
  .refine((text) => rulesFor(text) !== undefined)
  .meta({
    title: 'what may come in: ping, ssh, http, https, rdp, dns, any, or a protocol with its ports, from where',
    examples: ['"tcp 8000-8010 from 10.0.0.0/8"'],
  });

export const securityGroups = named(
  z.array(allowed).meta({ title: 'a list of what may come in', examples: ['[ping, ssh]'] }),
  'ingress rules by security group',
  '{ default: [ping, ssh] }',
);
