// Load balancers of `cloud:` on the fake cloud. test/real/cloud-balancers.test.ts runs the OVN provider.
import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { systemClock } from '../../lib/system-clock.ts';
import { changeName, isRemoval, removalText } from '../../model/cloud-objects.ts';
import type { FakeCloud } from '../testing/fake-cloud.ts';
import { balancerCloud } from '../testing/fake-octavia.ts';
import { insert, table } from '../testing/fake-state.ts';
import type { Row } from '../testing/fake-state.ts';
import { parseCloudFile } from '../../spec/cloud/check.ts';
import { wantedObjects } from '../../spec/cloud/objects.ts';
import { writeCloud } from '../../spec/cloud/write.ts';
import { applyCloud, foundInCloud, planCloud } from './cloud-objects.ts';
import type { CloudWork } from './cloud-objects.ts';

vi.setConfig({ testTimeout: 120_000 });

let cloud: FakeCloud;
let directory = '';
beforeEach(async () => {
  cloud = await balancerCloud();
  directory = mkdtempSync(join(tmpdir(), 'cloud-balancers-'));
  writeFileSync(join(directory, 'tiny.img'), 'an image');
});
afterEach(async () => {
  await cloud.close();
  rmSync(directory, { recursive: true });
});

const EMPTY = 'networks: { public: { external: true, cidr: 203.0.113.0/24 } }\nprojects:\n  shop:\n    users: {}\n';
const BASE = `${EMPTY}    networks: { lan: { cidr: 192.168.1.0/24 } }
    routers: { gate: { external: public, networks: [lan] } }
`;
const HTTP = '{ port: 80, members: [192.168.1.101, 192.168.1.102] }';
const spec = (listeners = HTTP, more = 'floatingIp: public'): string =>
  `${BASE}    loadBalancers: { web: { network: lan, listeners: [${listeners}], ${more} } }\n`;
const PARTS = ['loadbalancers', 'listeners', 'pools', 'members', 'healthmonitors', 'floatingips'];

function work(text: string): CloudWork {
  const files = [parseCloudFile(text, join(directory, 'cloud.yaml')).file ?? expect.unreachable(text)];
  return {
    login: { url: `${cloud.url}/identity/v3`, user: 'admin', password: 'secret', project: { name: 'admin' } },
    trust: {},
    owner: 'campus',
    wanted: wantedObjects({ files, networks: [], today: '' }),
    stateRoot: join(directory, 'state'),
    clock: { ...systemClock, sleep: async (ms, signal) => systemClock.sleep(ms < 30_000 ? 1 : ms, signal) },
    random: (length) => new Uint8Array(length),
    emit: () => undefined,
  };
}

async function plan(text: string): Promise<readonly string[]> {
  return (await planCloud(work(text))).changes.map((change) => {
    if (isRemoval(change)) return `- ${removalText(change)}`;
    if (change.action === 'create') return `+ ${changeName(change)}`;
    return `~ ${changeName(change)} ${change.fields.map(({ field }) => field).join()}`;
  });
}

/** Also checks that a second plan is empty. */
async function apply(text: string): Promise<void> {
  await applyCloud(work(text), async () => 'yes');
  expect(await plan(text)).toEqual([]);
}

const rows = (name: string): readonly Row[] => [...table(cloud.state, name).values()];
const first = (name: string): Row => rows(name)[0] ?? expect.unreachable(`no ${name}`);
const counts = (): readonly number[] => PARTS.map((name) => rows(name).length);
const addresses = (): readonly unknown[] => rows('members').map(({ address }) => address);
const copyByUser = (name: string, fields: object): Row =>
  insert(cloud.state, name, { ...first(name), id: randomUUID(), tags: [], ...fields });

describe('a declared load balancer', () => {
  it('is created with its parts, one change at a time', async () => {
    await apply(spec(`${HTTP}, { port: 80, protocol: udp, members: [192.168.1.101], memberPort: 53 }`));
    expect(counts()).toEqual([1, 2, 2, 3, 2, 1]);
    const { project_id: project, vip_port_id: port, vip_subnet_id: subnet } = first('loadbalancers');
    expect(rows('projects').find(({ id }) => id === project)?.name).toBe('shop');
    expect(first('floatingips')).toMatchObject({ project_id: project, port_id: port });
    expect(first('pools')).toMatchObject({ protocol: 'TCP', lb_algorithm: 'SOURCE_IP_PORT' });
    expect(rows('members')[2]).toMatchObject({ protocol_port: 53, subnet_id: subnet });
    expect(rows('healthmonitors')).toMatchObject([{ type: 'TCP' }, { type: 'UDP-CONNECT', delay: 3 }]);
  });

  it('is finished by the next run, whichever request failed', async () => {
    for (const name of PARTS) {
      cloud.fail(new RegExp(`^POST .*/${name}$`), 1);
      await expect(apply(spec())).rejects.toThrow(`${name} answered 500`);
    }
    Object.assign(first('loadbalancers'), { provisioning_status: 'PENDING_UPDATE', reads: 0 });
    expect(await plan(spec())).toEqual(['~ load balancer shop/web status', '+ floating IP shop/web/public']);
    await apply(spec());
    expect(counts()).toEqual([1, 1, 1, 2, 1, 1]);
  });

  it('follows an instance to its new address', async () => {
    const text = `${spec('{ port: 80, members: [vm] }')}    instances: { vm: { image: tiny, flavor: small, networks: [lan] } }
flavors: { small: { vcpus: 1, ram: 1G } }\nimages: { tiny: { file: tiny.img } }`;
    await apply(text);
    const before = addresses();
    Object.assign(first('servers'), { status: 'ERROR', 'OS-SRV-USG:launched_at': null });
    await apply(text);
    expect(addresses()).not.toEqual(before);
    expect(first('servers')['addresses']).toEqual({ lan: addresses().map((addr) => ({ addr })) });
    await expect(apply(text.replace('[vm]', '[vn]'))).rejects.toThrow('the cloud has no instance shop/vn');
  });

  it('gets new members before it loses old ones', async () => {
    await apply(spec());
    const from = cloud.changes.length;
    await apply(spec(HTTP.replace('102', '103')));
    expect(cloud.changes.slice(from).map((change) => change.split(' ')[0])).toEqual(['POST', 'DELETE']);
    expect(addresses()).toEqual(['192.168.1.101', '192.168.1.103']);
  });

  it('has no OVN monitor on an address while a member with it is deleted', async () => {
    await apply(spec(`${HTTP}, ${HTTP.replace('80', '443')}`));
    const from = cloud.changes.length;
    await apply(spec(HTTP));
    const changes = cloud.changes
      .slice(from)
      .map((change) => /^(\w+) .*\/([a-z]+s)\b/.exec(change)?.slice(1).join(' '));
    expect(changes.slice(0, 3)).toEqual(['DELETE healthmonitors', 'DELETE healthmonitors', 'DELETE members']);
    expect(changes).toContain('POST healthmonitors');
    expect(counts()).toEqual([1, 1, 1, 2, 1, 1]);
  });

  it('changes pool and monitor in place, and replaces them for another protocol', async () => {
    const amphora = (more: string): string => spec(HTTP.replace('}', `, ${more} }`), 'provider: amphora');
    await apply(amphora('monitor: true'));
    const [pool, monitor] = [first('pools'), first('healthmonitors')];
    await apply(amphora('persistence: source-ip, algorithm: least-connections, monitor: { interval: 9s }'));
    expect(pool).toMatchObject({ lb_algorithm: 'LEAST_CONNECTIONS', session_persistence: { type: 'SOURCE_IP' } });
    expect(monitor).toMatchObject({ delay: 9, timeout: 9 });
    await apply(amphora('monitor: { path: /up }'));
    expect(rows('healthmonitors')).toMatchObject([{ type: 'HTTP', url_path: '/up', pool_id: pool.id }]);
    await apply(amphora('proxyProtocol: v2, monitor: false'));
    expect(first('pools')).toMatchObject({ protocol: 'PROXYV2' });
    expect(counts()).toEqual([1, 1, 1, 2, 0, 0]);
  });

  it.each([
    ['provider: amphora, floatingIp: public', 'cannot change its provider'],
    ['floatingIp: public, floatingAddress: 203.0.113.7', 'cannot change its address'],
  ])('is not replaced for %s', async (more, says) => {
    await apply(spec());
    await expect(apply(spec(HTTP, more))).rejects.toThrow(says);
    expect(cloud.changes.filter((change) => change.startsWith('DELETE'))).toEqual([]);
  });

  it('keeps its floating IP when it is renamed, or deleted by hand', async () => {
    await apply(spec());
    const ip = first('floatingips');
    first('loadbalancers').name = 'www';
    expect(await plan(spec())).toEqual([]);
    const renamed = spec().replace('web:', 'www:');
    await apply(renamed);
    Object.assign(first('loadbalancers'), { provisioning_status: 'PENDING_DELETE', reads: 0 });
    await apply(renamed);
    expect(rows('floatingips')).toMatchObject([{ id: ip.id, port_id: first('loadbalancers')['vip_port_id'] }]);
  });

  it('has a quota, which returns to the default', async () => {
    await apply(`${BASE}    quota: { loadBalancers: 2, cores: 4 }`);
    await apply(`${BASE}    quota: { cores: 4 }`);
    expect(rows('balancer_quotas').map((quota) => quota['load_balancer'])).toEqual([2, -1]);
  });

  it('is named by an export, which does not need Octavia', async () => {
    await apply(spec());
    const { text, missing } = writeCloud('copy', await foundInCloud(work(BASE)));
    expect(text).not.toContain('loadBalancers');
    expect(missing.join()).toContain('load balancer shop/web');
  });
});

describe('ERROR', () => {
  it('is reported, and a load balancer without listeners is replaced', async () => {
    insert(cloud.state, 'failing', { name: 'loadbalancers' });
    await expect(apply(spec())).rejects.toThrow('(web) is in ERROR');
    table(cloud.state, 'failing').clear();
    await apply(spec());
    expect(counts()).toEqual([1, 1, 1, 2, 1, 1]);
  });

  it('does not cost a load balancer that has listeners', async () => {
    await apply(spec());
    first('loadbalancers')['provisioning_status'] = 'ERROR';
    await expect(apply(spec())).rejects.toThrow('load balancer shop/web: it is in ERROR');
    expect(counts()).toEqual([1, 1, 1, 2, 1, 1]);
    await apply(BASE);
  });

  it.each(['listeners', 'pools', 'members', 'healthmonitors'])('of %s is reported, then repaired', async (name) => {
    insert(cloud.state, 'failing', { name });
    await expect(apply(spec())).rejects.toThrow('one of its parts in ERROR');
    table(cloud.state, 'failing').clear();
    await apply(spec());
    expect(rows(name).map((row) => row['provisioning_status'])).not.toContain('ERROR');
  });
});

describe("somebody else's objects", () => {
  it('stay in a load balancer of the spec', async () => {
    await apply(spec(HTTP, 'provider: amphora'));
    const member = copyByUser('members', { address: '192.168.1.200' });
    const listener = copyByUser('listeners', { protocol_port: 22 });
    await apply(spec('{ port: 80, members: [] }', 'provider: amphora'));
    await expect(apply(spec('{ port: 80, members: [], proxyProtocol: v1 }', 'provider: amphora'))).rejects.toThrow(
      'parts that hastack did not create',
    );
    await apply(spec('{ port: 81, members: [] }', 'provider: amphora'));
    expect(rows('members')).toEqual([member]);
    expect(rows('listeners')).toMatchObject([listener, { protocol_port: 81 }]);
  });

  it('are named before their load balancer is removed', async () => {
    await apply(spec(HTTP, 'provider: amphora'));
    copyByUser('members', { address: '192.168.1.200' });
    copyByUser('listeners', { protocol_port: 22, l7policies: [{ id: 'redirect' }] });
    const pool = copyByUser('pools', { name: 'spare', listener_id: null });
    copyByUser('members', { address: '192.168.1.201', pool_id: pool.id });
    copyByUser('healthmonitors', { pool_id: pool.id });
    expect(await plan(BASE)).toEqual([
      '- load balancer shop/web with 2 listeners; users added 1 listener (tcp:22), 1 pool (spare), ' +
        '2 members (192.168.1.200:80, 192.168.1.201:80), 1 health monitor, 1 L7 policy',
    ]);
  });

  it('are adopted by name, and lose only what hastack added', async () => {
    await apply(spec());
    for (const row of PARTS.flatMap(rows)) Object.assign(row, { tags: [], description: '' });
    expect(await plan(spec())).toEqual([]);
    await apply(spec(`${HTTP}, { port: 443, members: [192.168.1.101] }`));
    expect(await plan(BASE)).toEqual(['- listener shop/web/tcp:443']);
    await expect(apply(BASE)).rejects.toThrow('would cut off its address');
    expect(counts()).toEqual([1, 2, 2, 3, 2, 1]);
    table(cloud.state, 'healthmonitors').delete(first('healthmonitors').id);
    await apply(BASE);
    expect(counts()).toEqual([1, 1, 1, 2, 0, 1]);
    expect((await plan(EMPTY)).join()).toContain('network shop/lan cannot be removed: load balancer web');
  });

  it('keep a floating IP that was moved to them', async () => {
    await apply(spec());
    first('floatingips')['port_id'] = 'theirs';
    await expect(apply(spec())).rejects.toThrow('somebody has moved it to port theirs');
    await apply(BASE);
    expect(rows('floatingips')).toMatchObject([{ port_id: 'theirs' }]);
  });

  it('do not stop a cloud whose Octavia refuses this administrator', async () => {
    cloud.fail(/load-balancer/, Number.POSITIVE_INFINITY, 403);
    await apply(`${BASE}    quota: { cores: 4 }`);
    await expect(apply(spec())).rejects.toThrow('403');
  });
});

describe('removal', () => {
  it("takes the network in the same run, despite the amphorae's ports", async () => {
    await apply(spec());
    const { id } = first('loadbalancers');
    const amphora = insert(cloud.state, 'amphorae', { name: '', loadbalancer_id: id });
    const vip = rows('ports').find(({ name }) => name.endsWith(id));
    insert(cloud.state, 'ports', { ...vip, id: 'vrrp', name: `octavia-lb-vrrp-${amphora.id}`, project_id: 'service' });
    expect(await plan('networks: { public: { external: true, cidr: 203.0.113.0/24 } }')).toEqual([
      '- project shop with 1 load balancer (web)',
    ]);
    expect(await plan(EMPTY)).toEqual([
      '- floating IP shop/web/public with the address 203.0.113.100',
      '- load balancer shop/web with 1 listener',
      '- router shop/gate',
      '- network shop/lan',
    ]);
    await apply(EMPTY);
    expect(counts()).toEqual([0, 0, 0, 0, 0, 0]);
  });
});
