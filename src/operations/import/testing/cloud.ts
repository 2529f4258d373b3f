// The fake cloud with a project, networks and flavors, and the calls that only an import makes.
import { fakeCloud } from '../../testing/fake-cloud.ts';
import type { FakeCloud } from '../../testing/fake-cloud.ts';
import { ALL_SERVICES, Refusal, insert, table } from '../../testing/fake-state.ts';
import type { Asked, Handler } from '../../testing/fake-state.ts';
import { ID, kind, one, project, rows } from '../../testing/fake-table.ts';

const GRANT = `/identity/v3/projects/${ID}/users/${ID}/roles/${ID}`;
const grantIn = (asked: Asked, id = '') => rows(asked, 'grants').find(({ name }) => name === `${id} admin admin`);
const all = (name: string): Handler => (asked) => ({ status: 200, body: { [name]: rows(asked, name) } }); // prettier-ignore

const ROUTES: readonly (readonly [string, Handler])[] = [
  [`HEAD ${GRANT}`, (asked, id) => ({ status: grantIn(asked, id) ? 204 : 404 })],
  [
    `DELETE ${GRANT}`,
    (asked, id) => ({ status: table(asked.state, 'grants').delete(grantIn(asked, id)?.id ?? '') ? 204 : 404 }),
  ],
  ['GET /compute/v2.1/flavors/detail', all('flavors')],
  ['GET /compute/v2.1/servers/detail', all('servers')],
  ['GET /volume/v3/[^/]+/volumes/detail', all('volumes')],
  [
    `PUT /image/v2/images/${ID}/file`,
    (asked, id = '') => {
      if (asked.raw.length === 0) throw new Refusal(400, 'no data');
      Object.assign(one(asked, 'images', id), {
        status: 'active',
        size: asked.raw.length,
        head: asked.raw.toString('latin1', 0, 13),
      });
      return { status: 204 };
    },
  ],
  // No host has room for the flavor `huge`.
  ...kind('/compute/v2.1/servers', 'servers', {
    fields: (asked, { flavorRef }) => ({
      tenant_id: project(asked),
      addresses: {},
      ...(flavorRef === 'huge'
        ? { status: 'ERROR', fault: { message: 'No valid host' }, 'OS-SRV-USG:launched_at': null }
        : { status: 'ACTIVE', 'OS-SRV-USG:launched_at': '2026-01-01T00:00:00' }),
    }),
  }),
];

export async function importCloud({ cinder = true } = {}): Promise<FakeCloud> {
  const cloud = await fakeCloud({
    routes: ROUTES,
    services: ALL_SERVICES.filter((each) => cinder || each !== 'volumev3'),
  });
  const { state } = cloud;
  for (const id of ['physics', 'biology']) {
    insert(state, 'projects', { id, name: id });
    insert(state, 'networks', { id: `${id}-lan`, name: 'lan', project_id: id });
  }
  insert(state, 'subnets', { name: 'lan', network_id: 'physics-lan', cidr: '192.168.231.0/24' });
  const sizes = { huge: [8192, 20], tiny: [256, 1], diskless: [512, 0], small: [1024, 1] };
  for (const [id, [ram, disk]] of Object.entries(sizes))
    insert(state, 'flavors', { id, name: id, vcpus: 2, ram, disk, swap: '', 'os-flavor-access:is_public': true });
  return cloud;
}
