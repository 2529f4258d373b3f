// What lives in what would be removed: asked before the question whether it may go.
import { plural } from '../../lib/text.ts';
import type { FoundObject } from '../../model/cloud-objects.ts';
import type { Service, Session } from '../../openstack/session.ts';
import { listAll } from '../../openstack/pages.ts';
import { COMPUTE_VERSION } from './raw.ts';

interface Inhabitant {
  readonly name?: string;
  readonly owner?: string;
  readonly device_owner?: string;
}

const MOST_NAMES = 5;

/** `2 instances (web, db), 1 volume`; empty when nothing does. */
export async function livesIn(session: Session, { kind, id }: FoundObject, signal?: AbortSignal): Promise<string> {
  if (kind === 'instance') return 'all that is on its disk';
  const list = async (service: Service, path: string, key: string): Promise<readonly Inhabitant[]> => {
    if (!session.has(service)) return [];
    const version = service === 'compute' ? { version: COMPUTE_VERSION } : {};
    return listAll<Inhabitant>(session, service, { path, key, signal, ...version });
  };
  const counted = await countedIn({ kind, id }, list);
  return counted
    .filter(({ items }) => items.length > 0)
    .map(({ one, several, items }) => `${plural(items.length, one, several)}${namesOf(items)}`)
    .join(', ');
}

interface Counted {
  readonly one: string;
  readonly several: string;
  readonly items: readonly Inhabitant[];
}

async function countedIn(
  { kind, id }: Pick<FoundObject, 'kind' | 'id'>,
  list: (service: Service, path: string, key: string) => Promise<readonly Inhabitant[]>,
): Promise<readonly Counted[]> {
  if (kind === 'domain')
    return Promise.all(
      ['project', 'user', 'group'].map(async (one) => ({
        one,
        several: `${one}s`,
        items: await list('identity', `/${one}s?domain_id=${id}`, `${one}s`),
      })),
    );
  if (kind === 'subnet') {
    const ports = (await list('network', `/ports?fixed_ips=subnet_id%3D${id}`, 'ports')).filter(ofInstance);
    return [{ one: 'address of an instance', several: 'addresses of instances', items: ports }];
  }
  if (kind === 'network') {
    const ports = (await list('network', `/ports?network_id=${id}`, 'ports')).filter(ofInstance);
    return [{ one: 'port of an instance', several: 'ports of instances', items: ports }];
  }
  if (kind !== 'project') return [];
  const images = await list('image', `/images?owner=${id}`, 'images');
  return [
    { one: 'instance', several: 'instances', items: await list('compute', `/servers?all_tenants=1&project_id=${id}`, 'servers') },
    { one: 'volume', several: 'volumes', items: await list('volume', `/volumes?all_tenants=1&project_id=${id}`, 'volumes') },
    { one: 'snapshot', several: 'snapshots', items: await list('volume', `/snapshots?all_tenants=1&project_id=${id}`, 'snapshots') },
    { one: 'image', several: 'images', items: images.filter(({ owner }) => owner === id) },
  ]; // prettier-ignore
}

function ofInstance({ device_owner: owner }: Inhabitant): boolean {
  return owner?.startsWith('compute:') === true;
}

function namesOf(items: readonly Inhabitant[]): string {
  const names = items.flatMap(({ name }) => (name === undefined || name === '' ? [] : [name]));
  if (names.length === 0) return '';
  return ` (${names.slice(0, MOST_NAMES).join(', ')}${names.length > MOST_NAMES ? ', …' : ''})`;
}
