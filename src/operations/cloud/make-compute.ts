// Flavors, keys and quotas of Nova, volume types of Cinder.
// Upstream: https://docs.openstack.org/api-ref/compute/ , https://docs.openstack.org/api-ref/block-storage/v3/
import { namesIn, outerKey, ownName } from '../../model/cloud-objects.ts';
import type { FieldChange, WantedObject } from '../../model/cloud-objects.ts';
import { HastackError } from '../../model/error.ts';
import { setAccountQuota } from '../../openstack/object-accounts.ts';
import { removeSetting } from '../../openstack/owned.ts';
import type { Service } from '../../openstack/session.ts';
import { QUOTAS } from './found.ts';
import type { Limits } from './raw.ts';
import { changesFromNothing, descriptionFor, propertiesIn, removeMarked, renamed, send, textsIn } from './maker.ts';
import type { Maker, Making, Update } from './maker.ts';

const FLAVOR_SIZES = ['vcpus', 'ram', 'disk', 'swap'];

export const flavorMaker: Maker = {
  create: async (making, object) => makeFlavor(making, object),
  update: async (making, change) => {
    const { object, found, fields } = change;
    const sizes = fields.filter(({ field, from, to }) => FLAVOR_SIZES.includes(field) || (field === 'projects' && (from === null) !== (to === null))); // prettier-ignore
    if (sizes.length === 0) return settleFlavor(making, change);
    if (!found.made) throw cannotChange(object, sizes);
    // Flavors do not change. Instances keep what they were made with; the new one takes the id, which others may have noted.
    await removeMarked(making, 'flavor', found.id);
    await makeFlavor(making, object, found.id);
  },
  remove: async (making, { id }) => {
    await removeMarked(making, 'flavor', id);
  },
};

async function makeFlavor(making: Making, object: WantedObject, id?: string): Promise<string> {
  const { key, fields } = object;
  const { vcpus, ram, disk, swap, projects } = fields;
  const flavor = {
    name: ownName(key),
    ...(id === undefined ? {} : { id }),
    vcpus,
    ram,
    disk,
    swap,
    description: making.mark.description,
    'os-flavor-access:is_public': projects === null,
  };
  const made = await send<{ readonly flavor: { readonly id: string } }>(making, 'compute POST /flavors', { flavor });
  const found = { id: made.flavor.id, made: true };
  await settleFlavor(making, { object, found, fields: changesFromNothing(object, ['properties', 'projects']) });
  return found.id;
}

async function settleFlavor(making: Making, { object, found, fields }: Update): Promise<void> {
  for (const { field, from, to } of fields) {
    // oxlint-disable-next-line no-await-in-loop
    if (field === 'properties') await setProperties(making, { from, to }, { kind: 'flavor property', id: found.id, service: 'compute', path: `/flavors/${found.id}/os-extra_specs` }); // prettier-ignore
    if (field !== 'projects') continue;
    const change = async (action: string, project: string): Promise<unknown> =>
      send(making, `compute POST /flavors/${found.id}/action`, {
        [action]: { tenant: making.ids.get('project', project, object) },
      });
    const [before, after] = [textsIn(from), textsIn(to)];
    const added = after.filter((each) => !before.includes(each)).map((each) => change('addTenantAccess', each));
    const removed = before.filter((each) => !after.includes(each)).map((each) => change('removeTenantAccess', each));
    // oxlint-disable-next-line no-await-in-loop
    await Promise.all([...added, ...removed]);
  }
}

function cannotChange(object: WantedObject, fields: readonly FieldChange[]): HastackError {
  const [first] = fields;
  return new HastackError({
    code: 'refused',
    message: `${first?.field} of a flavor cannot be changed, and hastack did not make ${ownName(object.key)}`,
    hint: `write ${first?.field}: ${JSON.stringify(first?.from)}, give yours another name, or remove that one`,
    at: object.at,
  });
}

interface Specs {
  readonly kind: 'flavor property' | 'volume type property';
  readonly id: string;
  readonly service: Service;
  readonly path: `/${string}`;
}

async function setProperties(
  making: Making,
  { from, to }: Pick<FieldChange, 'from' | 'to'>,
  { kind, id, service, path }: Specs,
): Promise<void> {
  const [before, after] = [propertiesIn(from), propertiesIn(to)];
  const gone = Object.keys(before).filter((name) => !Object.hasOwn(after, name));
  if (Object.keys(after).length > 0) await send(making, `${service} POST ${path}`, { extra_specs: after });
  await Promise.all(gone.map((name) => removeSetting(making.session, { kind, id, name }, making.signal)));
}

export const volumeTypeMaker: Maker = {
  create: async (making, { key, fields }) => {
    const description = descriptionFor(making, key);
    const type = { name: ownName(key), description, extra_specs: fields['properties'] ?? {} };
    const made = await send<{ readonly volume_type: { readonly id: string } }>(making, 'volume POST /types', {
      volume_type: type,
    });
    return made.volume_type.id;
  },
  update: async (making, { found, fields }) => {
    const specs = {
      kind: 'volume type property',
      id: found.id,
      service: 'volume',
      path: `/types/${found.id}/extra_specs`,
    } as const;
    await Promise.all(fields.map((change) => setProperties(making, change, specs)));
  },
  remove: async (making, { id }) => {
    await removeMarked(making, 'volume type', id);
  },
};

export const keyPairMaker: Maker = {
  create: async (making, object) => {
    const user = making.ids.get('user', outerKey(object.key), object);
    const keypair = { name: ownName(object.key), type: 'ssh', user_id: user, public_key: object.fields['publicKey'] };
    await send(making, 'compute POST /os-keypairs', { keypair });
    return object.key;
  },
  // Keys do not change.
  update: async (making, { object }) => {
    await removeKeyPair(making, object);
    await keyPairMaker.create(making, object);
  },
  remove: removeKeyPair,
};

async function removeKeyPair(making: Making, object: Pick<WantedObject, 'key'> & Partial<WantedObject>): Promise<void> {
  const user = making.ids.get('user', outerKey(object.key), object);
  await removeSetting(making.session, { kind: 'key pair', user, name: ownName(object.key) }, making.signal);
}

export const quotaMaker: Maker = {
  create: async (making, object) => {
    const fields = changesFromNothing(object, Object.keys(object.fields));
    return setQuota(making, object, fields);
  },
  update: async (making, { object, fields }) => {
    await setQuota(making, object, fields);
  },
  // One limit of it: what everybody has counts again, also below what is in use.
  remove: async (making, { id, key }) => {
    const limit = ownName(key);
    if (limit === 'objectStorage') return setAccountQuota(making, id, -1);
    const service = QUOTA_SERVICES.find((each) => limit in QUOTAS[each]) ?? 'compute';
    const { path, body } = quotaPlace(service, id);
    const everybody = `${service} GET ${path}/${body === 'quota' ? 'default' : 'defaults'}` as const;
    const { [body]: limits = {} } = await send<Readonly<Record<string, Limits>>>(making, everybody);
    const word = Object.entries(QUOTAS[service]).find(([name]) => name === limit)?.[1] ?? limit;
    const forced = service === 'compute' ? { force: true } : {};
    await send(making, `${service} PUT ${path}`, { [body]: { [word]: limits[word], ...forced } });
  },
};

const QUOTA_SERVICES = ['compute', 'volume', 'network', 'load-balancer'] as const;

function quotaPlace(service: (typeof QUOTA_SERVICES)[number], project: string) {
  if (service === 'load-balancer') return { path: `/lbaas/quotas/${project}`, body: 'quota' } as const;
  return service === 'network'
    ? ({ path: `/quotas/${project}`, body: 'quota' } as const)
    : ({ path: `/os-quota-sets/${project}`, body: 'quota_set' } as const);
}

async function setQuota(making: Making, object: WantedObject, fields: readonly FieldChange[]): Promise<string> {
  const project = making.ids.get('project', object.key, object);
  for (const service of QUOTA_SERVICES) {
    const limits = renamed(fields, QUOTAS[service]);
    const { path, body } = quotaPlace(service, project);
    // oxlint-disable-next-line no-await-in-loop
    if (Object.keys(limits).length > 0) await send(making, `${service} PUT ${path}`, { [body]: limits });
  }
  const mib = fields.find(({ field }) => field === 'objectStorage')?.to;
  if (typeof mib === 'number') await setAccountQuota(making, project, mib);
  return namesIn(object.key).join('/');
}
