// A cloud is compared with few requests, however much is in it: whole lists, in pages, and what can only be asked for one
// project only of those that the file speaks of.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { systemClock } from '../../lib/system-clock.ts';
import { insert } from '../testing/fake-state.ts';
import type { FakeCloud } from '../testing/fake-cloud.ts';
import { PAGE, objectCloud } from '../testing/fake-objects.ts';
import { parseCloudFile } from '../../spec/cloud/check.ts';
import { wantedObjects } from '../../spec/cloud/objects.ts';
import { applyCloud, planCloud } from './cloud-objects.ts';
import type { CloudWork } from './cloud-objects.ts';

const PROJECTS = 50;
const PORTS = 1000;

let cloud: FakeCloud;
beforeAll(async () => {
  cloud = await objectCloud();
});
afterAll(async () => cloud.close());

function work(): CloudWork {
  const projects = Array.from(
    { length: PROJECTS },
    (_, index) => `  p${index}: { networks: { lan: { cidr: 10.0.0.0/24 } }, users: { admin: member } }`,
  );
  const { file } = parseCloudFile(`quota: { instances: 7 }\nprojects:\n${projects.join('\n')}\n`, '/cloud.yaml');
  return {
    login: { url: `${cloud.url}/identity/v3`, user: 'admin', password: 'secret', project: { name: 'admin' } },
    trust: {},
    owner: 'large',
    wanted: wantedObjects({ files: file === undefined ? [] : [file], networks: [], today: '2027-01-01' }),
    stateRoot: '/nowhere',
    clock: systemClock,
    random: (length) => new Uint8Array(length),
    emit: () => undefined,
  };
}

it('is asked for pages, not for single things', async () => {
  await applyCloud(work(), async () => 'yes');
  for (let index = 0; index < PORTS; index += 1)
    insert(cloud.state, 'ports', { name: '', device_id: `r${index}`, device_owner: 'network:router_interface', network_id: 'n' });
  const asked = cloud.requests();
  expect(await planCloud(work())).toEqual({ changes: [], retained: [] });
  // Nova and Cinder have no list of quotas.
  const pages = (PROJECTS * 3 + PORTS) / PAGE;
  expect(cloud.requests() - asked).toBeLessThan(2 * PROJECTS + pages + 40);
}, 180_000); // prettier-ignore
