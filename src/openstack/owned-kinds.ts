// The kinds of object that hastack can delete: where each one is, and which of its fields say whose it is.
// A kind that is not declared here cannot be deleted (owned.ts). test/support/cloud-contract.ts checks the owner
// fields against real services.
import type { Service } from './session.ts';

export type ApiObject = Readonly<Record<string, unknown>>;

export interface KindFacts {
  readonly service: Service;
  /** The collection: `/servers`. */
  readonly path: string;
  /** The key that wraps one object in an answer. Glance has none. */
  readonly key?: string;
  /** A microversion that shows the fields used here. */
  readonly version?: string;
  /** The query string of its deletion. */
  readonly deleteQuery?: string;
  /** Absent for kinds that belong to no project. */
  readonly projectOf?: (object: ApiObject) => unknown;
  /** Where hastack puts its mark. */
  readonly markIn?: 'tags' | 'description';
  /** Whether only an administrator of the cloud can have chosen the object's name. */
  readonly adminNamed?: (object: ApiObject) => boolean;
}

const field = (name: string) => (object: ApiObject): unknown => object[name]; // prettier-ignore

/** Other domains may have their own managers, or take their names from a directory. */
const inDefaultDomain = (object: ApiObject): boolean => object['domain_id'] === 'default';

const NOVA = { service: 'compute', version: '2.64' } as const;

const KINDS = {
  domain: keystone('domain'),
  group: keystone('group'),
  user: { ...keystone('user'), adminNamed: inDefaultDomain },
  project: { ...keystone('project'), markIn: 'tags', adminNamed: inDefaultDomain },
  flavor: { ...NOVA, path: '/flavors', key: 'flavor', markIn: 'description', adminNamed: () => true },
  instance: { ...NOVA, path: '/servers', key: 'server', projectOf: field('tenant_id'), markIn: 'tags' },
  'server group': { ...NOVA, path: '/os-server-groups', key: 'server_group', projectOf: field('project_id') },
  image: { service: 'image', path: '/images', projectOf: field('owner'), markIn: 'tags' },
  'volume type': { service: 'volume', path: '/types', key: 'volume_type', markIn: 'description' },
  volume: { ...cinder('volume', 'os-vol-tenant-attr:tenant_id'), markIn: 'description' },
  'volume snapshot': cinder('snapshot', 'os-extended-snapshot-attributes:project_id'),
  // Only administrators are shown this field.
  'volume backup': { ...cinder('backup', 'os-backup-project-attr:project_id'), version: '3.18' },
  network: neutron('network'),
  subnet: neutron('subnet'),
  router: neutron('router'),
  port: neutron('port'),
  'floating IP': neutron('floatingip'),
  'security group': neutron('security_group'),
  'security group rule': neutron('security_group_rule'),
  // With its listeners, pools, members and health monitors.
  'load balancer': { ...octavia('loadbalancer'), deleteQuery: '?cascade=true' },
  listener: octavia('listener'),
  pool: octavia('pool'),
  'pool member': { ...octavia('member'), path: '/lbaas/pools' },
  'health monitor': octavia('healthmonitor'),
  alarm: { service: 'alarming', path: '/v2/alarms', projectOf: field('project_id') },
  stack: { service: 'orchestration', path: '/stacks', key: 'stack', projectOf: projectOfStack },
} as const satisfies Readonly<Record<string, KindFacts>>;

export type OwnedKind = keyof typeof KINDS;

export const OWNED_KINDS: Readonly<Record<OwnedKind, KindFacts>> = KINDS;

function keystone(key: string): KindFacts {
  return { service: 'identity', path: `/${key}s`, key, markIn: 'description' };
}

function cinder(key: string, owner: string): KindFacts {
  return { service: 'volume', path: `/${key}s`, key, projectOf: field(owner) };
}

function neutron(key: string): KindFacts {
  const path = `/${key.replaceAll('_', '-')}s`;
  return { service: 'network', path, key, projectOf: field('project_id'), markIn: 'description' };
}

function octavia(key: string): KindFacts {
  return { service: 'load-balancer', path: `/lbaas/${key}s`, key, projectOf: field('project_id'), markIn: 'tags' };
}

/** The field `project` is only in an administrator's list; the stack's own URL always names the project. */
function projectOfStack(stack: ApiObject): string | undefined {
  const links = (stack['links'] ?? []) as readonly { readonly rel: string; readonly href: string }[];
  return /\/([^/]+)\/stacks\/[^/]+\/[^/]+$/.exec(links.find(({ rel }) => rel === 'self')?.href ?? '')?.[1];
}
