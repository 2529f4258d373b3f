// What a cloud holds, written as a file that makes the same in another one: the opposite of objects.ts. What every
// deployment has of its own (the administrator, users of services) is left out, and what the file cannot say is listed. Pure.
import { stringify } from 'yaml';
import { grouped } from '../../lib/grouped.ts';
import { namesIn, objectName, outerKey, ownName } from '../../model/cloud-objects.ts';
import type { Fields, FoundObject, ObjectKind, Value } from '../../model/cloud-objects.ts';
import { writtenAllowed } from './allowed.ts';
import { unwritten } from './unwritten.ts';
import { writtenNetwork } from './write-network.ts';

export interface WrittenCloud {
  readonly text: string;
  /** What it does not have, a sentence each. */
  readonly missing: readonly string[];
}

type Node = Readonly<Record<string, unknown>>;

/** Of the deployment itself. */
const SERVICE_PROJECTS = ['service', 'services'];
export const OWN_PROJECTS = ['admin', ...SERVICE_PROJECTS];
const OWN_DOMAINS = ['Default', 'heat', 'heat_user_domain', 'magnum', 'trove'];

export function writeCloud(name: string, found: readonly FoundObject[]): WrittenCloud {
  const cloud = new Found(found);
  const quota = cloud.commonQuota();
  const images = cloud.all('image').filter((image) => !isSnapshot(image));
  const document = {
    name,
    domains: cloud.all('domain').map(({ key }) => ownName(key)),
    flavors: byName(cloud.all('flavor'), flavorOf),
    images: byName(images, imageOf),
    volumeTypes: byName(cloud.all('volume type').filter(({ key }) => key !== '__DEFAULT__'), ({ fields }) => without({ properties: fields['properties'] })),
    networks: byName(cloud.all('network').filter(({ key }) => !key.includes('/')), (network) => cloud.networkOf(network)),
    quota,
    users: byName(cloud.all('user'), (user) => cloud.userOf(user)),
    groups: byName(cloud.all('group'), (group) => cloud.groupOf(group)),
    projects: byName(cloud.all('project'), (project) => cloud.projectOf(project, quota)),
  }; // prettier-ignore
  return { text: stringify(without(document), { lineWidth: 120, flowCollectionPadding: true }), missing: [...cloud.missing(), ...images.map(imageData)] };
} // prettier-ignore

/** Data are not in the file; the stock client fetches them. */
function imageData({ key, id, fields }: FoundObject): string {
  return `the data of ${objectName({ kind: 'image', key })}: openstack image save --file ${imageFile(key, fields)} ${id}`;
}

function isSnapshot({ fields }: FoundObject): boolean {
  const { properties } = fields as { readonly properties: Readonly<Record<string, string>> };
  return properties['image_type'] === 'snapshot';
}

function imageFile(key: string, fields: Fields): string {
  const format = typeof fields['format'] === 'string' ? fields['format'] : 'img';
  return `images/${ownName(key).replaceAll(/[^\w.-]+/g, '-')}.${format}`;
}

function imageOf({ key, fields }: FoundObject): Node {
  const { format, minDisk, minRam, visibility, properties } = fields;
  return {
    file: imageFile(key, fields),
    ...without({ format: format === 'qcow2' ? undefined : format, minDisk, minRam: size(minRam), properties }),
    ...(visibility === 'public' ? {} : { visibility }),
  };
}

function flavorOf({ fields }: FoundObject): Node {
  const { vcpus, ram, disk, swap, properties, projects } = fields;
  const allowed = Array.isArray(projects) ? projects.map((key) => ownName(String(key))) : undefined;
  return { vcpus, ram: size(ram), ...without({ disk, swap: size(swap), properties }), ...(allowed && { projects: allowed.length === 0 ? ['admin'] : allowed }) };
} // prettier-ignore

class Found {
  private readonly kinds: ReadonlyMap<ObjectKind, readonly FoundObject[]>;
  private readonly inside: ReadonlyMap<string, readonly FoundObject[]>;
  private readonly people: ReadonlySet<string>;
  /** What a network in tunnels has unless it was given less. */
  private readonly tunnelMtu: number;

  constructor(found: readonly FoundObject[]) {
    const services = found
      .filter(({ kind, key }) => kind === 'role' && SERVICE_PROJECTS.includes(namesIn(key)[1] ?? ''))
      .map(({ key }) => key.split('/').slice(3, 5).join('/'));
    this.people = new Set(['Default/admin', ...services]);
    const kept = found.filter((object) => !this.isOwn(object));
    this.kinds = grouped(kept, ({ kind }) => kind);
    this.inside = grouped(kept, ({ kind, key }) => `${kind} ${placeOf(kind, key)}`);
    const tunnels = this.all('network').filter(({ fields }) => fields['physical'] === null);
    this.tunnelMtu = Math.max(0, ...new Set(tunnels.map(({ fields }) => Number(fields['mtu']))));
  }

  all(kind: ObjectKind): readonly FoundObject[] {
    return this.kinds.get(kind) ?? [];
  }

  within(kind: ObjectKind, key: string): readonly FoundObject[] {
    return this.inside.get(`${kind} ${key}`) ?? [];
  }

  networkOf(network: FoundObject): Node {
    const { physical, mtu } = network.fields;
    const usual = physical === null ? this.tunnelMtu : 1500;
    return {
      ...writtenNetwork(network, this.within('subnet', network.key)),
      ...(mtu === usual ? {} : without({ mtu })),
    };
  }

  userOf({ key, fields }: FoundObject): Node {
    const keys = Object.fromEntries(
      this.within('key pair', key).map((pair) => [ownName(pair.key), pair.fields['publicKey']]),
    );
    const { email, enabled } = fields;
    return { ...domainOf(key), ...without({ email, keys }), ...(enabled === false ? { enabled } : {}) };
  }

  groupOf({ key }: FoundObject): Node {
    const users = this.within('membership', key).map((member) => ownName(member.key));
    return { ...domainOf(key), ...without({ users }) };
  }

  projectOf({ key, fields }: FoundObject, common: Node): Node {
    const [limits] = this.within('quota', key);
    const quota = Object.entries(quotaOf(limits)).filter(([name, limit]) => common[name] !== limit);
    const groups = this.within('security group', key).map((group) => {
      return [ownName(group.key), writtenAllowed(allowedIn(group)).allowed] as const;
    });
    const routers = this.within('router', key).map((router) => [ownName(router.key), routerOf(router)] as const);
    return {
      ...domainOf(key),
      ...without({
        description: fields['description'],
        quota: Object.fromEntries(quota),
        users: this.rolesOf(key, 'user'),
        groups: this.rolesOf(key, 'group'),
        networks: byName(
          this.within('network', key).filter((network) => !isForAll(network)),
          (network) => this.networkOf(network),
        ),
        routers: Object.fromEntries(routers),
        securityGroups: Object.fromEntries(
          groups.filter(([name, allowed]) => name !== 'default' || allowed.length > 0),
        ),
      }),
    };
  }

  /** What most projects have is said once. */
  commonQuota(): Node {
    const all = this.all('quota').map(quotaOf);
    // A project without a limit of its own has that of the cloud, and must not get the one of the others.
    const names = Object.keys(all[0] ?? {}).filter((name) => all.every((quota) => name in quota));
    return Object.fromEntries(
      names.map((name) => {
        const groups = [...grouped(all, (quota) => quota[name])].toSorted(([, a], [, b]) => b.length - a.length);
        return [name, groups[0]?.[0]];
      }),
    );
  }

  missing(): readonly string[] {
    const twice = (['project', 'user', 'group'] as const).flatMap((kind) =>
      [...grouped(this.all(kind), ({ key }) => ownName(key)).values()].flatMap((all) => all.slice(0, -1)),
    );
    const rules = this.all('security group').flatMap((group) =>
      writtenAllowed(allowedIn(group)).unknown.map((rule) => `${objectName(group)}: ${rule}`),
    );
    const same = (['image', 'network', 'router', 'security group'] as const).flatMap((kind) =>
      [...grouped(this.all(kind), ({ key }) => key).values()].flatMap((all) => all.slice(0, -1)),
    );
    const lent = this.all('network').filter((network) => network.key.includes('/') && isForAll(network));
    return [
      ...[...this.kinds.values()].flat().flatMap(unwritten),
      ...lent.map(
        (network) => `${objectName(network)}: its project; what all may use is the administrator's in a file`,
      ),
      ...same.map((object) => `${objectName(object)} (${object.id}): another one has this name, and a file takes one`),
      ...rules,
      ...twice.map((object) => `${objectName(object)}: another domain has one of this name, and a file takes one`),
    ];
  }

  private rolesOf(project: string, what: 'user' | 'group'): Node {
    const roles = this.within('role', project).filter(({ key }) => namesIn(key)[2] === what);
    const people = grouped(roles, ({ key }) => namesIn(key)[4] ?? '');
    return Object.fromEntries(
      [...people].map(([person, given]) => {
        const names = given.map(({ key }) => ownName(key));
        return [person, names.length === 1 ? names[0] : names];
      }),
    );
  }

  private isOwn({ kind, key }: FoundObject): boolean {
    const [domain = '', name = ''] = namesIn(key);
    if (kind === 'domain') return OWN_DOMAINS.includes(domain);
    if (kind === 'user' || kind === 'key pair')
      return isOwnDomain(domain) || this.people.has(key.split('/').slice(0, 2).join('/'));
    if (kind === 'role' && this.people.has(key.split('/').slice(3, 5).join('/'))) return true;
    const inProject = ['project', 'quota', 'role', 'router', 'security group'].includes(kind) || (kind === 'network' && key.includes('/')) || (kind === 'subnet' && namesIn(key).length > 2); // prettier-ignore
    return inProject && (isOwnDomain(domain) || OWN_PROJECTS.includes(name));
  }
}

function isForAll({ fields }: FoundObject): boolean {
  return fields['shared'] === true || fields['external'] === true;
}

function isOwnDomain(name: string): boolean {
  return name !== 'Default' && OWN_DOMAINS.includes(name);
}

/** Roles and members have the key of their person behind the place's. */
function placeOf(kind: ObjectKind, key: string): string {
  return kind === 'role' || kind === 'membership' ? key.split('/').slice(0, 2).join('/') : kind === 'quota' ? key : outerKey(key); // prettier-ignore
}

function allowedIn({ fields }: FoundObject): readonly string[] {
  return (fields['allowed'] as readonly string[] | undefined) ?? [];
}

function routerOf({ fields }: FoundObject): Node {
  const { external, snat, address, networks, routes } = fields;
  const list = (routes as readonly string[]).map((route) => {
    const [to, via] = route.split(' via ');
    return { to, via };
  });
  return {
    ...without({ external, networks, routes: list }),
    ...(external !== null && snat === false ? without({ snat, address }) : {}),
  };
}

function quotaOf(quota: FoundObject | undefined): Readonly<Record<string, Value | string>> {
  return Object.fromEntries(
    Object.entries(quota?.fields ?? {}).flatMap(([name, limit]) => {
      // Octavia's default, which would make the file need Octavia.
      if (limit === null || (name === 'loadBalancers' && limit === -1)) return [];
      if (name === 'objectStorage') return [[name, limit === -1 ? limit : (size(limit) ?? '0M')]];
      return [[name, name === 'ram' && limit !== -1 ? (size(limit) ?? 0) : limit]];
    }),
  );
}

function domainOf(key: string): Node {
  const [domain] = namesIn(key);
  return domain === 'Default' ? {} : { domain };
}

function byName(objects: readonly FoundObject[], write: (object: FoundObject) => Node): Node {
  return Object.fromEntries(objects.map((object) => [ownName(object.key), write(object)]));
}

/** MiB as they are written: `2G`. */
function size(mib: Value | undefined): string | undefined {
  if (typeof mib !== 'number' || mib === 0) return undefined;
  return mib % 1024 === 0 ? `${mib / 1024}G` : `${mib}M`;
}

/** Nothing said is as good as nothing there. */
function without(node: Node): Node {
  return Object.fromEntries(
    Object.entries(node).filter(([, value]) => {
      if (value === undefined || value === null || value === '' || value === 0) return false;
      return typeof value !== 'object' || Object.keys(value).length > 0;
    }),
  );
}
