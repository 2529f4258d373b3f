// What the services said, in the words of a spec: names instead of ids, and whether hastack made it. Pure.
import { keyOf } from '../../model/cloud-objects.ts';
import type { Fields, FoundObject, ObjectKind } from '../../model/cloud-objects.ts';
import { desktopOf } from './desktop-marks.ts';
import { foundNetworks } from './found-network.ts';
import { NAMED, notesInDescription, notesInMetadata, notesInTags } from './mark.ts';
import type { Mark, NotesReader } from './mark.ts';
import type { InDomain, Limits, Named, RawCloud, RawFlavor, RawImage, RawInstance, RawLists } from './raw.ts';

/** Keys by id, which the conversions share. */
export interface Names {
  readonly domain: ReadonlyMap<string, string>;
  readonly project: ReadonlyMap<string, string>;
  readonly user: ReadonlyMap<string, string>;
  readonly group: ReadonlyMap<string, string>;
}

export interface FoundInput {
  readonly raw: RawCloud;
  readonly mark: Mark;
  /** Where provider networks are: the project that is logged in to. */
  readonly adminProject: string;
}

export type Marking = Pick<FoundObject, 'made' | 'notes' | 'renamedTo'>;

export function foundObjects(input: FoundInput): readonly FoundObject[] {
  const { raw, mark } = input;
  const names = namesOf(raw);
  const marked = (item: Named, read: NotesReader = notesInDescription): Marking => {
    const notes = read(mark, item);
    return { made: notes !== undefined, notes, renamedTo: item.renamedTo };
  };
  const all = <T extends Named>(kind: ObjectKind, items: readonly T[], { key, fields, notes }: Conversion<T>) =>
    items.map((item) => ({
      kind,
      key: key?.(item) ?? keyOf(item.name),
      id: item.id,
      ...marked(item, notes),
      fields: fields?.(item) ?? {},
    }));
  // Everybody's snapshots are in the list as well.
  const seenByAll = ({ visibility, owner }: RawImage): boolean =>
    visibility === 'public' || owner === input.adminProject;
  const inDomain = ({ domain_id: id, name }: InDomain): string => keyOf(names.domain.get(id) ?? id, name);
  return [
    ...all('domain', raw.domains, {}),
    ...all('project', raw.projects, {
      key: inDomain,
      notes: notesInTags,
      fields: (item) => ({ description: item.description ?? '', enabled: item.enabled ?? true }),
    }),
    ...all('group', raw.groups, { key: inDomain }),
    ...all('user', raw.users, {
      key: inDomain,
      fields: (item) => ({ email: item.email ?? '', enabled: item.enabled ?? true }),
    }),
    // Nova cannot rename a flavor.
    ...all('flavor', raw.flavors, { fields: (item) => flavorFields(item, raw, names) }).map((flavor) => ({
      ...flavor,
      notes: undefined,
    })),
    ...all('volume type', raw.volumeTypes, {
      fields: (item) => ({ properties: sorted(item.extra_specs ?? {}), public: item.is_public ?? true }),
    }),
    ...all('image', raw.images.filter(seenByAll), { notes: notesInTags, fields: imageFields }),
    ...foundNetworks({ ...input, names, marked }),
    ...instances(input, names),
    ...relations(raw, names),
    ...quotas(raw, names),
  ];
}

interface Conversion<T> {
  readonly key?: (item: T) => string;
  readonly fields?: (item: T) => Fields;
  readonly notes?: NotesReader;
}

export function namesOf(raw: Pick<RawLists, 'domains' | 'projects' | 'users' | 'groups'>): Names {
  const domain = new Map(raw.domains.map(({ id, name }) => [id, name]));
  const keys = (items: readonly InDomain[]) =>
    new Map(items.map((item) => [item.id, keyOf(domain.get(item.domain_id) ?? item.domain_id, item.name)]));
  return { domain, project: keys(raw.projects), user: keys(raw.users), group: keys(raw.groups) };
}

function flavorFields(flavor: RawFlavor, { access }: RawCloud, { project }: Names): Fields {
  const allowed = (access.get(flavor.id) ?? []).flatMap((id) => project.get(id) ?? []);
  return {
    vcpus: flavor.vcpus,
    ram: flavor.ram,
    disk: flavor.disk,
    swap: Number(flavor.swap),
    ephemeral: flavor['OS-FLV-EXT-DATA:ephemeral'] ?? 0,
    properties: sorted(flavor.extra_specs ?? {}),
    projects: flavor['os-flavor-access:is_public'] ? null : allowed.toSorted(),
  };
}

/** What every image has in Glance; properties stand beside it. */
const OF_GLANCE = ['id', 'name', 'status', 'visibility', 'owner', 'checksum', 'created_at', 'updated_at', 'file', 'schema', 'self', 'stores', 'direct_url', 'disk_format', 'container_format', 'os_hash_algo', 'os_hash_value', 'project_id']; // prettier-ignore

function imageFields(image: RawImage): Fields {
  const properties = Object.entries(image).filter(
    (entry): entry is [string, string] =>
      typeof entry[1] === 'string' && !OF_GLANCE.includes(entry[0]) && !entry[0].startsWith('os_glance'),
  );
  return {
    format: image.disk_format,
    minDisk: image.min_disk,
    minRam: image.min_ram,
    uploaded: ['active', 'deactivated'].includes(image.status),
    visibility: image.visibility,
    properties: sorted(Object.fromEntries(properties)),
  };
}

/** In every other state, such as REBOOT, MIGRATING or VERIFY_RESIZE, somebody may be using the guest. */
const NOT_RUNNING = new Set(['SHUTOFF', 'PAUSED', 'SUSPENDED', 'SHELVED', 'SHELVED_OFFLOADED', 'ERROR']);
const POWER_RUNNING = 1;

/** A failed live migration sets ERROR and leaves the guest running. */
export function runsInError(instance: RawInstance): boolean {
  return instance.status === 'ERROR' && instance['OS-EXT-STS:power_state'] === POWER_RUNNING;
}

function instances({ raw, mark }: FoundInput, names: Names): readonly FoundObject[] {
  return raw.instances.flatMap((item) => {
    const project = names.project.get(item.tenant_id);
    if (project === undefined) return [];
    const notes = notesInMetadata(mark, item);
    const made = notes !== undefined;
    const desktop = desktopOf(item);
    const fields = {
      started: !made || hasStarted(item),
      enabled: !NOT_RUNNING.has(item.status) || runsInError(item),
      ...(desktop === null ? {} : { desktop }),
    };
    // One that was rescued from it has its metadata, and stands in for it.
    const key = `${project}/${keyOf(item.metadata?.[NAMED] ?? item.name)}`;
    return [{ kind: 'instance' as const, key, id: item.id, made, notes, fields }];
  });
}

export function hasStarted(instance: RawInstance): boolean {
  return !['BUILD', 'ERROR'].includes(instance.status) || instance['OS-SRV-USG:launched_at'] !== null;
}

function relations(raw: RawCloud, names: Names): readonly FoundObject[] {
  const plain = (kind: ObjectKind, key: string): FoundObject => ({ kind, key, id: key, made: false, fields: {} });
  const roleNames = new Map(raw.roles.map(({ id, name }) => [id, name]));
  const roles = raw.assignments.flatMap(({ role, user, group, scope }) => {
    const project = names.project.get(scope.project?.id ?? '');
    const person = user === undefined ? names.group.get(group?.id ?? '') : names.user.get(user.id);
    const name = roleNames.get(role.id);
    if (project === undefined || person === undefined || name === undefined) return [];
    return [plain('role', `${project}/${user === undefined ? 'group' : 'user'}/${person}/${keyOf(name)}`)];
  });
  const members = [...raw.members].flatMap(([group, users]) =>
    users.flatMap(({ id }) => {
      const [to, who] = [names.group.get(group), names.user.get(id)];
      return to === undefined || who === undefined ? [] : [plain('membership', `${to}/${who}`)];
    }),
  );
  const keyPairs = [...raw.keyPairs].flatMap(([user, pairs]) =>
    pairs.map(({ name, public_key: text }) => ({
      ...plain('key pair', `${names.user.get(user) ?? ''}/${keyOf(name)}`),
      fields: { publicKey: text.trim().split(' ').slice(0, 2).join(' ') },
    })),
  );
  return [...roles, ...members, ...keyPairs];
}

/** Words of a spec by those of the services. */
export const QUOTAS = {
  compute: { instances: 'instances', cores: 'cores', ram: 'ram' },
  volume: { volumes: 'volumes', gigabytes: 'gigabytes', snapshots: 'snapshots', backups: 'backups' },
  network: {
    networks: 'network',
    subnets: 'subnet',
    routers: 'router',
    ports: 'port',
    floatingIps: 'floatingip',
    secgroups: 'security_group',
    secgroupRules: 'security_group_rule',
  },
  'load-balancer': { loadBalancers: 'load_balancer' },
} as const satisfies Readonly<Record<string, Readonly<Record<string, string>>>>;

function quotas(raw: RawCloud, names: Names): readonly FoundObject[] {
  const network = new Map(raw.networkQuotas.map((each) => [each.project_id, each]));
  return [...raw.computeQuotas.keys()].flatMap((id) => {
    const key = names.project.get(id);
    if (key === undefined) return [];
    const objectStorage = raw.objectQuotas.get(id);
    const fields = {
      ...limits(QUOTAS.compute, raw.computeQuotas.get(id)),
      ...limits(QUOTAS.volume, raw.volumeQuotas.get(id)),
      // Absent from the list: the defaults, whatever they are.
      ...limits(QUOTAS.network, network.get(id)),
      ...limits(QUOTAS['load-balancer'], raw.balancerQuotas.get(id)),
      ...(objectStorage !== undefined && { objectStorage }),
    };
    return [{ kind: 'quota' as const, key, id, made: false, fields }];
  });
}

function limits(words: Readonly<Record<string, string>>, found: Limits | undefined): Fields {
  return Object.fromEntries(Object.entries(words).map(([word, name]) => [word, found?.[name] ?? null]));
}

function sorted(properties: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(properties).toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
