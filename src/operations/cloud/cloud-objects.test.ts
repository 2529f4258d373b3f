// A cloud is made as a file says, on a server that answers as the services do: once, then nothing is left to do; what
// somebody changed is named and mended, what somebody made is left alone, and what may go is asked.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { changeName, isRemoval, removalText } from '../../model/cloud-objects.ts';
import type { ObjectChange } from '../../model/cloud-objects.ts';
import { HastackError } from '../../model/error.ts';
import type { RunEvent } from '../../model/event.ts';
import { systemClock } from '../../lib/system-clock.ts';
import { insert, table } from '../testing/fake-state.ts';
import type { Row } from '../testing/fake-state.ts';
import { objectCloud } from '../testing/fake-objects.ts';
import type { FakeCloud } from '../testing/fake-cloud.ts';
import { parseCloudFile } from '../../spec/cloud/check.ts';
import { wantedObjects } from '../../spec/cloud/objects.ts';
import { writeCloud } from '../../spec/cloud/write.ts';
import { applyCloud, foundInCloud, planCloud } from './cloud-objects.ts';
import type { CloudWork, MayRemove } from './cloud-objects.ts';

const SPEC = `
domains: [school]
flavors:
  m1.small: { vcpus: 1, ram: 2G, disk: 20 }
  gpu: { vcpus: 8, ram: 32G, properties: { 'pci_passthrough:alias': 'a100:1' }, projects: [physics] }
images:
  tiny: { file: tiny.img, guest: linux, firmware: uefi, agent: true }
volumeTypes: { fast: { properties: { volume_backend_name: ceph } } }
networks:
  public: { physical: external, external: true, cidr: 203.0.113.0/24, gateway: 203.0.113.1, pool: 203.0.113.100-203.0.113.199 }
  lab: { physical: external, vlan: 120, shared: true, cidr: 10.120.0.0/24 }
quota: { instances: 5, volumes: 7, networks: 3 }
users:
  anna: { email: anna@example.org, enabled: true, keys: { laptop: ssh-ed25519 AAAAC3Nza anna@laptop } }
groups: { teachers: { users: [anna] } }
projects:
  physics:
    description: Optics
    users: { anna: [member, reader] }
    groups: { teachers: member }
    networks: { lan: { cidr: 192.168.10.0/24, dns: [10.10.1.1] }, inner: { cidr: 192.168.11.0/24 } }
    routers:
      gate: { external: public, networks: [lan, lab], routes: [{ to: 10.20.0.0/16, via: 192.168.10.254 }] }
      plain: { external: public, snat: false, address: 203.0.113.90, networks: [inner] }
    securityGroups: { default: [ping, ssh], web: [https, tcp 8000-8010 from 10.0.0.0/8] }
courses:
  algorithms: { students: 2, until: 2027-07-31, networks: { lan: { cidr: 192.168.1.0/24 } } }
`;

// Hundreds of requests each: a busy machine takes its time.
vi.setConfig({ testTimeout: 120_000, hookTimeout: 60_000 });

let cloud: FakeCloud;
let directory = '';
beforeEach(async () => {
  cloud = await objectCloud();
  directory = mkdtempSync(join(tmpdir(), 'cloud-objects-'));
  writeFileSync(join(directory, 'tiny.img'), 'an image');
});
afterEach(async () => {
  await cloud.close();
  rmSync(directory, { recursive: true });
});

function work(text = SPEC, today = '2027-03-01'): CloudWork {
  const { file, findings } = parseCloudFile(text, join(directory, 'cloud.yaml'));
  expect(findings).toEqual([]);
  return {
    login: { url: `${cloud.url}/identity/v3`, user: 'admin', password: 'secret', project: { name: 'admin' } },
    trust: {},
    owner: 'campus',
    wanted: wantedObjects({ files: file === undefined ? [] : [file], networks: [], today }),
    stateRoot: join(directory, 'state'),
    clock: systemClock,
    random: (length) => new Uint8Array(length).fill(7),
    emit: () => undefined,
  };
}

const never: MayRemove = () => Promise.reject(new Error('nothing is to be removed'));
const told = ({ changes }: { readonly changes: readonly ObjectChange[] }): readonly string[] =>
  changes.map((change) => {
    if (isRemoval(change)) return `- ${removalText(change)}`;
    if (change.action === 'create') return `+ ${changeName(change)}`;
    return `~ ${changeName(change)}: ${change.fields.map(({ field }) => field).join(', ')}`;
  });

function row(name: string, what: string): Row {
  const found = [...table(cloud.state, name).values()].find((each) => each.name === what);
  if (found === undefined) throw new Error(`there is no ${what} among ${name}`);
  return found;
}

describe('what a cloud holds', () => {
  it('is made, and then there is nothing to do', async () => {
    const notes: RunEvent[] = [];
    const made = await applyCloud({ ...work(), emit: (event) => notes.push(event) }, never);
    expect(notes).toContainEqual({
      event: 'note',
      message: expect.stringMatching(/a route to inner: 192\.168\.11\.0\/24 via 203\.0\.113\.90$/) as string,
    });
    expect(made).toBe(work().wanted.length);
    expect(told(await planCloud(work()))).toEqual([]);
    const before = cloud.changes.length;
    expect(await applyCloud(work(), never)).toBe(0);
    expect(cloud.changes.length).toBe(before);
    expect(row('images', 'tiny')).toMatchObject({
      size: 8,
      hw_firmware_type: 'uefi',
      hw_machine_type: 'q35',
      hw_qemu_guest_agent: 'yes',
    });
    expect(row('routers', 'plain')['external_gateway_info']).toMatchObject({ enable_snat: false });
    expect(readFileSync(join(directory, 'state', 'credentials', 'users.yaml'), 'utf8')).toMatch(
      /^Default\/anna: \S+$/m,
    );
  });

  it('is finished by the next run when the first one was stopped anywhere', async () => {
    const steps = ['v3/users', 'quotas/', 'os-extra_specs', '/images/[^/]+/file', 'POST .*/subnets', 'add_router_interface', 'security-group-rules']; // prettier-ignore
    for (const step of steps) {
      cloud.fail(new RegExp(step), 1);
      // oxlint-disable-next-line no-await-in-loop
      await expect(applyCloud(work(), never)).rejects.toThrow(/answered 500: broken for the test/);
    }
    await applyCloud(work(), never);
    expect(told(await planCloud(work()))).toEqual([]);
    for (const name of ['networks', 'routers', 'images', 'flavors']) {
      const names = [...table(cloud.state, name).values()].map((each) => `${each.project_id} ${each.name}`);
      expect(new Set(names).size, name).toBe(names.length);
    }
  });

  it('has IPv6 beside IPv4, also on a network whose router is there, and after a run that was stopped', async () => {
    await applyCloud(work(), never);
    const six = SPEC.replace(
      'cidr: 192.168.11.0/24 }',
      'cidr: 192.168.11.0/24, subnets: [{ cidr: 2001:db8:11::/64 }] }',
    );
    expect(told(await planCloud(work(six)))).toEqual(['+ subnet physics/inner/2001:db8:11::/64']);
    cloud.fail(/add_router_interface/, 1);
    await expect(applyCloud(work(six), never)).rejects.toThrow(/answered 500/);
    expect(told(await planCloud(work(six)))).toEqual(['~ router physics/plain: networks']);
    await applyCloud(work(six), never);
    expect(told(await planCloud(work(six)))).toEqual([]);
    const [router, network] = [row('routers', 'plain').id, row('networks', 'inner').id];
    const sides = [...table(cloud.state, 'ports').values()].filter((port) => port['device_id'] === router);
    const subnets = [...table(cloud.state, 'subnets').values()].filter((each) => each['network_id'] === network);
    expect(sides.map((port) => port['fixed_ips'])).toEqual(subnets.map(({ id }) => [{ subnet_id: id }]));
    expect(subnets).toHaveLength(2);
    expect(subnets[1]).toMatchObject({ ip_version: 6, ipv6_ra_mode: 'slaac' });
  });

  it('names what somebody changed, and mends it', async () => {
    await applyCloud(work(), never);
    Object.assign(row('flavors', 'm1.small'), { ram: 4096 });
    Object.assign(row('flavors', 'gpu'), { extra_specs: { other: '1' } });
    Object.assign(row('images', 'tiny'), { hw_firmware_type: 'bios' });
    Object.assign(row('projects', 'physics'), { description: '' });
    Object.assign(row('users', 'anna'), { enabled: false });
    Object.assign(row('types', 'fast'), { extra_specs: {} });
    Object.assign(row('networks', 'lab'), { shared: false });
    Object.assign(row('subnets', 'inner'), { enable_dhcp: false });
    Object.assign(row('routers', 'plain'), { external_gateway_info: null });
    Object.assign(row('routers', 'gate'), { routes: [] });
    row('security_groups', 'web')['security_group_rules'] = [];
    Object.assign(row('quota_sets', row('projects', 'physics').id), { instances: 99 });
    table(cloud.state, 'keypairs').clear();
    expect(told(await planCloud(work())).toSorted()).toEqual([
      '+ key pair anna/laptop',
      '~ flavor gpu: properties',
      '~ flavor m1.small: ram',
      '~ image tiny: properties',
      '~ network lab: shared',
      '~ project physics: description',
      '~ quota physics: instances',
      '~ router physics/gate: routes',
      '~ router physics/plain: external, snat, address',
      '~ security group physics/web: allowed',
      '~ subnet physics/inner/192.168.11.0/24: dhcp',
      '~ user anna: enabled',
      '~ volume type fast: properties',
    ]);
    await applyCloud(work(), never);
    expect(told(await planCloud(work()))).toEqual([]);
  });

  it('leaves alone what somebody made, and asks before what it made itself goes', async () => {
    await applyCloud(work(), never);
    const student = row('projects', 'algorithms-1');
    insert(cloud.state, 'servers', { name: 'web', project_id: student.id });
    for (const name of ['projects', 'networks', 'flavors', 'users']) insert(cloud.state, name, { name: 'mine', domain_id: 'default', 'os-flavor-access:is_public': true, shared: false }); // prettier-ignore
    const after = work(SPEC.replace('  gpu:', '  gpu2:'), '2027-08-01');
    const removals = [
      '- flavor gpu',
      '- user algorithms-2',
      '- user algorithms-1',
      '- project algorithms-2',
      '- project algorithms-1 with 1 instance (web)',
    ];
    expect(told(await planCloud(after)).toSorted()).toEqual([...removals, '+ flavor gpu2'].toSorted());
    const asked: string[] = [];
    const no: MayRemove = async (all) => {
      asked.push(...told({ changes: all }));
      return 'no';
    };
    expect(await applyCloud(after, no)).toBe(1);
    expect(asked.toSorted()).toEqual(removals.toSorted());
    const refused = applyCloud(after, async () => 'not-asked');
    await expect(refused).rejects.toThrow(/project algorithms-1 with 1 instance \(web\)/);
    expect(row('projects', 'algorithms-1').id).toBe(student.id);
  });

  it('takes away the rights that it gave and the file no longer gives, and no others', async () => {
    await applyCloud(work(), never);
    const [role, person, project] = [row('roles', 'admin'), row('users', 'anna'), row('projects', 'physics')];
    const byHand = { role: { id: role.id }, user: { id: person.id }, scope: { project: { id: project.id } } };
    insert(cloud.state, 'assignments', { name: 'by hand', ...byHand });
    const after = work(SPEC.replace('[member, reader]', 'member').replace('users: [anna]', 'users: []'));
    const taken = ['- membership of anna in teachers', '- role reader of anna in physics'];
    expect(told(await planCloud(after)).toSorted()).toEqual(taken);
    await applyCloud(after, async () => 'no');
    expect(told(await planCloud(after)).toSorted()).toEqual(taken);
    await applyCloud(after, async () => 'yes');
    expect(told(await planCloud(after))).toEqual([]);
    expect(row('assignments', 'by hand')).toMatchObject(byHand);
  });

  it('takes away keys and limits that it gave, one by one', async () => {
    await applyCloud(work(), never);
    insert(cloud.state, 'keypairs', { name: 'mine', user_id: row('users', 'anna').id, public_key: 'ssh-rsa AAAA' });
    const physics = row('projects', 'physics').id;
    Object.assign(row('quota_sets', physics), { cores: 64 });
    for (const name of ['a', 'b']) insert(cloud.state, 'servers', { name, project_id: physics });
    const fewer = SPEC.replace(/, keys: [^\n]*/, ' }').replace('volumes: 7, networks: 3', 'volumes: 7');
    const taken = [
      '- key pair anna/laptop',
      ...['algorithms-1', 'algorithms-2', 'physics'].map((name) => `- quota ${name}/networks`),
    ];
    expect(told(await planCloud(work(fewer))).toSorted()).toEqual(taken);
    await applyCloud(work(fewer), async () => 'yes');
    expect(told(await planCloud(work(fewer)))).toEqual([]);
    expect([...table(cloud.state, 'keypairs').values()].map(({ name }) => name)).toEqual(['mine']);
    expect(row('network_quotas', physics)).toMatchObject({ network: 100 });
    await applyCloud(work(fewer.replace(/^quota:.*$/m, '')), async () => 'yes');
    expect(row('quota_sets', physics)).toMatchObject({ instances: 10, volumes: 10, cores: 64 });
    expect(told(await planCloud(work(fewer.replace(/^quota:.*$/m, ''))))).toEqual([]);
  });

  it('is written down as a file that makes the same in an empty cloud', async () => {
    const text = SPEC.replace('courses:', 'courses2:').replace(/courses2:[^]*/, '');
    await applyCloud(work(text), never);
    const written = writeCloud('campus', await foundInCloud(work(text)));
    expect(written.missing).toEqual([expect.stringMatching(/^the data of image tiny: openstack image save/)]);
    expect(written.text).not.toMatch(/admin/);
    expect(told(await planCloud(work(written.text)))).toEqual([]);
    await cloud.close();
    cloud = await objectCloud();
    mkdirSync(join(directory, 'images'));
    writeFileSync(join(directory, 'images', 'tiny.qcow2'), 'an image');
    await applyCloud(work(written.text), never);
    // Where it is not known that the written file gave more limits, all of them as they were.
    expect(told(await planCloud({ ...work(text), stateRoot: join(directory, 'elsewhere') }))).toEqual([]);
    expect(writeCloud('campus', await foundInCloud(work(text))).text).toBe(written.text);
  });

  it('says that it does not answer, and changes nothing', async () => {
    for (const [request, says] of [
      ['GET /network', /the cloud could not be read: network GET \/\w+ answered 500/],
      ['auth/tokens', /identity .* answered 500/],
    ] as const) {
      cloud.fail(new RegExp(request), 1);
      // oxlint-disable-next-line no-await-in-loop
      const error: unknown = await applyCloud(work(), never).catch((each: unknown) => each);
      expect(error).toMatchObject({ code: 'unreachable', message: expect.stringMatching(says) as string });
    }
    expect(cloud.changes).toEqual([]);
  });

  it('names `state pull` when the password is refused', async () => {
    cloud.fail(/auth\/tokens/, Infinity, 401);
    await expect(applyCloud(work(), never)).rejects.toMatchObject({
      hint: expect.stringContaining('hastack state pull') as string,
    });
  });

  it('says what is wrong with its place in the file', async () => {
    const wrong = async (from: string, to: string): Promise<string> => {
      const error: unknown = await applyCloud(work(SPEC.replace(from, to)), never).catch((each: unknown) => each);
      expect(error).toBeInstanceOf(HastackError);
      const { message, at } = error as HastackError;
      return `${message} | ${SPEC.replace(from, to).split('\n')[(at?.line ?? 0) - 1]?.trim().split(':')[0]}`;
    };
    expect(await wrong('users: { anna: [member', 'users: { otto: [member')).toMatch(
      /^the cloud has no user otto\n[^]* \| users$/,
    );
    expect(await wrong('[member, reader]', '[membre]')).toMatch(/^the cloud has no role membre \| users$/);
    expect(await wrong('file: tiny.img', 'file: none.img')).toMatch(/^image tiny: .*none\.img.* \| tiny$/);
    await applyCloud(work(), never);
    const physics = row('projects', 'physics').id;
    for (const name of ['a', 'b']) insert(cloud.state, 'servers', { name, project_id: physics });
    expect(await wrong('instances: 5', 'instances: 1')).toMatch(/quota physics: .*already used and reserved 2/);
  });
});
