// Brings the campus to a size: compute hosts, a course with a desktop for each student, and researchers' own instances.
// Each step does only what is missing.
import { deepStrictEqual } from 'node:assert';
import { openSession } from '../../src/openstack/session.ts';
import { apiOf } from '../../test/real/support/twin-cloud.ts';
import { computeName, until } from './site.ts';
import type { Site, Size } from './site.ts';

export const COURSE = 'algo';
/** The instances of the host that `evacuation.ts` powers off. */
export const CROWDED = { host: computeName(1), instances: 50 };
/** Created by one request, and built at the same time. */
const BATCH = 25;

export async function addHosts(site: Site, size: Size): Promise<void> {
  site.edit((spec) => {
    for (let number = 1; number <= size.computes; number++) {
      const addresses = { management: `10.96.1.${100 + number}` };
      const host = { roles: ['compute'], addresses, bmc: { kind: 'redfish', address: `10.96.9.${100 + number}` } };
      spec.setIn(['hosts', computeName(number)], spec.createNode(host, { flow: true }));
    }
  });
  await site.twins('up');
  const { seconds } = await site.hastack('apply --yes');
  site.note(`${size.name}.deploy`, { seconds });
}

export async function addInstances(site: Site, size: Size): Promise<void> {
  site.edit((spec) => {
    const research = { users: { admin: 'admin' }, networks: { lan: { cidr: '10.0.0.0/20' } } };
    spec.setIn(['cloud', 'projects', 'research'], {
      ...research,
      quota: { instances: 2000, cores: 2000, ram: '1000G', ports: 2000 },
    });
  });
  await site.hastack('apply --cloud --yes');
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
  const before = (await site.instances()).length;
  const { seconds } = await site.hastack('apply --cloud --yes');
  const desktops = (await site.instances()).length - before;
  if (desktops > 0) site.note(`${size.name}.desktops`, { seconds, desktops });
  /* oxlint-disable no-await-in-loop */
  for (let number = 1; number <= size.computes; number++) {
    const host = computeName(number);
    const [here, missing] = [
      (await site.instances(`host = '${host}'`)).length,
      size.instances - (await site.instances()).length,
    ];
    await boot(
      site,
      host,
      host === CROWDED.host ? CROWDED.instances - here : Math.ceil(missing / (size.computes - number + 1)),
    );
  }
  /* oxlint-enable no-await-in-loop */
  deepStrictEqual((await site.instances("vm_state = 'active'")).length, size.instances);
}

/** Through Nova's API. On a given host: the fake ones are so large that the scheduler would not spread them. */
async function boot(site: Site, host: string, count: number): Promise<void> {
  const { client, login } = await apiOf(await site.lab());
  const [[imageRef], [flavorRef], [uuid], [project = '']] = await Promise.all([
    site.sql("SELECT id FROM glance.images WHERE name = 'blank' AND deleted = 0"),
    site.sql("SELECT flavorid FROM nova_api.flavors WHERE name = 'tiny'"),
    site.sql(
      "SELECT n.id FROM neutron.networks n JOIN keystone.project p ON p.id = BINARY n.project_id WHERE p.name = 'research'",
    ),
    site.sql("SELECT id FROM keystone.project WHERE name = 'research'"),
  ]);
  const session = await openSession(client, { ...login, project: { id: project } });
  /* oxlint-disable no-await-in-loop */
  for (let left = count; left > 0; left -= BATCH) {
    const [batch, before] = [Math.min(left, BATCH), (await site.instances()).length];
    const server = { name: `job${before}`, imageRef, flavorRef, networks: [{ uuid }], min_count: batch, host };
    await session.request('compute', { method: 'POST', path: '/servers', version: '2.90', body: { server } });
    const isBuilt = async (): Promise<boolean> =>
      (await site.instances("vm_state != 'building'")).length >= before + batch;
    console.log(
      `${before + batch} instances, after ${(await until('the instances are built', 15, isBuilt)).toFixed(0)} s`,
    );
  }
  /* oxlint-enable no-await-in-loop */
}
