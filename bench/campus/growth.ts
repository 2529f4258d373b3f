// Brings the campus to a size: compute hosts, a course with a desktop for each student, and researchers' own instances.
// Each step does only what is missing.
import { deepStrictEqual } from 'node:assert';
import { DESKTOP_METADATA, DESKTOP_TAG } from '../../src/model/portal.ts';
import { openSession } from '../../src/openstack/session.ts';
import { apiOf } from '../../test/real/support/twin-cloud.ts';
import { copyInstance } from './copies.ts';
import { prioritiseTimers } from './priority.ts';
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
  await prioritiseTimers(site);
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
    }),
  );
  await site.hastack('apply --cloud --yes');
  await until('earlier instances are built', 15, async () => (await building(site)) === 0);
  await bootDesktops(site);
  await crowd(site);
  await copyRest(site, size);
  deepStrictEqual((await site.instances("vm_state = 'active'")).length, size.instances);
}

/** Without a port, which `cloud:` cannot describe: networks and ports would triple the time, and no fake guest sends a packet. */
async function bootDesktops(site: Site): Promise<void> {
  const boot = await booter(site);
  const projects = await site.sql(
    `SELECT id FROM keystone.project WHERE name LIKE '${COURSE}-%' AND BINARY id NOT IN (SELECT BINARY project_id FROM nova.instances WHERE deleted = 0)`,
  );
  const desktop = {
    name: 'desk',
    networks: 'none',
    tags: [DESKTOP_TAG],
    metadata: { [DESKTOP_METADATA.course]: COURSE },
  };
  /* oxlint-disable no-await-in-loop */
  for (let done = 0; done < projects.length; done += REQUESTS) {
    await Promise.all(projects.slice(done, done + REQUESTS).map(async (project) => boot('teacher', project, desktop)));
    await until('Nova keeps up', 15, async () => (await building(site)) <= 2 * REQUESTS);
    if (done % (5 * REQUESTS) === 0) console.log(`${done} of ${projects.length} desktops`);
  }
  /* oxlint-enable no-await-in-loop */
  await until('all desktops are built', 15, async () => (await building(site)) === 0);
}

/** Names the host: the fake ones are so large that the scheduler would not spread instances. */
async function crowd(site: Site): Promise<void> {
  const boot = await booter(site);
  const [project = ''] = await site.sql("SELECT id FROM keystone.project WHERE name = 'research'");
  const [uuid] = await site.sql(`SELECT id FROM neutron.networks WHERE project_id = '${project}'`);
  const missing = CROWDED.instances - (await site.instances(`host = '${CROWDED.host}'`)).length;
  const counts = Array.from({ length: REQUESTS }, (_, index) => Math.floor((missing + index) / REQUESTS));
  await Promise.all(
    counts
      .filter((count) => count > 0)
      .map(async (count, index) =>
        boot('admin', project, { name: `job${index}`, networks: [{ uuid }], min_count: count, host: CROWDED.host }),
      ),
  );
  await until('all instances are built', 15, async () => (await building(site)) === 0);
}

/** Resolves when Nova has accepted the request. */
type Boot = (user: 'admin' | 'teacher', project: string, server: object) => Promise<void>;

async function booter(site: Site): Promise<Boot> {
  const { client, login } = await apiOf(await site.lab());
  const logins = { admin: login, teacher: { ...login, user: 'teacher', password: await site.password('teacher') } };
  const [[imageRef], [flavorRef]] = await Promise.all([
    site.sql("SELECT id FROM glance.images WHERE name = 'blank' AND deleted = 0"),
    site.sql("SELECT flavorid FROM nova_api.flavors WHERE name = 'tiny'"),
  ]);
  return async (user, id, server) => {
    const session = await openSession(client, { ...logins[user], project: { id } });
    const body = { server: { imageRef, flavorRef, ...server } };
    await session.request('compute', { method: 'POST', path: '/servers', version: '2.90', body });
  };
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
