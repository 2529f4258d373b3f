// `cloud:` on a cloud in use: resized courses, renamed objects, the grace period, obstacles and image conversion.
// test/real/cloud-lifecycle.test.ts covers renames, grace period and obstacles on real services.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { systemClock } from '../../lib/system-clock.ts';
import { changeName, isRemoval } from '../../model/cloud-objects.ts';
import type { FakeCloud } from '../testing/fake-cloud.ts';
import { objectCloud } from '../testing/fake-objects.ts';
import { insert, table } from '../testing/fake-state.ts';
import type { Row } from '../testing/fake-state.ts';
import { parseCloudFile } from '../../spec/cloud/check.ts';
import { courseDay } from '../../spec/cloud/courses.ts';
import { graceDaysOf, wantedObjects } from '../../spec/cloud/objects.ts';
import { applyCloud, planCloud } from './cloud-objects.ts';
import type { CloudWork } from './cloud-objects.ts';

vi.setConfig({ testTimeout: 120_000 });

let cloud: FakeCloud;
let directory = '';
let now = '';
beforeEach(async () => {
  cloud = await objectCloud();
  now = '2027-03-01T08:00:00Z';
  directory = mkdtempSync(join(tmpdir(), 'cloud-lifecycle-'));
  writeFileSync(join(directory, 'tiny.img'), 'an image');
});
afterEach(async () => {
  await cloud.close();
  rmSync(directory, { recursive: true });
});

function work(text: string): CloudWork {
  const files = [parseCloudFile(text, join(directory, 'cloud.yaml')).file ?? expect.unreachable(text)];
  return {
    login: { url: `${cloud.url}/identity/v3`, user: 'admin', password: 'secret', project: { name: 'admin' } },
    trust: {},
    owner: 'campus',
    wanted: wantedObjects({ files, networks: [], today: courseDay(Date.parse(now)) }),
    graceDays: graceDaysOf(files),
    stateRoot: join(directory, 'state'),
    clock: {
      ...systemClock,
      now: () => Date.parse(now),
      sleep: async (ms, signal) => systemClock.sleep(ms < 30_000 ? 1 : ms, signal),
    },
    random: (length) => new Uint8Array(length),
    emit: () => undefined,
  };
}

const apply = async (text: string, more: Partial<CloudWork> = {}): Promise<number> =>
  applyCloud({ ...work(text), ...more }, async () => 'yes');
const plan = async (text: string): Promise<readonly string[]> =>
  (await planCloud(work(text))).changes
    .map(
      (change) =>
        `${isRemoval(change) && change.blocked !== undefined ? 'blocked' : change.action} ${changeName(change)}`,
    )
    .toSorted();
const rows = (name: string): readonly Row[] => [...table(cloud.state, name).values()];
const names = (name: string): readonly string[] =>
  rows(name)
    .map((each) => each.name)
    .filter((each) => each !== 'admin')
    .toSorted();
const row = (name: string, what: string): Row =>
  rows(name).find((each) => each.name === what) ?? expect.unreachable(`no ${what}`);
const course = (students: number): string => `courses: { algo: { students: ${students}, until: 2027-07-31 } }\n`;

/** As commit 79f3b233 wrote them: without notes. */
function useOldMarks(): void {
  for (const each of [...cloud.state.tables.keys()].flatMap(rows)) {
    if (typeof each['description'] === 'string') each['description'] = each['description'].split('; ')[0];
    if (Array.isArray(each['tags'])) each['tags'] = each['tags'].filter((tag) => tag === 'hastack:campus');
  }
}

const FULL = `domains: [school]
flavors: { small: { vcpus: 1, ram: 1G } }
images: { tiny: { file: tiny.img } }
volumeTypes: { fast: {} }
users: { anna: { keys: { laptop: ssh-ed25519 AAAA } } }
groups: { staff: { users: [anna] } }
projects:
  physics:
    domain: school
    users: { anna: [member, reader] }
    quota: { instances: 3 }
    networks: { lan: { cidr: 192.168.1.0/24 } }
    routers: { gate: { networks: [lan] } }
    securityGroups: { web: [https] }
    instances: { vm: { image: tiny, flavor: small, networks: [lan] } }
`;
const RENAMEABLE = Object.entries({
  domains: 'school',
  images: 'tiny',
  types: 'fast',
  users: 'anna',
  groups: 'staff',
  projects: 'physics',
  networks: 'lan',
  routers: 'gate',
  security_groups: 'web',
});

describe('a course', () => {
  it.each([
    [9, 10, ['algo-10']],
    [8, 11, ['algo-9', 'algo-10', 'algo-11']],
    [10, 9, []],
  ])('of %i students with old marks keeps every name at %i', async (before, after, added) => {
    await apply(course(before));
    useOldMarks();
    const expected = [...names('projects'), ...added].toSorted();
    await apply(course(after));
    expect([names('projects'), names('users')]).toEqual([expected, expected]);
    expect(cloud.changes.filter((request) => request.startsWith('DELETE'))).toEqual([]);
    expect(await plan(course(after))).toEqual([]);
  });

  it('keeps the project of a student that `projects` adds to', async () => {
    const more = 'projects: { algo-1: { description: Tutor } }';
    await apply(course(1) + more);
    expect((await plan(course(10) + more)).filter((line) => /algo-0?1$/.test(line))).toEqual([]);
  });

  it('disables surplus students, and deletes them only when its last day is over everywhere', async () => {
    await apply(course(2));
    expect(await plan(course(1))).toEqual(['disable project algo-2', 'disable user algo-2']);
    await apply(course(1));
    now = '2027-07-31T23:59:59-12:00';
    expect(await plan(course(1))).toEqual([]);
    now = '2027-08-01T00:00:00-12:00';
    await apply(course(1));
    expect([...names('projects'), ...names('users')]).toEqual([]);
  });

  it('leaves a blocked student blocked, also through a grace period that is undone', async () => {
    await apply(course(2));
    row('users', 'algo-1')['enabled'] = false;
    expect(await plan(course(2))).toEqual([]);
    await apply('graceDays: 7');
    await apply(`graceDays: 7\n${course(2)}`);
    expect(['algo-1', 'algo-2'].map((name) => row('users', name)['enabled'])).toEqual([false, true]);
  });
});

describe('a rename in the cloud', () => {
  it.each([false, true])('changes nothing (marks migrated: %s)', async (migrated) => {
    await apply(FULL);
    if (migrated) useOldMarks();
    expect(await apply(FULL)).toBe(migrated ? RENAMEABLE.length : 0);
    for (const [kind, name] of RENAMEABLE) Object.assign(row(kind, name), { name: `new-${name}` });
    insert(cloud.state, 'projects', { name: 'physics', domain_id: row('domains', 'new-school').id });
    expect(await plan(FULL)).toEqual([]);
    await apply(FULL.replace('web: [https]', 'web: [https], more: [ssh]'));
    expect(row('security_groups', 'more').project_id).toBe(row('projects', 'new-physics').id);
  });

  it.each(RENAMEABLE)('before the marks are migrated deletes and duplicates nothing: %s', async (kind, name) => {
    await apply(FULL);
    useOldMarks();
    const renamed = Object.assign(row(kind, name), { name: 'other' });
    const before = cloud.left();
    await expect(apply(FULL)).rejects.toThrow(/other cannot be removed: it may be the missing/);
    expect(cloud.left()).toEqual(before);
    Object.assign(renamed, { name });
    await apply(FULL);
    expect(await plan(FULL)).toEqual([]);
  });

  it('deletes nothing when an old mark and the name are on different projects', async () => {
    await apply('projects: { p: {} }');
    useOldMarks();
    Object.assign(row('projects', 'p'), { name: 'p-old' });
    insert(cloud.state, 'projects', { name: 'p', domain_id: 'default' });
    expect(await plan('projects: { p: {} }')).toEqual(['blocked project p-old']);
  });

  it('is not confused with a copied description', async () => {
    await apply(FULL);
    const copy = { name: 'copy', description: row('networks', 'lan')['description'], created_at: now };
    for (const { id } of [
      row('projects', 'physics'),
      insert(cloud.state, 'projects', { name: 'q', domain_id: 'default' }),
    ])
      insert(cloud.state, 'networks', { ...copy, project_id: id });
    expect(await plan(FULL)).toEqual([]);
  });

  it('can be followed in the spec', async () => {
    await apply(FULL);
    Object.assign(row('projects', 'physics'), { name: 'optics' });
    expect(await plan(FULL.replace('physics', 'optics'))).toEqual(['update project school/optics']);
  });

  it.each(['a/b, c; name=100%2F', '물리', 'x'.repeat(255)])('is recognised with the name %s', async (name) => {
    const text = `images: { "${name}": { file: tiny.img } }\nvolumeTypes: { "${name}": {} }`;
    await apply(text);
    expect(String(row('types', name)['description']).length).toBeLessThan(256);
    for (const kind of ['images', 'types']) Object.assign(row(kind, name), { name: 'other' });
    expect(await plan(text)).toEqual([]);
  });
});

describe('the grace period', () => {
  const GRACE = 'graceDays: 7\n';

  it('disables after confirmation, and deletes after so many days', async () => {
    await apply('domains: [school]\nprojects: { p: { domain: school } }');
    await expect(applyCloud(work(GRACE), async () => 'not-asked')).rejects.toThrow(
      'disable now, delete after 2027-03-08T08:00:00Z',
    );
    expect(row('projects', 'p')['enabled']).toBe(true);
    await apply(GRACE);
    expect(row('projects', 'p')['enabled']).toBe(false);
    now = '2027-03-08T07:59:59Z';
    expect(await planCloud(work(GRACE))).toMatchObject({
      changes: [],
      retained: [{ until: '2027-03-08T08:00:00Z' }, { found: { key: 'school' } }],
    });
    now = '2027-03-08T08:00:00Z';
    cloud.fail(/DELETE .*projects\/[^/]+$/, 1);
    await expect(apply(GRACE)).rejects.toThrow('answered 500');
    expect(row('projects', 'p')['enabled']).toBe(false);
    await apply(GRACE);
    expect([...names('projects'), ...names('domains')]).toEqual(['Default']);
  });

  it('starts over if somebody enables the project, but not after an interrupted deletion', async () => {
    await apply('projects: { p: {} }');
    await apply(GRACE);
    now = '2027-04-01T00:00:00Z';
    row('projects', 'p')['enabled'] = true;
    expect(await plan(GRACE)).toEqual(['disable project p']);
    (row('projects', 'p')['tags'] as string[]).push('hastack_deleting=yes');
    expect(await plan(GRACE)).toEqual(['delete project p']);
  });

  it('is undone by putting the line back, with the roles that the spec gives now', async () => {
    await apply(FULL);
    await apply(GRACE + FULL.replace(/projects:[^]*/, ''));
    const back = FULL.replace('[member, reader]', 'member');
    expect(await plan(back)).toEqual(['delete role reader of anna in school/physics', 'update project school/physics']);
    await apply(back);
    expect(row('projects', 'physics')).toMatchObject({
      enabled: true,
      tags: ['hastack:campus', 'hastack_name=physics'],
    });
  });
});

describe('an obstacle', () => {
  const SHARED =
    'networks: { lab: { physical: edge, shared: true, cidr: 10.1.0.0/24 } }\nprojects: { p: { routers: { gate: { networks: [lab] } } } }\n';

  it.each(['compute:nova', 'Octavia', '', 'network:router_interface'])(
    'keeps a network and its router when a foreign port is of %j',
    async (owner) => {
      await apply(SHARED);
      const place = { network_id: row('networks', 'lab').id, fixed_ips: [{ subnet_id: row('subnets', 'lab').id }] };
      const { id } = insert(cloud.state, 'routers', { name: 'theirs', project_id: 'other' });
      insert(cloud.state, 'ports', {
        name: 'theirs',
        project_id: 'other',
        device_id: id,
        device_owner: owner,
        ...place,
      });
      const before = cloud.changes.length;
      await expect(apply(SHARED.replaceAll('lab', 'lab2'))).rejects.toThrow(
        /^network lab cannot be removed: .* uses it$/,
      );
      await expect(apply(SHARED.replace('/24', '/23'))).rejects.toThrow(/^subnet .* cannot be removed/);
      expect(cloud.changes.slice(before)).toEqual([]);
    },
  );

  it.each([
    [
      'child project',
      (id: string) => insert(cloud.state, 'projects', { name: 'child', domain_id: 'default', parent_id: id }),
    ],
    [
      'is protected',
      (id: string) => insert(cloud.state, 'images', { name: 'kept', owner: id, protected: true, os_hidden: true }),
    ],
    [
      'is a clone',
      (id: string) => {
        const image = insert(cloud.state, 'images', { name: 'base', owner: id, disk_format: 'raw', stores: 'rbd' });
        return insert(cloud.state, 'volumes', {
          name: 'theirs',
          'os-vol-tenant-attr:tenant_id': 'other',
          attachments: [],
          volume_image_metadata: { image_id: image.id },
        });
      },
    ],
    [
      'uses its security group',
      (id: string) => {
        const group = insert(cloud.state, 'security_groups', {
          name: 'lent',
          project_id: id,
          security_group_rules: [],
        });
        return insert(cloud.state, 'ports', {
          name: 'theirs',
          project_id: 'other',
          device_owner: '',
          security_groups: [group.id],
        });
      },
    ],
    ['immutable', () => Object.assign(row('projects', 'algo-1'), { options: { immutable: true } })],
  ])('leaves its project whole and stops nothing else: %s', async (says, obstruct) => {
    await apply(course(2));
    const { id } = row('projects', 'algo-1');
    insert(cloud.state, 'servers', { name: 'work', project_id: id, tenant_id: id });
    obstruct(id);
    await expect(apply('projects: { next: {} }')).rejects.toThrow(says);
    expect(names('servers')).toEqual(['work']);
    expect(row('users', 'algo-1')['enabled']).toBe(false);
    expect(await plan('projects: { next: {} }')).toEqual(['blocked project algo-1']);
  });

  it('is also the router of a project in its grace period, but not that of a project in the spec', async () => {
    await apply(SHARED);
    expect(await plan('graceDays: 7')).toEqual(['disable project p']);
    await apply('projects: { p: { routers: { gate: {} } } }');
    expect(names('networks')).toEqual([]);
  });

  it('that shows only during a deletion stops nothing else either', async () => {
    await apply('projects: { old: {} }');
    cloud.fail(/DELETE .*projects\/[^/]+$/, 1);
    await expect(apply('projects: { next: {} }')).rejects.toThrow('answered 500');
    expect(names('projects')).toEqual(['next', 'old']);
  });
});

it('imports new qcow2 images into Ceph, also after an interrupted run, and keeps existing ones', async () => {
  const old = 'images:\n  old: { file: tiny.img }\n';
  await apply(old);
  const text = `${old}  new: { file: tiny.img }\n  cd: { file: tiny.img, format: iso }`;
  cloud.fail(/POST .*\/import/, 1);
  await expect(apply(text, { imagesInCeph: true })).rejects.toThrow('answered 500');
  await apply(text, { imagesInCeph: true });
  expect(names('images').map((name) => `${name} ${String(row('images', name)['disk_format'])}`)).toEqual([
    'cd iso',
    'new raw',
    'old qcow2',
  ]);
  expect(await apply(text, { imagesInCeph: true })).toBe(0);
});

it('creates no image whose conversion is refused', async () => {
  const guardConversion = vi.fn<() => Promise<string>>().mockRejectedValue(new Error('no space'));
  await expect(apply('images: { new: { file: tiny.img } }', { imagesInCeph: true, guardConversion })).rejects.toThrow(
    'no space',
  );
  expect(names('images')).toEqual([]);
});

it('never revokes the role that it is logged in with', async () => {
  await apply('users: { anna: {} }\nprojects: { admin: { users: { admin: admin, anna: admin } } }');
  expect(await plan('users: { anna: {} }')).toEqual([expect.stringMatching(/^delete role .*anna/)]);
});

it('does not delete a retired instance that its user is running again', async () => {
  const spec = (instances: string): string => `graceDays: 7
images: { tiny: { file: tiny.img } }
flavors: { small: { vcpus: 1, ram: 512M, disk: 1 } }
projects: { p: { networks: { lan: { cidr: 10.2.0.0/24 } }, instances: { ${instances} } } }`;
  await apply(spec('vm: { image: tiny, flavor: small, networks: [lan] }'));
  const metadata = { hastack_name: 'vm', hastack_retired: '2027-01-01T00:00:00Z' };
  Object.assign(row('servers', 'vm'), { metadata, status: 'VERIFY_RESIZE' });
  expect(await plan(spec(''))).toEqual(['disable instance p/vm']);
  Object.assign(row('servers', 'vm'), { status: 'ERROR', 'OS-EXT-STS:power_state': 1 });
  expect(await plan(spec(''))).toEqual(['disable instance p/vm']);
  Object.assign(row('servers', 'vm'), { status: 'SHUTOFF' });
  expect(await plan(spec(''))).toEqual(['delete instance p/vm']);
});

it("does not give the gateway address of a new provider subnet to a tenant's router", async () => {
  await apply('networks: { lab: { physical: edge, shared: true } }');
  const { id } = insert(cloud.state, 'routers', { name: 'theirs', project_id: 'other' });
  const place = { network_id: row('networks', 'lab').id, fixed_ips: [], device_owner: 'network:router_interface' };
  insert(cloud.state, 'ports', { name: 'theirs', project_id: 'other', device_id: id, ...place });
  await apply('networks: { lab: { physical: edge, shared: true, cidr: 10.1.0.0/24 } }');
  expect([names('subnets'), names('ports')]).toEqual([['lab'], ['theirs']]);
});
