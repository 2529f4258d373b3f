// The limits on an ordinary member. Every URL leads to url-server.mjs inside the lab. A small tmpfs stands in for a
// nearly full disk: what is refused would fit into it, but not beside the reserve. Needs the twins `tenant-limits`.
//   HASTACK_DEPLOY=tenant-limits npm run real -- test/real/tenant-limits.test.ts
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { consoleRun } from '../../src/lab/console.ts';
import type { Lab } from '../../src/lab/context.ts';
import { inLab } from '../../src/lab/namespace.ts';
import { standInAddress, vantageAddress } from '../../src/lab/topology.ts';
import type { Session } from '../../src/openstack/session.ts';
import { MINUTES, run, scratch, until } from './support/lab-tools.ts';
import { SPEC, TWINS, healthy } from './support/running-twins.ts';
import { type StockClient, labOf, stockClient } from './support/stock-client.ts';
import { createAccount } from './support/tenant/account.ts';
import { RESIDENT, loadState, saveState } from './support/tenant/state.ts';
import { tenantClient, tenantSession } from './support/tenant/tenant.ts';
import { apiOf } from './support/twin-cloud.ts';

const HOST = 'srv1';
const DISK_MIB = 64;
const TOO_LARGE_MIB = 60;
const INTERNAL = /internal address of the cloud/;
const NO_SPACE = 'too little free disk space';
const SOON = { timeout: 3 * MINUTES, interval: 2000 };

let lab: Lab;
let member: StockClient;
let api: Session;
let [directory, external, allowed, closed, log, name] = ['', '', '', '', '', ''];

describe.skipIf(TWINS === undefined)('a member', { timeout: 15 * MINUTES }, () => {
  beforeAll(async () => {
    lab = await labOf(SPEC);
    const state = (await loadState(lab)) ?? (await createAccount(lab));
    await saveState(lab, state);
    [directory, external, member] = [await scratch(), state.externalNetwork, tenantClient(lab)];
    api = await tenantSession(lab, (await apiOf(lab)).client);
    [allowed, closed] = [vantageAddress(lab.cluster, 'management'), standInAddress(lab.cluster, 'management')];
    const [, bridge = ''] = (await inside('ip', '-o', 'address', 'show', 'to', allowed)).split(/\s+/);
    await inside('ip', 'address', 'replace', `${closed}/24`, 'dev', bridge);
    const script = join(import.meta.dirname, 'support/url-server.mjs');
    const [program, ...words] = inLab(lab.names, [process.execPath, script, allowed, closed]);
    const server = spawn(program, words, { stdio: ['ignore', 'pipe', 'inherit'] });
    server.stdout.on('data', (part: Buffer) => (log += part.toString()));
    await until('the server listens', 60, async () => log.includes(closed));
    // Only the guards keep the services from it.
    await on(`curl -sSf --noproxy '*' http://${closed}/`);
    return async () => {
      server.kill();
      member.close();
      await inside('ip', 'address', 'delete', `${closed}/24`, 'dev', bridge);
      await rm(directory, { recursive: true });
    };
  }, 10 * MINUTES);

  beforeEach(() => {
    [log, name] = ['', `limits-${randomUUID().slice(0, 8)}`];
  });

  it('urls: Heat fetches no template from an internal address', async () => {
    const create = async (stack: string, url: string) => {
      const nested = { type: 'AWS::CloudFormation::Stack', properties: { TemplateURL: url } };
      const file = join(directory, 'stack.json');
      await writeFile(file, JSON.stringify({ heat_template_version: '2021-04-16', resources: { nested } }));
      removeLater(`stack delete --yes --wait ${stack}`);
      return member.run(`stack create --wait --template ${file} ${stack}`);
    };
    await create(name, `http://${allowed}/`);
    await expect(create(`${name}-direct`, `http://${closed}/`)).rejects.toThrow(INTERNAL);
    // The stock client would fetch this URL itself.
    const body = { template_url: `http://${allowed}/redirect` };
    await expect(api.request('orchestration', { method: 'POST', path: '/validate', body })).rejects.toThrow(INTERNAL);
    expect(log).not.toContain(closed);
  });

  it('urls: Glance imports from no internal address', async () => {
    const download = async (uri: string) => {
      const body = { name, disk_format: 'raw', container_format: 'bare' };
      const { id } = await api.request<{ id: string }>('image', { method: 'POST', path: '/images', body });
      removeLater(`image delete ${id}`);
      const method = { name: 'web-download', uri };
      await api.request('image', { method: 'POST', path: `/images/${id}/import`, body: { method } });
      return importOutcome(id);
    };
    expect(await download(`http://${allowed}/`)).toMatch(/^success/);
    expect(await download(`http://${closed}/`)).toMatch(INTERNAL);
    expect(await download(`http://${allowed}/redirect`)).toMatch(INTERNAL);
    expect(log).not.toContain(closed);
  });

  it('urls: Aodh leaves a webhook whose answer is large or slow', async () => {
    const actions = ['redirect', 'large', 'slow'].map((path) => `--insufficient-data-action http://${allowed}/${path}`);
    const rule = `--type gnocchi_aggregation_by_metrics_threshold --metric ${randomUUID()} --aggregation-method mean`;
    removeLater(`alarm delete ${name}`);
    await member.run(`alarm create --name ${name} --state ok ${rule} --threshold 1 ${actions.join(' ')}`);
    await expect.poll(() => log, SOON).toContain('/slow\n');
    await expect.poll(() => log, { timeout: 25_000 }).toContain('/slow cut');
    await expect.poll(() => log, SOON).toContain('/large cut');
    await expect.poll(() => log, SOON).toContain('/redirect');
    expect(log).not.toContain(closed);
  });

  it('alarms: has a quota of alarms and of their actions', async () => {
    const create = async (index: number, ...more: readonly string[]) => {
      removeLater(`alarm delete ${name}-${index}`);
      return member.run(`alarm create --name ${name}-${index} --type event --event-type none`, ...more);
    };
    const actions = [1, 2, 3, 4, 5].flatMap((path) => ['--alarm-action', `http://${allowed}/${path}`]);
    await expect(create(0, ...actions)).rejects.toThrow('exceeds maximum value 4');
    for (let index = (await member.json<unknown[]>('alarm list')).length; index < 30; index++) await create(index + 1);
    await expect(create(31)).rejects.toThrow(/quota exceeded/i);
    expect(await on('systemctl show -P MemoryMax aodh-notifier')).toBe(`${2 ** 30}\n`);
  });

  it('addresses: chooses one only on her own networks', async () => {
    const admin = stockClient(lab);
    onTestFinished(() => admin.close());
    const network = async (client: StockClient, each: string, ...options: readonly string[]) => {
      await client.run(`network create ${each}`, ...options);
      removeLater(`network delete ${each}`, client);
      await client.run(`subnet create --network ${each} --subnet-range 192.168.77.0/24 ${each}`);
    };
    const balancer = async (options: string) => {
      const { id } = await member.json<{ id: string }>(`loadbalancer create --wait ${options}`);
      removeLater(`loadbalancer delete --wait ${id}`);
    };
    await network(member, name);
    await network(admin, `${name}-shared`, '--share');
    const unused = '203.0.113.50';
    await expect(balancer(`--vip-network-id ${external} --vip-address ${unused}`)).rejects.toThrow('external network');
    await expect(balancer(`--vip-network-id ${external}`)).rejects.toThrow('external network');
    await expect(balancer(`--vip-subnet-id ${name}-shared --vip-address 192.168.77.9`)).rejects.toThrow('the owner');
    await balancer(`--vip-subnet-id ${name}-shared`);
    await balancer(`--vip-subnet-id ${name} --vip-address 192.168.77.9`);
    for (const command of [
      `floating ip create --floating-ip-address ${unused} ${external}`,
      `port create --network ${external} --fixed-ip ip-address=${unused} ${name}`,
      `port create --network ${name}-shared --fixed-ip ip-address=192.168.77.10 ${name}`,
    ])
      await expect(member.run(command)).rejects.toThrow('403');
  });

  it('disk: Glance stages and converts only what leaves the reserve', async () => {
    await smallDisk('/var/lib/glance/staging');
    await expect(image('raw', TOO_LARGE_MIB, '--import')).rejects.toThrow('413');
    expect(await importOutcome(await image('qcow2', TOO_LARGE_MIB, '--import'))).toContain(NO_SPACE);
    expect(await importOutcome(await image('qcow2', 16, '--import'))).toMatch(/^success/);
    await expect.poll(async () => on('ls /var/lib/glance/staging'), SOON).toBe('');
  });

  it('disk: Horizon stores only an upload that leaves the reserve', async () => {
    const inUnit = 'nsenter --mount --target "$(systemctl show -P MainPID hastack-horizon)" ';
    await smallDisk('/var/tmp', inUnit);
    const upload = async (size: number) =>
      status('/auth/login/', '-b', `csrftoken=${'a'.repeat(32)}`, '-F', `data=@${await diskFile('raw', size)}`);
    expect(await upload(TOO_LARGE_MIB)).toBe('413');
    // The limit lets it through. The form lacks its CSRF token, so Horizon redirects.
    expect(await upload(16)).toBe('302');
    await expect.poll(async () => on(`${inUnit}ls /var/tmp`), SOON).toBe('');
  });

  it('disk: Nova caches only an image that leaves the reserve', async () => {
    await smallDisk('/var/lib/nova/instances/_base');
    const refusals = async () => Number(await on(`grep -c '${NO_SPACE}' /var/log/nova/nova-compute.log || :`));
    const before = await refusals();
    const [large = ''] = await boot(await image('qcow2', TOO_LARGE_MIB), 1);
    await expect(member.wait(`server show ${large}`, 'ACTIVE')).rejects.toThrow('ERROR');
    expect(await refusals()).toBeGreaterThan(before);
    const [small = ''] = await boot(await image('qcow2', 16), 1);
    await member.wait(`server show ${small}`, 'ACTIVE');
  });

  it('disk: ten Resets at once all finish', { timeout: 30 * MINUTES }, async () => {
    await smallDisk('/var/lib/cinder/conversion');
    const [raw, copied] = [await image('raw', TOO_LARGE_MIB), await image('qcow2', 16)];
    const tooLarge = await image('qcow2', TOO_LARGE_MIB);
    const servers = await boot(raw, 10, { fromVolume: true });
    // The portal's request.
    const reset = async (id: string, imageRef: string) =>
      api.request('compute', {
        method: 'POST',
        path: `/servers/${id}/action`,
        version: '2.93',
        body: { rebuild: { imageRef } },
      });
    for (const id of servers) await member.wait(`server show ${id}`, 'ACTIVE');
    // The first fits a few times, and the second only as a clone.
    for (const id of [copied, raw]) {
      await Promise.all(servers.map(async (server) => reset(server, id)));
      for (const server of servers) await member.wait(`server show ${server}`, 'ACTIVE');
      type Volumes = { volumes: { volume_image_metadata?: { image_id: string } }[] };
      const { volumes } = await api.request<Volumes>('volume', { path: '/volumes/detail' });
      expect(volumes.filter((each) => each.volume_image_metadata?.image_id === id)).toHaveLength(10);
    }
    const [first = ''] = servers;
    await reset(first, tooLarge);
    await expect.poll(async () => (await member.json(`server show ${first}`))['status'], SOON).toBe('ERROR');
    await healthy();
  });

  it('ssh: answers operators only', async () => {
    const address = lab.cluster.hosts[0]?.sshAddress ?? '';
    const script = `import socket, sys; print(socket.create_connection((sys.argv[1], 22), 5, (sys.argv[2], 0)).recv(4))`;
    expect(await inside('/usr/bin/python3', '-c', script, address, allowed)).toContain('SSH-');
    await expect(inside('/usr/bin/python3', '-c', script, address, closed)).rejects.toThrow('timed out');
  });
});

async function inside(...argv: readonly [string, ...string[]]): Promise<string> {
  const [program, ...words] = inLab(lab.names, argv);
  return (await run(program, words)).stdout;
}

async function on(script: string): Promise<string> {
  const { code, stdout, stderr } = await consoleRun(lab, HOST, `set -e; ${script}`);
  if (code !== 0) throw new Error(`${script}: ${stderr}`);
  return stdout;
}

/** The HTTP status of a request to the public VIP. */
async function status(path: string, ...options: readonly string[]): Promise<string> {
  const url = `https://${lab.cluster.vips.find((vip) => vip.name === 'public')?.address}${path}`;
  return inside('curl', '-sSk', '--noproxy', '*', '-o', '/dev/null', '-w', '%{http_code}', '-e', url, ...options, url);
}

/** In reverse order. What was refused does not exist. */
function removeLater(command: string, client = member): void {
  onTestFinished(async () => void (await client.run(command).catch(() => undefined)), 5 * MINUTES);
}

async function smallDisk(path: string, enter = ''): Promise<void> {
  await on(`[ -d ${path} ] || install -d -o "$(stat -c %U $(dirname ${path}))" ${path}`);
  await on(`${enter}mount -t tmpfs -o size=${DISK_MIB}M,mode=777 small ${path}`);
  onTestFinished(async () => void (await on(`${enter}umount --lazy ${path}`)), MINUTES);
}

/** A qcow2 file is compressed to almost nothing. */
async function diskFile(format: 'raw' | 'qcow2', mebibytes: number): Promise<string> {
  const raw = join(directory, 'disk.raw');
  await writeFile(raw, Buffer.alloc(mebibytes * 2 ** 20, 'x'));
  if (format === 'raw') return raw;
  await run('qemu-img', ['convert', '-c', '-f', 'raw', '-O', 'qcow2', raw, `${raw}.qcow2`]);
  return `${raw}.qcow2`;
}

async function image(format: 'raw' | 'qcow2', mebibytes: number, ...options: readonly string[]): Promise<string> {
  const each = `${name}-${format}-${mebibytes}`;
  removeLater(`image delete ${each}`);
  const file = await diskFile(format, mebibytes);
  return String((await member.json(`image create --disk-format ${format} --file ${file} ${each}`, ...options))['id']);
}

async function importOutcome(id: string): Promise<string> {
  const outcome = async () => {
    type Tasks = { tasks: { status: string; message: string }[] };
    const [task] = (await api.request<Tasks>('image', { path: `/images/${id}/tasks` })).tasks;
    return `${task?.status}: ${task?.message}`;
  };
  await expect.poll(outcome, SOON).toMatch(/^(success|failure)/);
  return outcome();
}

async function boot(imageRef: string, count: number, { fromVolume = false } = {}): Promise<readonly string[]> {
  const flavorRef = (await member.json(`flavor show ${RESIDENT}`))['id'];
  const root = { uuid: imageRef, source_type: 'image', destination_type: 'volume', boot_index: 0, volume_size: 1 };
  const disk = fromVolume ? { block_device_mapping_v2: [{ ...root, delete_on_termination: true }] } : { imageRef };
  const body = { server: { name, flavorRef, networks: 'none', ...disk } };
  const ids = [];
  for (let index = 0; index < count; index++) {
    const call = { method: 'POST', path: '/servers', version: '2.93', body } as const;
    ids.push((await api.request<{ server: { id: string } }>('compute', call)).server.id);
  }
  removeLater(`server delete --wait ${ids.join(' ')}`);
  return ids;
}
