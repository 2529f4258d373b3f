// Load balancers of a project, as they are written. A listener has one pool, so its keys also describe that pool.
import { z } from 'zod';
import { named, objectName } from './cloud-names.ts';
import * as value from './values.ts';

const monitor = z.strictObject({
  path: z
    .string()
    .max(2048)
    .regex(/^\/(?!\/)[\w.~%!$&'()*+,;=:@/?-]*$/)
    .optional()
    .describe('Request this path and expect status 200, instead of only connecting. Amphora only.')
    .meta({ title: 'the path of a URL', examples: ['/healthz'] }),
  interval: value.duration.optional().describe('Time between checks; 1s unless given, 3s with `path` or UDP.'),
  timeout: value.duration.optional().describe('Time limit of one check; the interval unless given.'),
  retries: z
    .int()
    .min(1)
    .max(10)
    .optional()
    .describe('Consecutive checks that take a member out of service, or back in; 2 unless given.')
    .meta({ title: 'a whole number, 1 to 10', examples: [3] }),
});

const listener = z
  .strictObject({
    port: value.port.describe('Port that clients connect to.'),
    protocol: z
      .enum(['tcp', 'udp', 'http', 'https'])
      .optional()
      .describe('tcp unless given. http and https need amphora; https passes TLS through to the members.'),
    members: z
      .array(objectName)
      .describe('Instances of the project, or IP addresses.')
      .meta({ title: 'a list of instances or addresses', examples: ['[web1, web2]'] }),
    memberPort: value.port.optional().describe("Port of the members; the listener's unless given."),
    algorithm: z
      .enum(['source-ip-port', 'round-robin', 'least-connections', 'source-ip'])
      .optional()
      .describe('OVN has only source-ip-port. Amphora has the others, and uses round-robin unless given.'),
    persistence: z
      .enum(['source-ip', 'http-cookie'])
      .optional()
      .describe('Keeps a client on the same member. Amphora only.'),
    proxyProtocol: z
      .enum(['v1', 'v2'])
      .optional()
      .describe("Sends the client's address to the members in a PROXY protocol header. Amphora only."),
    monitor: z
      .union([z.boolean(), monitor])
      .optional()
      .describe('Health monitor of the members; true unless given.')
      .meta({ title: 'true, false, or its options', examples: ['{ interval: 5s, retries: 3 }'] }),
  })
  .meta({ title: 'a listener', examples: ['{ port: 80, members: [web1, web2] }'] });

const loadBalancer = z
  .strictObject({
    network: objectName.describe('Network of its VIP.').meta({ title: 'a name', examples: ['lan'] }),
    address: value.address.optional().describe('Its VIP; a free IPv4 address unless given.'),
    provider: z
      .enum(['ovn', 'amphora'])
      .optional()
      .describe('ovn unless given. amphora needs services.octavia.amphora.'),
    floatingIp: objectName
      .optional()
      .describe('External network from which it gets a floating IP.')
      .meta({ title: 'the name of an external network', examples: ['public'] }),
    floatingAddress: value.address.optional().describe('Address of that floating IP; a free one unless given.'),
    listeners: z
      .array(listener)
      .min(1)
      .describe('Its ports, each with a pool of members.')
      .meta({ title: 'a list of listeners', examples: ['[{ port: 80, members: [web1, web2] }]'] }),
  })
  .meta({ title: 'a load balancer', examples: ['{ network: lan, listeners: [{ port: 80, members: [web1, web2] }] }'] });

export const loadBalancers = named(
  loadBalancer,
  'load balancers by name',
  '{ web: { network: lan, listeners: [{ port: 80, members: [web1, web2] }] } }',
);

export type BalancerSpec = z.output<typeof loadBalancer>;
export type ListenerSpec = z.output<typeof listener>;
