// Brings the campus to a size: compute hosts, a course with a desktop for each student, and researchers' own instances.
// Each step does only what is missing.
import { deepStrictEqual } from 'node:assert';
import { openSession } from '../../src/openstack/session.ts';
import type { Session } from '../../src/openstack/session.ts';
import { apiOf } from '../../test/real/support/twin-cloud.ts';
import { computeName, until } from './site.ts';
import type { Site, Size } from './site.ts';

export const COURSE = 'algo';
/** The instances of the host that `evacuation.ts` powers off. */
export const CROWDED = { host: computeName(1), instances: 50 };
/** The next host's instances are requested when only so many are still being built. */
const OVERLAP = 40;
const PORTS_AT_ONCE = 10;

export async function addHosts(site: Site, size: Size): Promise<void> {
  site.edit((spec) => {
    for (let number = 1; number <= size.computes; number++) {
      const addresses = { management: `10.96.1.${100 + number}` };
      const host = { roles: ['compute'], addresses, bmc: { kind: 'redfish', address: `10.96.9.${100 + number}` } };
      spec.setIn(['hosts', computeName(number)], spec.createNode(host, { flow: true }));
    }
  });
  await site.twins('up');
  await site.hastack('apply --yes');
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
  await bootRest(site, size);
  deepStrictEqual((await site.instances("vm_state = 'active'")).length, size.instances);
}

/** Through Nova's API, on given hosts: the fake ones are so large that the scheduler would not spread instances. */
async function bootRest(site: Site, size: Size): Promise<void> {
  const { client, login } = await apiOf(await site.lab());
  const [[imageRef], [flavorRef], [project = '']] = await Promise.all([
    site.sql("SELECT id FROM glance.images WHERE name = 'blank' AND deleted = 0"),
    site.sql("SELECT flavorid FROM nova_api.flavors WHERE name = 'tiny'"),
    site.sql("SELECT id FROM keystone.project WHERE name = 'research'"),
  ]);
  const [uuid] = await site.sql(`SELECT id FROM neutron.networks WHERE project_id = '${project}'`);
  const session = await openSession(client, { ...login, project: { id: project } });
  await until('earlier instances are built', 15, async () => (await building(site)) === 0);
  const placed = await site.instances('TRUE', 'host');
  const hosts = Array.from({ length: size.computes }, (_, index) => computeName(index + 1));
  const others = (size.instances - CROWDED.instances) / (hosts.length - 1);
  let total = placed.length;
  /* oxlint-disable no-await-in-loop */
  for (const host of hosts) {
    const wanted = host === CROWDED.host ? CROWDED.instances : Math.ceil(others);
    const count = Math.min(wanted - placed.filter((each) => each === host).length, size.instances - total);
    if (count <= 0) continue;
    const networks = host === CROWDED.host ? [{ uuid }] : 'none';
    const server = { name: `job${total}`, imageRef, flavorRef, networks, min_count: count, host };
    await session.request('compute', { method: 'POST', path: '/servers', version: '2.90', body: { server } });
    total += count;
    await until('the instances are built', 15, async () => (await building(site)) <= OVERLAP);
    console.log(`${new Date().toISOString()} ${total} of ${size.instances} instances`);
  }
  /* oxlint-enable no-await-in-loop */
  await until('all instances are built', 15, async () => (await building(site)) === 0);
  await addPorts(site, session, uuid);
}

/** Nova takes twice as long to boot an instance with a port. One that only names its instance costs a list of them as much. */
async function addPorts(site: Site, session: Session, network: string | undefined): Promise<void> {
  const without = await site.instances('BINARY uuid NOT IN (SELECT device_id FROM neutron.ports)');
  for (let first = 0; first < without.length; first += PORTS_AT_ONCE) {
    const ports = without.slice(first, first + PORTS_AT_ONCE).map((id) => ({ network_id: network, device_id: id }));
    // oxlint-disable-next-line no-await-in-loop
    await session.request('network', { method: 'POST', path: '/ports', body: { ports } });
  }
}

async function building(site: Site): Promise<number> {
  const unscheduled = await site.sql('SELECT id FROM nova_api.build_requests');
  return unscheduled.length + (await site.instances("vm_state = 'building'")).length;
}
