// A member of another Keystone domain uses Horizon and Glance. Needs the twins `everyday` of specs/twins.json.
//   HASTACK_TWINS=cluster.yaml npm run real -- test/real/other-domain.test.ts
import { randomUUID } from 'node:crypto';
import { mkdtemp, readFile, rm, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { consoleRun } from '../../src/lab/console.ts';
import type { Lab } from '../../src/lab/context.ts';
import { inLab } from '../../src/lab/namespace.ts';
import { openSession } from '../../src/openstack/session.ts';
import { MINUTES, run } from './support/lab-tools.ts';
import { SPEC, TWINS } from './support/running-twins.ts';
import { type StockClient, labOf, stockClient } from './support/stock-client.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';
import { apiOf } from './support/twin-cloud.ts';

const NAME = `visitor-${randomUUID().slice(0, 8)}`;
const PASSWORD = randomUUID();
const SIZE = 2 ** 30;

withResidentTenant();

describe.skipIf(TWINS === undefined)('a member of the domain campus', { timeout: 20 * MINUTES }, () => {
  let lab: Lab;
  let admin: StockClient;
  let directory = '';
  let project = '';

  async function horizon(path: string, ...options: readonly string[]) {
    const url = `https://${lab.cluster.vips.find(({ name }) => name === 'public')?.address}${path}`;
    const jar = join(directory, 'cookies');
    const token = /csrftoken\t(\w+)/.exec(await readFile(jar, 'utf8').catch(() => ''))?.[1];
    const session = ['-b', jar, '-c', jar, '-e', url, '-H', `X-CSRFToken: ${token}`];
    const [program, ...words] = inLab(lab.names, ['curl', '-sSfLk', '--noproxy', '*', ...session, ...options, url]);
    return (await run(program, words, { maxBuffer: 2 ** 26 })).stdout;
  }

  beforeAll(async () => {
    lab = await labOf(SPEC);
    admin = stockClient(lab);
    directory = await mkdtemp('/var/tmp/other-domain-');
    project = String((await admin.json(`project create --domain campus ${NAME}`))['id']);
    await admin.run(`user create --domain campus --password ${PASSWORD} ${NAME}`);
    await admin.run(`role add --project ${project} --user ${NAME} --user-domain campus member`);
  });

  afterAll(async () => {
    for (const { ID } of await admin.json<{ ID: string }[]>(`image list --project ${project}`))
      await admin.run(`image delete ${ID}`);
    await admin.run(`user delete --domain campus ${NAME}`);
    await admin.run(`project delete ${project}`);
    admin.close();
    await rm(directory, { recursive: true });
  });

  it('logs in to Horizon and is offered volume backups', async () => {
    const form = await horizon('/auth/login/');
    expect(form).toContain('<option value="campus"');
    const region = /name="region" value="([^"]*)"/.exec(form)?.[1];
    await writeFile(join(directory, 'form'), `username=${NAME}&password=${PASSWORD}&domain=campus&region=${region}`);
    expect(await horizon('/auth/login/', '-d', `@${join(directory, 'form')}`)).toContain('/project/backups/');
  });

  it('uploads a large image through Horizon, which stages it on disk', async () => {
    const file = join(directory, 'large.raw');
    await writeFile(file, '');
    await truncate(file, SIZE);
    const metadata = JSON.stringify({ name: NAME, disk_format: 'raw', visibility: 'private' });
    const staged = async () => (await consoleRun(lab, 'srv1', 'find /tmp /var/tmp -name "*.upload*"')).stdout;
    await Promise.all([
      horizon('/api/glance/images/', '--form-string', `$$originalJSON=${metadata}`, '-F', `data=@${file}`),
      expect.poll(staged, { timeout: MINUTES, interval: 500 }).toMatch(/^\/var\/tmp\//),
    ]);
    expect(await admin.wait(`image show ${NAME}`, 'active')).toMatchObject({ size: SIZE });
    expect(await staged()).toBe('');
  });

  it('may not set the location of an image', async () => {
    const { client, login } = await apiOf(lab);
    const own = { user: NAME, password: PASSWORD, domain: 'campus', project: { id: project } };
    const member = await openSession(client, { ...login, ...own });
    const body = { name: `${NAME}-empty`, disk_format: 'raw', container_format: 'bare' };
    const { id } = await member.request<{ id: string }>('image', { method: 'POST', path: '/images', body });
    const fsid = (await consoleRun(lab, 'srv1', 'ceph fsid')).stdout.trim();
    const url = `rbd://${fsid}/images/${randomUUID()}/snap`;
    await expect(
      member.request('image', {
        method: 'PATCH',
        path: `/images/${id}`,
        headers: { 'content-type': 'application/openstack-images-v2.1-json-patch' },
        body: [{ op: 'add', path: '/locations/-', value: { url, metadata: {} } }],
      }),
    ).rejects.toThrow(/403.*set_image_location/);
    await expect(
      member.request('image', { method: 'POST', path: `/images/${id}/locations`, body: { url } }),
    ).rejects.toThrow(/403.*add_image_location/);
  });
});
