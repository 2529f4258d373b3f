// `cloud:` of a spec → the objects that are wanted, each with its place in the file: defaults filled in, courses written
// out, people's words turned into those of the services. Pure.
import type { Position } from '../../model/error.ts';
import { keyOf, mergedObjects } from '../../model/cloud-objects.ts';
import type { Fields, ObjectKind, Value, WantedObject } from '../../model/cloud-objects.ts';
import type { Network } from '../../model/cluster.ts';
import { given, withoutUndefined } from '../lookup.ts';
import type { SpecPath } from '../positions.ts';
import type { CloudSpec } from '../schema/cloud.ts';
import { rulesFor } from './allowed.ts';
import { balancerObjects } from './balancers.ts';
import { hasUnreadRoster, studentsOf } from './courses.ts';
import type { ProjectSpec, Student } from './courses.ts';
import { imageObject } from './images.ts';
import { extraSpecsOf } from './pins.ts';

/** `cloud:` of a spec, or a file that it names. */
export interface CloudFile {
  readonly spec: CloudSpec;
  readonly locate: (path: SpecPath) => Position;
  readonly text: string;
  /** Courses whose list of students was read from a roster. */
  readonly rosterCourses?: readonly string[];
}

export interface ObjectsInput {
  readonly files: readonly CloudFile[];
  /** Networks of the cluster: an edge network is a physical network of its name. */
  readonly networks: readonly Network[];
  /** 2027-07-31 */
  readonly today: string;
}

export const DEFAULT_DOMAIN = 'Default';

type Unplaced = Omit<WantedObject, 'at'> & { readonly path: SpecPath };

/** Each once: what is said of it in two places counts together. */
export function wantedObjects(input: ObjectsInput): readonly WantedObject[] {
  // Its students would be planned for removal.
  if (input.files.some(({ spec }) => hasUnreadRoster(spec))) throw new Error('a roster has not been read');
  return mergedObjects(everyObject(input));
}

/** Where several files give one, the longest applies. */
export function graceDaysOf(files: readonly CloudFile[]): number {
  return Math.max(0, ...files.map(({ spec }) => spec.graceDays ?? 0));
}

/** As they are written, also twice. */
export function everyObject({ files, networks, today }: ObjectsInput): readonly WantedObject[] {
  const domains = domainsOf(files, today);
  const projects = new Map(
    files.flatMap(({ spec }) =>
      Object.entries(spec.projects ?? {}).map(([name, { domain = DEFAULT_DOMAIN }]) => [name, keyOf(domain, name)]),
    ),
  );
  const edges = new Map(networks.filter(({ zone }) => zone === 'edge').map((network) => [network.name, network]));
  const keys = new Map(
    files.flatMap(({ spec }) =>
      Object.entries(spec.users ?? {}).map(([name, user]) => [name, Object.values(user.keys ?? {})]),
    ),
  );
  const lastDays = lastDaysOf(files, today);
  return files.flatMap(({ spec, locate }) =>
    objectsOf(spec, { domains, projects, edges, keys, lastDays, today }).map(({ path, ...object }) => ({
      ...object,
      // Looked up when somebody asks: a large file has thousands.
      get at() {
        return locate(path);
      },
    })),
  );
}

/** What a file says about names in others. */
interface Around {
  readonly domains: DomainOf;
  /** Keys by the names that flavors use. */
  readonly projects: ReadonlyMap<string, string>;
  readonly edges: ReadonlyMap<string, Network>;
  /** Public keys by user. */
  readonly keys: ReadonlyMap<string, readonly string[]>;
  readonly lastDays: ReadonlyMap<string, string>;
  readonly today: string;
}

/** By student: the last day of the last of their courses. An account that is also under `users` belongs to no term. */
function lastDaysOf(files: readonly CloudFile[], today: string): ReadonlyMap<string, string> {
  const lasting = new Set(files.flatMap(({ spec }) => Object.keys(spec.users ?? {})));
  const students = files.flatMap(({ spec }) => studentsOf(spec, today)).filter(({ user }) => !lasting.has(user));
  return new Map(students.toSorted((a, b) => a.until.localeCompare(b.until)).map(({ user, until }) => [user, until]));
}

/** What ties a project to its course and its student. */
function enrolmentOf(
  { course, until, user, numbered, group, domain = DEFAULT_DOMAIN }: Student,
  domains: DomainOf,
): Fields {
  return {
    course,
    until,
    prefix: keyOf(domain, `${course}-`),
    student: keyOf(domains(user), user),
    ...(numbered ? { numbered } : {}),
    ...given('studentGroup', group),
  };
}

function objectsOf(spec: CloudSpec, around: Around): readonly Unplaced[] {
  const { domains, today } = around;
  const students = studentsOf(spec, today);
  const projects = [
    ...Object.entries(spec.projects ?? {}).map(([name, { domain = DEFAULT_DOMAIN, ...content }]) => ({
      path: ['projects', name],
      key: keyOf(domain, name),
      domain,
      content,
    })),
    ...students.map((student) => {
      const { path, domain = DEFAULT_DOMAIN, project, content } = student;
      return { once: enrolmentOf(student, domains), path, key: keyOf(domain, project), domain, content };
    }),
  ];
  return [
    ...(spec.domains ?? []).map((name, index) => wish('domain')(keyOf(name), ['domains', index])),
    ...projects.flatMap((project) => projectObjects(spec, project, around)),
    ...projects.flatMap((project) => instanceObjects(project, around)),
    ...projects.flatMap(({ key, path, content }) => balancerObjects(key, path, content.loadBalancers)),
    ...peopleOf(spec, domains),
    ...students
      .filter(({ group }) => group === undefined)
      .map(({ path, user, domain }) => ({
        ...wish('user')(keyOf(domains(user), user), path),
        once: { domainSaid: domain !== undefined, ...given('until', around.lastDays.get(user)) },
      })),
    ...sharedObjects(spec, around),
  ];
}

type Wish = (key: string, path: SpecPath, fields?: Fields) => Unplaced;

/** `wish('flavor')(key, path, fields)`. */
function wish(kind: ObjectKind): Wish {
  return (key, path, fields = {}) => ({ kind, key, fields, path });
}

type DomainOf = (person: string, otherwise?: string) => string;

/** Where a user or group is: as a file says, else with the project. */
function domainsOf(files: readonly CloudFile[], today: string): DomainOf {
  const named = new Map(
    files.flatMap(({ spec }) => [
      ...studentsOf(spec, today)
        .filter(({ group }) => group === undefined)
        .map(({ user, domain }) => [user, domain] as const),
      ...Object.entries({ ...spec.groups, ...spec.users }).map(([name, { domain }]) => [name, domain] as const),
    ]),
  );
  return (person, otherwise = DEFAULT_DOMAIN) =>
    named.has(person) ? (named.get(person) ?? DEFAULT_DOMAIN) : otherwise;
}

interface Project {
  readonly path: SpecPath;
  readonly key: string;
  readonly domain: string;
  /** Of a student. */
  readonly once?: Fields;
  readonly content: Omit<ProjectSpec, 'domain'>;
}

function projectObjects(spec: CloudSpec, project: Project, { domains, edges }: Around): readonly Unplaced[] {
  const { path, key, domain, content } = project;
  const limits = { ...spec.quota, ...content.quota };
  // The object store's quota is compared in whole MiB.
  const quota = {
    ...limits,
    ...(limits.objectStorage !== undefined && { objectStorage: Math.ceil(limits.objectStorage) }),
  };
  const role = (kind: 'user' | 'group', people: ProjectSpec['users']): readonly Unplaced[] =>
    Object.entries(people ?? {}).flatMap(([person, roles]) =>
      [roles].flat().map((name) => {
        const at = [...path, `${kind}s`, person];
        return wish('role')(`${key}/${keyOf(kind, domains(person, domain), person, name)}`, at);
      }),
    );
  return [
    {
      ...wish('project')(key, path, content.description === undefined ? {} : { description: content.description }),
      ...given('once', project.once),
    },
    ...role('user', content.users),
    ...role('group', content.groups),
    ...(Object.keys(quota).length === 0 ? [] : [wish('quota')(key, [...path, 'quota'], withoutUndefined(quota))]),
    ...Object.entries(content.networks ?? {}).flatMap(([name, network]) =>
      networkObjects(`${key}/${keyOf(name)}`, { network, path: [...path, 'networks', name], edges }),
    ),
    ...Object.entries(content.routers ?? {}).map(([name, router]) =>
      wish('router')(`${key}/${keyOf(name)}`, [...path, 'routers', name], {
        external: router.external ?? null,
        ...(router.external === undefined ? {} : { snat: router.snat ?? true }),
        ...(router.address === undefined ? {} : { address: router.address }),
        networks: (router.networks ?? []).toSorted(),
        routes: (router.routes ?? []).map(({ to, via }) => `${to} via ${via}`).toSorted(),
      }),
    ),
    ...Object.entries(content.securityGroups ?? {}).map(([name, allowed]) =>
      wish('security group')(`${key}/${keyOf(name)}`, [...path, 'securityGroups', name], {
        allowed: [...new Set(allowed.flatMap((text) => rulesFor(text) ?? []))].toSorted(),
      }),
    ),
  ];
}

/** A key pair of Nova serves only instances that its own user starts: the keys go by cloud-init. */
function instanceObjects({ path, key, content }: Project, { keys }: Around): readonly Unplaced[] {
  const allowed = Object.keys(content.users ?? {}).flatMap((user) => keys.get(user) ?? []);
  const userData = allowed.length === 0 ? null : `#cloud-config\nssh_authorized_keys: ${JSON.stringify(allowed)}\n`;
  return Object.entries(content.instances ?? {}).map(([name, { desktop, ...instance }]) => ({
    ...wish('instance')(`${key}/${keyOf(name)}`, [...path, 'instances', name], {
      started: true,
      ...desktopField(desktop, path),
    }),
    once: { userData, ...withoutUndefined(instance) },
  }));
}

/** As texts, which Nova's metadata are. `path`: of its project or course. */
function desktopField(desktop: NonNullable<ProjectSpec['instances']>[string]['desktop'], path: SpecPath): Fields {
  if (desktop === undefined) return {};
  if (desktop === false) return { desktop: null };
  const stopAfter = desktop === true ? undefined : desktop.stopAfter;
  return {
    desktop: {
      ...(path[0] === 'courses' ? { course: String(path[1]) } : {}),
      ...(stopAfter === undefined ? {} : { stopAfter: String(Math.round(stopAfter)) }),
    },
  };
}

type Provider = NonNullable<CloudSpec['networks']>[string];
/** Of the cloud or of a project: these say less. */
type NetworkSpec = { readonly [K in keyof Provider]?: Provider[K] | undefined };

interface NetworkPlace {
  readonly network: NetworkSpec;
  readonly path: SpecPath;
  readonly edges: Around['edges'];
  readonly more?: Fields;
}

function networkObjects(key: string, { network, path, edges, more = {} }: NetworkPlace): readonly Unplaced[] {
  const { physical, vlan, mtu, external, subnets = [] } = network;
  const provider = physical === undefined ? {} : { physical, vlan: vlan ?? null };
  const first = { ...network, ...subnetOf(network, edges) };
  const isTold = external !== true;
  return [
    wish('network')(key, path, { ...provider, ...more, ...(mtu === undefined ? {} : { mtu }) }),
    ...subnetObjects(key, { subnet: first, path, isTold }),
    ...subnets.flatMap((subnet, index) => subnetObjects(key, { subnet, path: [...path, 'subnets', index], isTold })),
  ];
}

interface SubnetPlace {
  readonly subnet: Pick<NetworkSpec, 'cidr' | 'gateway' | 'pool' | 'dns' | 'dhcp'>;
  readonly path: SpecPath;
  /** Whether instances are told their addresses there, unless the subnet says so itself. */
  readonly isTold: boolean;
}

function subnetObjects(network: string, { subnet, path, isTold }: SubnetPlace): readonly Unplaced[] {
  const { cidr, gateway, pool, dns = [], dhcp = isTold } = subnet;
  if (cidr === undefined) return [];
  const fields = {
    ...(gateway === undefined ? {} : { gateway: gateway === false ? null : gateway }),
    ...(pool === undefined ? {} : { pool: `${pool.first}-${pool.last}` }),
    dns,
    dhcp,
  };
  return [wish('subnet')(`${network}/${keyOf(cidr)}`, [...path, 'cidr'], fields)];
}

/** The untagged network of an interface is the one that the spec describes already. */
function subnetOf(network: NetworkSpec, edges: Around['edges']): Pick<NetworkSpec, 'cidr' | 'gateway' | 'pool'> {
  const edge = network.vlan === undefined ? edges.get(network.physical ?? '') : undefined;
  if (edge === undefined || (network.cidr !== undefined && network.cidr !== edge.cidr)) return network;
  return {
    cidr: edge.cidr,
    gateway: network.gateway ?? edge.gateway,
    pool: network.pool ?? edge.floating,
  };
}

function peopleOf(spec: CloudSpec, domains: DomainOf): readonly Unplaced[] {
  const users = Object.entries(spec.users ?? {}).flatMap(([name, { domain, email, enabled, keys }]) => {
    const key = keyOf(domains(name), name);
    return [
      {
        ...wish('user')(key, ['users', name], withoutUndefined({ email, enabled })),
        once: { domainSaid: domain !== undefined },
      },
      ...Object.entries(keys ?? {}).map(([label, text]) =>
        wish('key pair')(`${key}/${keyOf(label)}`, ['users', name, 'keys', label], {
          publicKey: text.split(' ').slice(0, 2).join(' '),
        }),
      ),
    ];
  });
  const groups = Object.entries(spec.groups ?? {}).flatMap(
    ([name, { domain = DEFAULT_DOMAIN, users: members = [] }]) => {
      const key = keyOf(domain, name);
      return [
        wish('group')(key, ['groups', name]),
        ...members.map((member, index) =>
          wish('membership')(`${key}/${keyOf(domains(member, domain), member)}`, ['groups', name, 'users', index]),
        ),
      ];
    },
  );
  return [...users, ...groups];
}

/** What belongs to no project. */
function sharedObjects(spec: CloudSpec, { projects, edges }: Around): readonly Unplaced[] {
  const flavors = Object.entries(spec.flavors ?? {}).map(([name, flavor]) =>
    wish('flavor')(keyOf(name), ['flavors', name], {
      vcpus: flavor.vcpus,
      ram: flavor.ram,
      disk: flavor.disk ?? 0,
      swap: flavor.swap ?? 0,
      properties: sorted(extraSpecsOf(flavor)),
      projects: flavor.projects?.map((each) => projects.get(each) ?? keyOf(DEFAULT_DOMAIN, each)).toSorted() ?? null,
    }),
  );
  const networks = Object.entries(spec.networks ?? {}).flatMap(([name, network]) => {
    const { external = false, shared = false } = network;
    return networkObjects(keyOf(name), { network, path: ['networks', name], edges, more: { external, shared } });
  });
  const types = Object.entries(spec.volumeTypes ?? {}).map(([name, { properties }]) =>
    wish('volume type')(keyOf(name), ['volumeTypes', name], { properties: sorted(properties) }),
  );
  const images = Object.entries(spec.images ?? {}).map(([name, image]) => ({
    ...imageObject(name, image),
    path: ['images', name],
  }));
  return [...flavors, ...networks, ...types, ...images];
}

function sorted(properties: Readonly<Record<string, string>> | undefined): Value {
  return Object.fromEntries(Object.entries(properties ?? {}).toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
