// What lives in what would be removed: asked before the question whether it may go.
import { plural } from '../../lib/text.ts';
import { listenerName, memberText } from '../../model/cloud-objects.ts';
import type { FoundObject } from '../../model/cloud-objects.ts';
import { listAlarms } from '../../openstack/alarms.ts';
import { isOwn } from './found-balancers.ts';
import { textIn } from './maker.ts';
import type { Making } from './maker.ts';
import { balancersIn, readParts } from './raw-balancers.ts';
import type { RawPart } from './raw-balancers.ts';
import { listIn } from './raw.ts';
import type { List, RawImage } from './raw.ts';

interface Inhabitant {
  readonly name?: string | null;
  readonly device_owner?: string;
}

type Reader = Pick<Making, 'session' | 'mark' | 'signal'>;

const MOST_NAMES = 5;

/** `2 instances (web, db), 1 volume`; empty when nothing does. */
export async function livesIn(reader: Reader, { kind, id, fields }: FoundObject): Promise<string> {
  if (kind === 'instance') return 'all that is on its disk';
  if (kind === 'floating IP') return `the address ${textIn(fields['address'])}`;
  if (kind === 'load balancer') {
    const added = countedText(await addedByUsers(reader, id));
    return `${plural(Number(fields['listeners']), 'listener')}${added === '' ? '' : `; users added ${added}`}`;
  }
  const counted = await countedIn({ kind, id }, listIn(reader));
  if (kind !== 'project') return countedText(counted);
  return countedText([
    ...counted,
    { one: 'load balancer', items: await balancersIn(reader, id) },
    { one: 'alarm', items: await listAlarms(reader, id) },
  ]);
}

/** Glance leaves community and hidden images out of a list unless it is asked for them. */
export async function imagesOf(list: List, project: string): Promise<readonly RawImage[]> {
  const lists = [false, true].map(async (hidden) =>
    list<RawImage>('image', `/images?owner=${project}&visibility=all&os_hidden=${hidden}`, 'images'),
  );
  return (await Promise.all(lists)).flat().filter(({ owner }) => owner === project);
}

interface Counted {
  readonly one: string;
  readonly several?: string;
  readonly items: readonly Inhabitant[];
}

function countedText(counted: readonly Counted[]): string {
  return counted
    .filter(({ items }) => items.length > 0)
    .map(({ one, several, items }) => `${plural(items.length, one, several)}${namesOf(items)}`)
    .join(', ');
}

/** The parts of a load balancer that lack hastack's mark. hastack creates no L7 policies. */
async function addedByUsers(reader: Reader, id: string): Promise<readonly Counted[]> {
  const { listeners, pools } = await readParts(reader, id);
  const added = <T extends RawPart>(one: string, parts: readonly T[], nameOf: (part: T) => string): Counted => ({
    one,
    items: parts.filter((part) => !isOwn(reader.mark, part)).map((part) => ({ name: nameOf(part) })),
  });
  const members = pools.flatMap((each) => each.members);
  return [
    added('listener', listeners, ({ protocol, protocol_port: port }) => listenerName(protocol, port)),
    added('pool', pools.flatMap(({ pool }) => pool ?? []), ({ name }) => name),
    added('member', members, ({ address, protocol_port: port }) => memberText(address, port)),
    added('health monitor', pools.flatMap(({ monitor }) => monitor ?? []), () => ''),
    { one: 'L7 policy', several: 'L7 policies', items: listeners.flatMap(({ l7policies = [] }) => l7policies.map(() => ({}))) },
  ]; // prettier-ignore
}

async function countedIn({ kind, id }: Pick<FoundObject, 'kind' | 'id'>, list: List): Promise<readonly Counted[]> {
  if (kind === 'domain')
    return Promise.all(
      ['project', 'user', 'group'].map(async (one) => ({
        one,
        several: `${one}s`,
        items: await list<Inhabitant>('identity', `/${one}s?domain_id=${id}`, `${one}s`),
      })),
    );
  if (kind === 'subnet') {
    const ports = (await list<Inhabitant>('network', `/ports?fixed_ips=subnet_id%3D${id}`, 'ports')).filter(ofInstance);
    return [{ one: 'address of an instance', several: 'addresses of instances', items: ports }];
  }
  if (kind === 'network') {
    const ports = (await list<Inhabitant>('network', `/ports?network_id=${id}`, 'ports')).filter(ofInstance);
    return [{ one: 'port of an instance', several: 'ports of instances', items: ports }];
  }
  if (kind !== 'project') return [];
  return [
    { one: 'instance', several: 'instances', items: await list('compute', `/servers?all_tenants=1&project_id=${id}`, 'servers') },
    { one: 'volume', several: 'volumes', items: await list('volume', `/volumes?all_tenants=1&project_id=${id}`, 'volumes') },
    { one: 'snapshot', several: 'snapshots', items: await list('volume', `/snapshots?all_tenants=1&project_id=${id}`, 'snapshots') },
    { one: 'backup', several: 'backups', items: await list('volume', `/backups?all_tenants=1&project_id=${id}`, 'backups') },
    { one: 'image', several: 'images', items: await imagesOf(list, id) },
  ]; // prettier-ignore
}

function ofInstance({ device_owner: owner }: Inhabitant): boolean {
  return owner?.startsWith('compute:') === true;
}

function namesOf(items: readonly Inhabitant[]): string {
  const names = items.flatMap(({ name }) => (typeof name !== 'string' || name === '' ? [] : [name]));
  if (names.length === 0) return '';
  return ` (${names.slice(0, MOST_NAMES).join(', ')}${names.length > MOST_NAMES ? ', …' : ''})`;
}
