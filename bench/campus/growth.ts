// Brings the campus to a size: compute hosts, a course with a desktop for each student, and researchers' own instances.
// Each step does only what is missing.
import { deepStrictEqual } from 'node:assert';
import { openSession } from '../../src/openstack/session.ts';
import { apiOf } from '../../test/real/support/twin-cloud.ts';
import { copyInstance } from './copies.ts';
import { computeName, until } from './site.ts';
import type { Site, Size } from './site.ts';

export const COURSE = 'algo';
/** The instances of the host that `evacuation.ts` powers off. */
export const CROWDED = { host: computeName(1), instances: 50 };
/** Nova's conductor schedules the instances of one request one after another. */
const REQUESTS = 4;

export async function addHosts(site: Site, size: Size): Promise<void> {
  site.edit((spec) => {
    for (let number = 1; number <= size.computes; number++) {
      const addresses = { management: `10.96.1.${100 + number}` };
      const host = { roles: ['compute'], addresses, bmc: { kind: 'redfish', address: `10.96.9.${100 + number}` } };
      spec.setIn(['hosts', computeName(number)], spec.createNode(host, { flow: true }));
    }
  });
  await site.twins('up');
  // 27 new hosts that start nova-compute together on two cores can miss its deadline. A second run continues.
  const { code } = await site.hastack('apply --yes', { codes: [0, 4] });
  if (code !== 0) await site.hastack('apply --yes');
}

export async function addInstances(site: Site, size: Size): Promise<void> {
  site.edit((spec) => {
    const research = { users: { admin: 'admin' }, networks: { lan: { cidr: '10.0.0.0/20' } } };
    spec.setIn(['cloud', 'projects', 'research'], {
      ...research,
      quota: { instances: 2000, cores: 2000, ram: '1000G', ports: 2000 },
    });
  });
  site.edit((spec) =>
    spec.setIn(['cloud', 'courses', COURSE], {
      // Names, unlike numbers, keep their length when the course grows.
      students: Array.from({ length: size.students }, (_, index) => `s${String(index + 1).padStart(3, '0')}`),
      until: '2099-07-31',
      users: { teacher: 'member' },
      networks: { lan: { cidr: '192.168.10.0/24' } },
      instances: { desk: { image: 'blank', flavor: 'tiny', networks: ['lan'], desktop: true } },
    }),
  );
  await site.hastack('apply --cloud --yes');
  await crowd(site);
  await copyRest(site, size);
  deepStrictEqual((await site.instances("vm_state = 'active'")).length, size.instances);
}

/** Names the host: the fake ones are so large that the scheduler would not spread instances. */
async function crowd(site: Site): Promise<void> {
  const { client, login } = await apiOf(await site.lab());
  const [[imageRef], [flavorRef], [project = '']] = await Promise.all([
    site.sql("SELECT id FROM glance.images WHERE name = 'blank' AND deleted = 0"),
    site.sql("SELECT flavorid FROM nova_api.flavors WHERE name = 'tiny'"),
    site.sql("SELECT id FROM keystone.project WHERE name = 'research'"),
  ]);
  const [uuid] = await site.sql(`SELECT id FROM neutron.networks WHERE project_id = '${project}'`);
  const session = await openSession(client, { ...login, project: { id: project } });
  await until('earlier instances are built', 15, async () => (await building(site)) === 0);
  const missing = CROWDED.instances - (await site.instances(`host = '${CROWDED.host}'`)).length;
  const counts = Array.from({ length: REQUESTS }, (_, index) => Math.floor((missing + index) / REQUESTS));
  await Promise.all(
    counts
      .filter((count) => count > 0)
      .map(async (count, index) => {
        const [name, networks] = [`job${index}`, [{ uuid }]];
        const server = { name, imageRef, flavorRef, networks, min_count: count, host: CROWDED.host };
        await session.request('compute', { method: 'POST', path: '/servers', version: '2.90', body: { server } });
      }),
  );
  await until('all instances are built', 15, async () => (await building(site)) === 0);
}

/** Each copy goes to the emptiest of the other hosts. */
async function copyRest(site: Site, size: Size): Promise<void> {
  const placed = [...(await site.instances('TRUE', 'host'))];
  const first = placed.length;
  const others = Array.from({ length: size.computes - 1 }, (_, index) => computeName(index + 2));
  while (placed.length < size.instances) {
    const byHost = Object.groupBy(placed, (host) => host);
    const count = (host: string): number => byHost[host]?.length ?? 0;
    placed.push(others.reduce((emptiest, host) => (count(host) < count(emptiest) ? host : emptiest)));
  }
  const [original = ''] = await site.instances(`host = '${CROWDED.host}' AND NOT display_name = 'desk'`);
  await copyInstance(site, original, { hosts: placed.slice(first), first });
}

async function building(site: Site): Promise<number> {
  const unscheduled = await site.sql('SELECT id FROM nova_api.build_requests');
  return unscheduled.length + (await site.instances("vm_state = 'building'")).length;
}
