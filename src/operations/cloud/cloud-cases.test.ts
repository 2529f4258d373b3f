// What a cloud holds, where it is not plain: instances of a course, wrong input, services that refuse or are silent, things that go
// while others use them, and an export of what was made by hand. On a server that answers as the services do.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { systemClock } from '../../lib/system-clock.ts';
import type { Clock } from '../../model/clock.ts';
import { changeName, isRemoval, removalText } from '../../model/cloud-objects.ts';
import type { HastackError } from '../../model/error.ts';
import type { FakeCloud } from '../testing/fake-cloud.ts';
import { objectCloud } from '../testing/fake-objects.ts';
import { insert, table } from '../testing/fake-state.ts';
import { checkCloud, parseCloudFile } from '../../spec/cloud/check.ts';
import { wantedObjects } from '../../spec/cloud/objects.ts';
import { writeCloud } from '../../spec/cloud/write.ts';
import { applyCloud, foundInCloud, planCloud } from './cloud-objects.ts';
import type { CloudWork } from './cloud-objects.ts';

vi.setConfig({ testTimeout: 120_000 });

let cloud: FakeCloud;
let directory = '';
beforeEach(async () => {
  cloud = await objectCloud();
  directory = mkdtempSync(join(tmpdir(), 'cloud-cases-'));
  writeFileSync(join(directory, 'tiny.img'), 'an image');
  writeFileSync(join(directory, 'empty.img'), '');
});
afterEach(async () => {
  await cloud.close();
  rmSync(directory, { recursive: true });
});

/** Pauses between attempts are left out; deadlines stay. */
const clock: Clock = { ...systemClock, sleep: async (ms, signal) => systemClock.sleep(ms < 60_000 ? 1 : ms, signal) };

function work(text: string): CloudWork {
  const { file, findings } = parseCloudFile(text, join(directory, 'cloud.yaml'));
  const files = file === undefined ? [] : [file];
  expect([...findings, ...checkCloud(files, undefined)]).toEqual([]);
  return {
    login: { url: `${cloud.url}/identity/v3`, user: 'admin', password: 'secret', project: { name: 'admin' } },
    trust: {},
    owner: 'campus',
    wanted: wantedObjects({ files, networks: [], today: '2027-03-01' }),
    stateRoot: join(directory, 'state'),
    clock,
    random: (length) => new Uint8Array(length),
    emit: () => undefined,
  };
}

const apply = async (text: string, more: Partial<CloudWork> = {}) =>
  applyCloud({ ...work(text), ...more }, async () => 'yes');
const plan = async (text: string) =>
  (await planCloud(work(text))).changes.map(
    (change) => `${change.action} ${isRemoval(change) ? removalText(change) : changeName(change)}`,
  );
const refusal = async (text: string, more: Partial<CloudWork> = {}) =>
  apply(text, more).then(
    () => 'it was done',
    ({ at, message, hint }: HastackError) => `${at?.line}: ${message} | ${hint}`,
  );
const rows = (name: string) => [...table(cloud.state, name).values()];
const row = (name: string, what: string) =>
  rows(name).find((each) => each.name === what) ?? expect.unreachable(`no ${what}`);

const COURSE = `flavors: { small: { vcpus: 1, ram: 1G, disk: 5 } }
images: { tiny: { file: tiny.img } }
users: { anna: { keys: { laptop: ssh-ed25519 AAAA } } }
courses:
  os:
    students: [anna, ben]
    until: 2027-07-31
    networks: { lan: { cidr: 192.168.1.0/24 } }
    instances:
      web: { image: tiny, flavor: small, networks: [lan] }
      db: { image: tiny, flavor: small, networks: [lan], volume: 8 }
`;
const instance = (project: string, name: string) =>
  rows('servers').find((each) => each.name === name && each.project_id === row('projects', project).id) ??
  expect.unreachable(`no ${name}`);

it('starts the instances of each student in her project, with her key, also after an upload that failed', async () => {
  cloud.fail(/images\/[^/]+\/file/, 1);
  expect(await refusal(COURSE)).toMatch(/^2: image tiny/);
  await apply(COURSE);
  expect(await plan(COURSE)).toEqual([]);
  expect(rows('servers')).toHaveLength(4);
  const web = instance('os-anna', 'web');
  const lan = rows('networks').find((each) => each.project_id === web.project_id);
  expect(web).toMatchObject({ imageRef: row('images', 'tiny').id, networks: [{ uuid: lan?.id }] });
  expect(atob(String(web['user_data']))).toBe('#cloud-config\nssh_authorized_keys: ["ssh-ed25519 AAAA"]\n');
  expect(instance('os-ben', 'web')).not.toHaveProperty('user_data');
  expect(instance('os-ben', 'db')).toMatchObject({ block_device_mapping_v2: [{ volume_size: 8, boot_index: 0 }] });
  expect(rows('assignments').filter(({ name }) => name.includes(row('users', 'admin').id))).toEqual([]);
});

it('makes anew only an instance of its own that never ran, and removes none of others', async () => {
  await apply(COURSE);
  const never = { status: 'ERROR', 'OS-SRV-USG:launched_at': null };
  Object.assign(instance('os-anna', 'web'), { status: 'ERROR', name: 'renamed' });
  Object.assign(instance('os-anna', 'db'), { ...never, tags: [], metadata: {} });
  Object.assign(instance('os-ben', 'web'), never);
  expect(await plan(COURSE)).toEqual(['update instance os-ben/web']);
  cloud.fail(/DELETE .*servers/, 1);
  await apply(COURSE);
  expect(instance('os-ben', 'web')['status']).toBe('ACTIVE');
  const fewer = COURSE.replace(/ +db:.*\n/, '');
  expect(await plan(fewer)).toEqual(['delete instance os-ben/db with all that is on its disk']);
  await apply(fewer);
  expect(
    rows('servers')
      .map(({ name }) => name)
      .toSorted(),
  ).toEqual(['db', 'renamed', 'web']);
});

it.each([
  ['none.img', 'no such file'],
  ['empty.img', 'is empty'],
  ['.', 'is not a file'],
  [`tiny.img, checksum: "sha256:${'0'.repeat(64)}"`, 'has the checksum'],
])('makes no image from %s', async (file, says) => {
  expect(await refusal(`images:\n  tiny: { file: ${file} }`)).toMatch(
    new RegExp(`^2: image tiny: .*${says}.*where the image comes from`),
  );
  expect(cloud.changes).toEqual([]);
});

it.each(['users', 'projects'])('does not replace %s whose spelling changes in case or accents', async (kind) => {
  await apply(`${kind}:\n  jose: {}`);
  expect(await refusal(`${kind}:\n  José: {}`)).toMatch(/^2: .*José differs from the existing jose/);
  expect(await plan(`${kind}:\n  jose: {}`)).toEqual([]);
});

it.each(['users:\n  anna: {}', 'projects:\n  p: { users: { anna: member } }', 'groups:\n  g: { users: [anna] }'])(
  'does not take a user of another domain for a new one: %j',
  async (text) => {
    insert(cloud.state, 'users', { name: 'anna', domain_id: insert(cloud.state, 'domains', { name: 'school' }).id });
    expect(await refusal(text)).toMatch(/^2: the user anna is in the domain school, not in Default/);
    expect(cloud.changes).toEqual([]);
    expect(await plan('users: { anna: { domain: school } }')).toEqual([]);
    expect(await plan('users: { anna: { domain: Default } }')).toEqual(['create user anna']);
  },
);

const ROUTED = `networks: { lab: { shared: true, cidr: 10.120.0.0/24 } }
projects:
  p:
    networks: { lan: { cidr: 192.168.1.0/24, subnets: [{ cidr: 192.168.2.0/24 }] } }
    routers: { gate: { networks: [lab], routes: [{ to: 10.20.0.0/16, via: 10.120.0.9 }] } }
`;

it.each([
  [409, 1, 'correct what'],
  [429, 6, 'wait until'],
  [503, 1, 'wait until'],
])('names the line when the cloud says %i, and the next run leaves nothing half-made', async (status, times, hint) => {
  cloud.fail(/add_router_interface/, times, status);
  expect(await refusal(ROUTED)).toMatch(new RegExp(`^5: router p/gate: .* answered ${status}.* ${hint}`));
  await apply(ROUTED);
  expect(await plan(ROUTED)).toEqual([]);
  expect(rows('ports')).toHaveLength(1);
});

it('names the line when the cloud says nothing', async () => {
  cloud.hang(/POST .*routers/);
  // A deadline is over as soon as the request hangs.
  const sleep: Clock['sleep'] = async (_ms, signal) => {
    // oxlint-disable-next-line no-await-in-loop
    while (cloud.changes.at(-1)?.endsWith('routers') !== true) await systemClock.sleep(20, signal);
  };
  expect(await refusal(ROUTED, { clock: { ...clock, sleep } })).toMatch(
    /^5: router p\/gate: .*no answer.*wait until it answers/,
  );
  expect(await plan(ROUTED)).toEqual(['create router p/gate']);
});

it('takes a network from a router with the route over it, and keeps a subnet until no port has an address on it', async () => {
  await apply(ROUTED);
  const [first, second] = ['1', '2'].map((third) => ({
    subnet_id: rows('subnets').find(({ cidr }) => cidr === `192.168.${third}.0/24`)?.id,
  }));
  insert(cloud.state, 'ports', {
    name: 'web',
    device_owner: 'compute:nova',
    device_id: 'vm',
    fixed_ips: [first, second],
  });
  const less = ROUTED.replace(/gate: .*/, 'gate: {} }').replace(/, subnets: .*\]/, '');
  expect(await plan(less)).toEqual([
    'delete subnet p/lan/192.168.2.0/24 cannot be removed: instance vm uses it',
    'update router p/gate',
  ]);
  expect(await refusal(less)).toContain('instance vm uses it');
  expect(rows('ports')).toMatchObject([{ name: 'web', fixed_ips: [first, second] }]);
  row('ports', 'web')['fixed_ips'] = [first];
  await apply(less);
  expect(await plan(less)).toEqual([]);
  expect(rows('ports')).toMatchObject([{ name: 'web', fixed_ips: [first] }]);
});

it('keeps a domain in which somebody made a project', async () => {
  await apply('domains: [school]');
  insert(cloud.state, 'projects', { name: 'mine', domain_id: row('domains', 'school').id });
  expect(await refusal('domains: []')).toContain('domain school cannot be removed: it contains project mine');
  expect(row('domains', 'school')['enabled']).toBe(true);
});

it('exports what was made by hand as a file that is taken, and names what it cannot say', async () => {
  const six = 'networks: { six: { cidr: "2001:db8::/64", mtu: 1300 } }';
  await apply(`${ROUTED}    quota: { routers: 3 }\n  q: { ${six} }\nimages: { tiny: { file: tiny.img } }`);
  const owner = row('projects', 'admin').id;
  Object.assign(row('images', 'tiny'), { visibility: 'shared', owner, os_glance_failed_import: '' });
  Object.assign(row('networks', 'lan'), { shared: true });
  const pools = [{ start: '2001:db8::1', end: '2001:db8::ffff:ffff:ffff:ffff' }];
  Object.assign(row('subnets', 'six'), { gateway_ip: '2001:db8::', allocation_pools: pools, host_routes: [{}] });
  const { text, missing } = writeCloud('old', await foundInCloud(work(ROUTED)));
  expect(await planCloud({ ...work(text), owner: 'old' })).toEqual({ changes: [], retained: [] });
  expect(text).toContain('mtu: 1300');
  expect(text).not.toContain('os_glance');
  expect(missing.join('\n')).toMatch(/^subnet q\/six\S+ its routes for instances\nnetwork p\/lan: its project/);
});

it.each(['{ users: [admin] }', '{}'])("keeps the group that gives the administrator's role: %s", async (ops) => {
  // Without the state, this membership looks as if it had been added by hand.
  await apply('groups: { ops: { users: [admin] } }');
  rmSync(join(directory, 'state'), { recursive: true });
  await apply(`groups: { ops: ${ops}, old: {} }\nprojects: { admin: { groups: { ops: admin, old: admin } } }`);
  const removals = await plan('users: {}');
  expect(removals.join()).toContain('group old');
  expect(removals.join()).not.toContain('ops');
});
