// What stands in the way of deleting an object, read before the first deletion: who else uses it, and what a service
// would refuse after part of it is already gone. Changes nothing. blocked.ts decides what follows for the plan.
import { plural } from '../../lib/text.ts';
import type { FoundObject, ObjectKind } from '../../model/cloud-objects.ts';
import { readAccount } from '../../openstack/object-accounts.ts';
import { imagesOf } from './inhabitants.ts';
import { send } from './maker.ts';
import type { Making } from './maker.ts';
import { notesInDescription } from './mark.ts';
import { isRouterInterface, isServicePort, isSparePort, portsOf } from './ports.ts';
import type { Port } from './ports.ts';
import { balancerOfPort } from './raw-balancers.ts';
import { listIn } from './raw.ts';
import type { Named, Owned, RawImage, RawInstance } from './raw.ts';

export interface Obstacle {
  readonly text: string;
  /** Ids of the objects whose deletion also removes the obstacle. */
  readonly goesWith: readonly string[];
  /** hastack detaches it, unless its project has left the spec and must stay intact for now. */
  readonly detachable?: boolean;
}

type Reader = Pick<Making, 'session' | 'mark' | 'signal'>;
type Search = (reader: Reader, id: string) => Promise<readonly Obstacle[]>;

const SEARCHES: Partial<Record<ObjectKind, Search>> = {
  domain: inDomain,
  project: inProject,
  network: async (reader, id) => portsInUse(reader, `network_id=${id}`),
  subnet: async (reader, id) => portsInUse(reader, `fixed_ips=subnet_id%3D${id}`),
  'security group': async (reader, id) => portsInUse(reader, `security_groups=${id}`),
  router: async (reader, id) => {
    const { router } = await send<{ readonly router: Owned }>(reader, `network GET /routers/${id}`);
    return [...(await floatingIps(reader, `router_id=${id}`)), ...(await foreignInterfaces(reader, router))];
  },
  image: async (reader, id) => imageObstacles(reader, await send<RawImage>(reader, `image GET /images/${id}`)),
};

export async function obstaclesTo(
  reader: Reader,
  { kind, id }: Pick<FoundObject, 'kind' | 'id'>,
): Promise<readonly Obstacle[]> {
  return SEARCHES[kind]?.(reader, id) ?? [];
}

/** Reads again just before a deletion: an earlier one may have failed, or a user may have been quicker. */
export async function assertUnused(reader: Reader, found: Pick<FoundObject, 'kind' | 'id'>): Promise<void> {
  const first = (await obstaclesTo(reader, found)).find(({ detachable }) => detachable !== true);
  if (first !== undefined) throw new Error(first.text);
}

/** Keystone would delete these with the domain, and leave their instances running without an owner. */
async function inDomain(reader: Reader, domain: string): Promise<readonly Obstacle[]> {
  const lists = ['project', 'user', 'group'].map(async (kind) => {
    const items = await listIn(reader)<Named>('identity', `/${kind}s?domain_id=${domain}`, `${kind}s`);
    return items.map(({ id, name }) => ({ text: `it contains ${kind} ${name}`, goesWith: [id] }));
  });
  return (await Promise.all(lists)).flat();
}

async function inProject(reader: Reader, id: string): Promise<readonly Obstacle[]> {
  const list = listIn(reader);
  const { project } = await send<{ readonly project: { readonly options?: { readonly immutable?: boolean } } }>(
    reader,
    `identity GET /projects/${id}`,
  );
  const children = await list<Named>('identity', `/projects?parent_id=${id}`, 'projects');
  const networks = await list<Owned>('network', `/networks?project_id=${id}`, 'networks');
  const routers = await list<Owned>('network', `/routers?project_id=${id}`, 'routers');
  // Asked for the groups of one project, Neutron would create its default group.
  const groups = await list<Owned>(
    'network',
    '/security-groups?fields=id&fields=name&fields=project_id',
    'security_groups',
  );
  const images = await imagesOf(list, id);
  const used = await Promise.all([
    ...groups
      .filter((group) => group.project_id === id)
      .map(async (group) => portsInUse(reader, `security_groups=${group.id}`, `its security group ${group.name}`)),
    ...routers.map(async (router) => foreignInterfaces(reader, router)),
    ...networks.map(async (network) => portsInUse(reader, `network_id=${network.id}`, `its network ${network.name}`)),
    ...images.map(async (image) => imageObstacles(reader, image)),
  ]);
  return [
    ...(project.options?.immutable === true ? [{ text: 'it is immutable in Keystone', goesWith: [] }] : []),
    ...children.map(({ name }) => ({ text: `it has the child project ${name}`, goesWith: [] })),
    ...(await inObjectStore(reader, id)),
    ...used.flat().filter(({ goesWith }) => !goesWith.includes(id)),
  ];
}

/** hastack deletes no objects of users. Without their project they would keep their space, and public ones stay public. */
async function inObjectStore(reader: Reader, project: string): Promise<readonly Obstacle[]> {
  const { containers = 0, objects = 0 } = (await readAccount(reader, project)) ?? {};
  if (containers === 0) return [];
  const held = `${plural(containers, 'container')} with ${plural(objects, 'object')}`;
  return [{ text: `its object storage (AUTH_${project}) has ${held}`, goesWith: [] }];
}

async function foreignInterfaces(reader: Reader, router: Owned): Promise<readonly Obstacle[]> {
  return (await portsOf(reader, `device_id=${router.id}`))
    .filter(
      (port) =>
        isRouterInterface(port) &&
        port.project_id !== router.project_id &&
        port.description !== reader.mark.description,
    )
    .map((port) => ({ text: `router ${router.name} has port ${port.id} of another project`, goesWith: [] }));
}

/** Glance deletes neither a protected image nor one that has copy-on-write clones in Ceph. */
async function imageObstacles(reader: Reader, image: RawImage): Promise<readonly Obstacle[]> {
  if (image['protected'] === true) return [{ text: `image ${image.name} (${image.id}) is protected`, goesWith: [] }];
  if (
    image.disk_format !== 'raw' ||
    ![image['direct_url'], image['stores']].some((where) => String(where).startsWith('rbd'))
  )
    return [];
  const instances = await listIn(reader)<RawInstance>(
    'compute',
    `/servers/detail?all_tenants=1&image=${image.id}`,
    'servers',
  );
  const volumes = await listIn(reader)<Volume>('volume', '/volumes/detail?all_tenants=1', 'volumes');
  const clone = (what: string, goesWith: readonly string[]): Obstacle => ({
    text: `${what} is a clone of image ${image.name}`,
    goesWith,
  });
  return [
    ...instances.map(({ id, name, tenant_id: project }) => clone(`instance ${name} (${id})`, [id, project])),
    ...volumes
      .filter((volume) => volume.volume_image_metadata?.image_id === image.id)
      .map((volume) =>
        clone(`volume ${volume.id}`, [
          volume['os-vol-tenant-attr:tenant_id'],
          ...volume.attachments.map(({ server_id: id }) => id),
        ]),
      ),
  ];
}

interface Volume {
  readonly id: string;
  readonly 'os-vol-tenant-attr:tenant_id': string;
  readonly attachments: readonly { readonly server_id: string }[];
  readonly volume_image_metadata?: { readonly image_id?: string };
}

/** `within`: names an object that goes with its project, which detaches only its own routers. */
async function portsInUse(reader: Reader, query: string, within?: string): Promise<readonly Obstacle[]> {
  const ports = (await portsOf(reader, query)).filter((port) => !isServicePort(port) && !isSparePort(reader, port));
  const what = within ?? 'it';
  const obstacles: Obstacle[] = [];
  for (const port of ports) {
    // oxlint-disable-next-line no-await-in-loop
    const { name, project, detachable, id = port.device_id } = await userOf(reader, port);

    obstacles.push({
      text: `${name} uses ${what}`,
      goesWith: [id, project],
      detachable: detachable && within === undefined,
    });
  }
  return obstacles;
}

interface PortUser {
  /** The port's device unless given. */
  readonly id?: string;
  readonly name: string;
  readonly project: string;
  /** An interface of a router that hastack created. */
  readonly detachable: boolean;
}

/** The ports of gateways and floating IPs do not name a project. */
async function userOf(reader: Reader, port: Port): Promise<PortUser> {
  const { id, device_id: device, device_owner: owner } = port;
  const list = listIn(reader);
  if (isRouterInterface(port) || owner === 'network:router_gateway') {
    const [router] = await list<Owned>('network', `/routers?id=${encodeURIComponent(device)}`, 'routers');
    if (router !== undefined) {
      const detachable = isRouterInterface(port) && notesInDescription(reader.mark, router) !== undefined;
      return { name: `router ${router.name} (${device})`, project: router.project_id, detachable };
    }
  }
  if (owner === 'network:floatingip') {
    const [ip] = await list<FloatingIp>('network', `/floatingips?id=${encodeURIComponent(device)}`, 'floatingips');
    if (ip !== undefined)
      return { name: `floating IP ${ip.floating_ip_address}`, project: ip.project_id, detachable: false };
  }
  const balancer = await balancerOfPort(reader, port.name);
  if (balancer !== undefined)
    return {
      id: balancer.id,
      name: `load balancer ${balancer.name} (${balancer.id})`,
      project: balancer.project_id,
      detachable: false,
    };
  return {
    name: owner.startsWith('compute:') ? `instance ${device}` : `port ${id}`,
    project: port.project_id,
    detachable: false,
  };
}

interface FloatingIp {
  readonly id: string;
  readonly project_id: string;
  readonly floating_ip_address: string;
  readonly port_details?: { readonly device_id: string } | null;
}

async function floatingIps(reader: Reader, query: string): Promise<readonly Obstacle[]> {
  const all = await listIn(reader)<FloatingIp>('network', `/floatingips?${query}`, 'floatingips');
  return all.map((ip) => ({
    text: `floating IP ${ip.floating_ip_address} uses it`,
    goesWith: [ip.id, ip.project_id, ip.port_details?.device_id ?? ''],
  }));
}
