// `cloud:` on real services: renames, the grace period, obstacles and terms. The objects have their own owner,
// so everything else in the cloud stays. Needs deployed twins with Glance in Ceph and no DNS name on the public VIP:
//   HASTACK_TWINS=cluster.yaml npm run real -- test/real/cloud-lifecycle.test.ts
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { openSession } from '../../src/openstack/session.ts';
import { send } from '../../src/operations/cloud/maker.ts';
import { type Item, list } from './support/cloud-contents.ts';
import { MINUTES } from './support/lab-tools.ts';
import { TWINS, type TwinCloud, twinCloud, withCloudFile } from './support/twin-cloud.ts';

const UNCHANGED = 'nothing to change';
const ENDED = '2020-07-31';

const SHARED = `flavors: { life-tiny: { vcpus: 1, ram: 128M, disk: 1 } }
images: { life-blank: { file: blank.raw, format: raw } }
volumeTypes: { life-type: {} }
networks: { life-net: { shared: true, cidr: 10.121.0.0/24 } }
`;
const PROJECT = `projects:
  life-p:
    networks: { life-lan: { cidr: 192.168.12.0/24 } }
    routers: { life-gate: { networks: [life-lan, life-net] } }
    securityGroups: { life-web: [https] }
`;
const INSTANCE =
  '    instances: { life-vm: { image: life-blank, flavor: life-tiny, networks: [life-lan], securityGroups: [life-web] } }\n';
const COURSE = 'courses: { life: { students: 1, until: 2099-07-31 } }\n';
const ALL = SHARED + PROJECT + INSTANCE + COURSE;

let twins: TwinCloud;

describe.skipIf(TWINS === undefined)('objects of a cloud in use', { timeout: 15 * MINUTES }, () => {
  beforeAll(async () => {
    twins = await twinCloud();
    await writeFile(join(twins.directory, 'blank.raw'), Buffer.alloc(2 ** 20));
  });
  afterAll(async () => twins.close());

  it('reports an instance that cannot be scheduled', async () => {
    await expect(hastack('apply', `${ALL.replace('128M', '4T')}quota: { ram: -1 }`)).rejects.toThrow('No valid host');
    expect(await instance()).toMatchObject({ status: 'ERROR' });
  });

  it('replaces that instance, and keeps what was renamed', async () => {
    const renamed = [
      ['identity', 'PATCH', 'project', 'life-p'],
      ['identity', 'PATCH', 'user', 'life-1'],
      ['network', 'PUT', 'network', 'life-lan'],
      ['network', 'PUT', 'router', 'life-gate'],
      ['network', 'PUT', 'security_group', 'life-web'],
    ] as const;
    const ids: string[] = [];
    for (const [service, method, key, name] of renamed) {
      const { id } = await find(service, key, name);
      ids.push(id);
      await api(`${service} ${method} /${key.replace('_', '-')}s/${id}`, { [key]: { name: `${name}-new` } });
    }
    await hastack('apply', ALL);
    expect(await instance()).toMatchObject({ status: 'ACTIVE', tenant_id: ids[0] });
    for (const [service, , key, name] of renamed) expect(ids).toContain((await find(service, key, `${name}-new`)).id);
    expect(await hastack('plan', ALL)).toContain(UNCHANGED);
  });

  it('disables during the grace period, and enables again', async () => {
    const state = async (): Promise<readonly unknown[]> => [
      (await instance())?.['status'],
      (await find('identity', 'project', 'life-1'))['enabled'],
      (await find('identity', 'user', 'life-1-new'))['enabled'],
    ];
    await hastack('apply', `graceDays: 7\n${SHARED}${PROJECT}`);
    expect(await state()).toEqual(['SHUTOFF', false, false]);
    await hastack('apply', `graceDays: 7\n${ALL}`);
    expect(await state()).toEqual(['ACTIVE', true, true]);
    expect(await hastack('plan', ALL)).toContain(UNCHANGED);
  });

  it('keeps what a disabled project uses', async () => {
    await hastack('apply', 'graceDays: 7');
    expect(await hastack('plan', 'graceDays: 7')).toMatch(
      /life-net: kept until[^]*image life-blank: kept until[^]*nothing to change/,
    );
  });

  it('leaves a blocked project and a network with a foreign port, and deletes the rest', async () => {
    const [parent, network] = [
      await find('identity', 'project', 'life-1'),
      await find('network', 'network', 'life-net'),
    ];
    const { port } = await api('network POST /ports', { port: { network_id: network.id } });
    const image = await send<Item>({ session: twins.admin }, 'image POST /images', {
      name: 'life-kept',
      owner: parent.id,
      protected: true,
      os_hidden: true,
      visibility: 'community',
    });
    await expect(hastack('apply', '')).rejects.toThrow(
      /life-1 cannot be removed: image life-kept[^]*life-net cannot be removed: port/,
    );
    expect(await instance()).toBeUndefined();
    await api(`network DELETE /ports/${port?.id}`);
    await twins.admin.request('image', {
      method: 'PATCH',
      path: `/images/${image.id}`,
      headers: { 'content-type': 'application/openstack-images-v2.1-json-patch' },
      body: [{ op: 'replace', path: '/protected', value: false }],
    });
    await hastack('apply', '');
    await expect(api(`image GET /images/${image.id}`)).rejects.toThrow('404');
    expect(await hastack('plan', '')).toContain(UNCHANGED);
  });

  it('extends a course that had ended, or starts a new term', async () => {
    const apply = async (until: string, graceDays: number, ...flags: readonly string[]): Promise<string> => {
      const course = `{ students: 1, until: ${until}, networks: { lan: { cidr: 192.168.13.0/24 } } }`;
      return withCloudFile(twins, 'apply', `name: terms\ngraceDays: ${graceDays}\ncourses: { term: ${course} }`, flags);
    };
    const logIn = async (password: string) =>
      openSession(twins.client, { url: twins.login.url, user: 'term-1', password, project: { name: 'term-1' } });
    const networks = async (password: string): Promise<readonly string[]> =>
      (await list(await logIn(password), ['network', '/networks?name=lan&shared=false', 'networks'])).map(
        ({ id }) => id,
      );
    await apply(ENDED, 0);
    await apply('2098-07-31', 7);
    const first = await studentPassword();
    const [lan = expect.unreachable('no network')] = await networks(first);
    await apply(ENDED, 7);
    await apply('2098-08-31', 7);
    expect(await networks(first)).toEqual([lan]);

    await apply(ENDED, 7);
    await expect(apply('2099-07-31', 0)).rejects.toThrow(/no grace period left[^]*--new-term term/);
    await expect(logIn(first)).rejects.toThrow('401');
    await apply('2099-07-31', 7, '--new-term', 'term');
    await expect(logIn(first)).rejects.toThrow('401');
    const second = await studentPassword();
    expect(await networks(second)).toEqual([expect.not.stringMatching(lan)]);
    await api(`network GET /networks/${lan}`);
    await apply('2099-07-31', 0, '--new-term', 'term');
    await expect(api(`network GET /networks/${lan}`)).rejects.toThrow('404');
    expect(await networks(second)).toHaveLength(1);
    await apply(ENDED, 0);
  });
});

async function studentPassword(): Promise<string> {
  const text = await readFile(join(twins.directory, '.hastack/terms/credentials/users.yaml'), 'utf8');
  return (parse(text) as Record<string, string>)['Default/term-1'] ?? expect.unreachable('no password');
}

async function hastack(command: 'plan' | 'apply', text: string): Promise<string> {
  return withCloudFile(twins, command, `name: life\n${text}`);
}

async function api(request: Parameters<typeof send>[1], body?: unknown): Promise<Readonly<Record<string, Item>>> {
  return send({ session: twins.admin }, request, body);
}

async function find(service: 'identity' | 'network', key: string, name: string): Promise<Item> {
  const [item] = await list(twins.admin, [service, `/${key.replace('_', '-')}s?name=${name}`, `${key}s`]);
  return item ?? expect.unreachable(`there is no ${key} ${name}`);
}

async function instance(): Promise<Item | undefined> {
  return (await list(twins.admin, ['compute', '/servers/detail?all_tenants=1&name=life-vm', 'servers']))[0];
}
