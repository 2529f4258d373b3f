// The limits on an ordinary member. Every URL leads to url-server.mjs inside the lab. A small tmpfs stands in for a
// nearly full disk: what is refused would fit into it, but not beside the reserve. Needs the twins `tenant-limits`.
// Assertions on guards are soft and name the guard, so that one run on a twin without guards shows each of them fail.
//   HASTACK_DEPLOY=tenant-limits npm run real -- test/real/tenant-limits.test.ts
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { parse, stringify } from 'yaml';
import { consoleRun } from '../../src/lab/console.ts';
import type { Lab } from '../../src/lab/context.ts';
import { inLab } from '../../src/lab/namespace.ts';
import { standInAddress, vantageAddress } from '../../src/lab/topology.ts';
import type { Session } from '../../src/openstack/session.ts';
import { MINUTES, run, scratch, until } from './support/lab-tools.ts';
import { SPEC, TWINS, healthy } from './support/running-twins.ts';
import {
  COPY_FAILED,
  DISK_MIB,
  SOON,
  type Step,
  logged,
  refusal,
  slowImports,
  smallDisk,
} from './support/small-disks.ts';
import {
  boot,
  desktops,
  diskFile,
  image,
  importOutcome,
  reset,
  volume,
  volumeOutcome,
  volumes,
} from './support/small-disks.ts';
import { type StockClient, labOf, stockClient } from './support/stock-client.ts';
import { createAccount } from './support/tenant/account.ts';
import { RESIDENT, loadState, saveState, tenantFile } from './support/tenant/state.ts';
import { tenantClient, tenantSession } from './support/tenant/tenant.ts';
import { apiOf } from './support/twin-cloud.ts';

const HOST = 'srv1';
const TOO_LARGE_MIB = 60;
const INTERNAL = /internal address of the cloud/;
const NO_SPACE = 'too little free disk space';
const STAGING = '/var/lib/glance/staging';
const CONVERSION = '/var/lib/cinder/conversion';
const CACHE = '/var/lib/nova/instances/_base';

let lab: Lab;
let member: StockClient;
let api: Session;
let step: Step;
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
    await until('the server has logged that request', 60, async () => log.includes(`${closed} / done`));
    return async () => {
      server.kill();
      member.close();
      await inside('ip', 'address', 'delete', `${closed}/24`, 'dev', bridge);
      await rm(directory, { recursive: true });
    };
  }, 10 * MINUTES);

  beforeEach(() => {
    [log, name] = ['', `limits-${randomUUID().slice(0, 8)}`];
    step = { member, api, name, directory, on, removeLater };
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
    expect.soft(await refusal(create(`${name}-direct`, `http://${closed}/`)), 'address').toMatch(INTERNAL);
    // The stock client would fetch this URL itself.
    const body = { template_url: `http://${allowed}/redirect` };
    const validation = api.request('orchestration', { method: 'POST', path: '/validate', body });
    expect.soft(await refusal(validation), 'redirect').toMatch(INTERNAL);
    expect(log).not.toContain(closed);
  });

  it('urls: Glance imports from no internal address', async () => {
    const download = async (uri: string) => {
      const body = { name, disk_format: 'raw', container_format: 'bare' };
      const { id } = await api.request<{ id: string }>('image', { method: 'POST', path: '/images', body });
      removeLater(`image delete ${id}`);
      const method = { name: 'web-download', uri };
      await api.request('image', { method: 'POST', path: `/images/${id}/import`, body: { method } });
      return importOutcome(step, id);
    };
    expect(await download(`http://${allowed}/`)).toMatch(/^success/);
    expect.soft(await download(`http://${closed}/`), 'address').toMatch(INTERNAL);
    expect.soft(await download(`http://${allowed}/redirect`), 'redirect').toMatch(INTERNAL);
    expect(log).not.toContain(closed);
  });

  it('urls: Aodh leaves a webhook whose answer is large or slow', async () => {
    const actions = ['redirect', 'large', 'slow'].map((path) => `--insufficient-data-action http://${allowed}/${path}`);
    const rule = `--type gnocchi_aggregation_by_metrics_threshold --metric ${randomUUID()} --aggregation-method mean`;
    removeLater(`alarm delete ${name}`);
    await member.run(`alarm create --name ${name} --state ok ${rule} --threshold 1 ${actions.join(' ')}`);
    for (const path of ['redirect', 'large', 'slow'])
      await expect.poll(() => log, SOON).toMatch(new RegExp(`/${path} (cut|done)`));
    expect.soft(log, 'time').toContain('/slow cut');
    expect.soft(log, 'size').toContain('/large cut');
    expect.soft(log, 'redirect').not.toContain(closed);
    const asNotifier = on(`runuser -u aodh-notifier -- curl -sS -m 3 --noproxy '*' -o /dev/null http://${closed}/`);
    expect.soft(await refusal(asNotifier), 'firewall').toMatch(/curl: \((7|28)\)/);
  });

  it('alarms: has a quota of alarms and of their actions', async () => {
    const create = async (index: number, ...more: readonly string[]) => {
      removeLater(`alarm delete ${name}-${index}`);
      return member.run(`alarm create --name ${name}-${index} --type event --event-type none`, ...more);
    };
    const actions = [1, 2, 3, 4, 5].flatMap((path) => ['--alarm-action', `http://${allowed}/${path}`]);
    expect.soft(await refusal(create(0, ...actions)), 'actions').toContain('exceeds maximum value 4');
    for (let index = (await member.json<unknown[]>('alarm list')).length; index < 30; index++) await create(index + 1);
    expect.soft(await refusal(create(31)), 'quota').toMatch(/quota exceeded/i);
    expect.soft(await on('systemctl show -P MemoryMax aodh-notifier'), 'memory').toBe(`${2 ** 30}\n`);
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
    for (const [options, reason] of [
      [`--vip-network-id ${external} --vip-address ${unused}`, 'external network'],
      [`--vip-network-id ${external}`, 'external network'],
      [`--vip-subnet-id ${name}-shared --vip-address 192.168.77.9`, 'the owner'],
    ] as const)
      expect.soft(await refusal(balancer(options)), options).toContain(reason);
    await balancer(`--vip-subnet-id ${name}-shared`);
    await balancer(`--vip-subnet-id ${name} --vip-address 192.168.77.9`);
    for (const command of [
      `floating ip create --floating-ip-address ${unused} ${external}`,
      `port create --network ${external} --fixed-ip ip-address=${unused} ${name}`,
      `port create --network ${name}-shared --fixed-ip ip-address=192.168.77.10 ${name}`,
    ])
      await expect(member.run(command)).rejects.toThrow('403');
  });

  it('addresses: chooses no floating IP, even as a manager', async () => {
    const file = parse(await readFile(tenantFile(lab, 'clouds.yaml'), 'utf8'));
    const { auth } = file.clouds[lab.cluster.name];
    auth.username = name;
    await writeFile(join(directory, 'manager.yaml'), stringify(file), { mode: 0o600 });
    const [admin, manager] = [stockClient(lab), stockClient(lab, join(directory, 'manager.yaml'))];
    onTestFinished(() => [admin, manager].forEach((each) => each.close()));
    await admin.run(`user create ${name} --password`, auth.password);
    removeLater(`user delete ${name}`, admin);
    await admin.run(`role add --project ${RESIDENT} --user ${name} manager`);
    const create = async (client: StockClient, ...options: readonly string[]) => {
      const { id } = await client.json<{ id: string }>(`floating ip create ${external}`, ...options);
      removeLater(`floating ip delete ${id}`, admin);
    };
    await create(manager);
    await create(admin, '--floating-ip-address', '203.0.113.51');
    expect(await refusal(create(manager, '--floating-ip-address', '203.0.113.52'))).toContain('403');
  });

  it('requests: sends no JSON over 4 MiB', async () => {
    const headers = [...(await curlLogin(member)), '-H', 'Content-Type: application/json'];
    const post = async (path: string, mebibytes: number, ...options: readonly string[]) => {
      await writeFile(join(directory, 'body'), `${' '.repeat(mebibytes * 2 ** 20)}{"id": "invalid"}`);
      return status(path, ...headers, '--data-binary', `@${join(directory, 'body')}`, ...options);
    };
    for (const [what, path, ...options] of [
      ['HAProxy', ':9696/v2.0/networks'],
      ['Glance', ':9292/v2/images'],
      ['Glance, chunked', ':9292/v2/images', '-H', 'Transfer-Encoding: chunked'],
    ] as const) {
      expect(await post(path, 3, ...options)).toBe('400');
      expect.soft(await post(path, 5, ...options), what).toBe('413');
    }
  });

  it('disk: Glance stages and converts only what leaves the reserve', async () => {
    await smallDisk(step, STAGING);
    const emptied = async () => expect.poll(async () => on(`ls ${STAGING}`), SOON).toBe('');
    expect.soft(await refusal(image(step, 'raw', TOO_LARGE_MIB, '--import')), 'staging').toContain('413');
    await emptied();
    expect
      .soft(await importOutcome(step, await image(step, 'qcow2', TOO_LARGE_MIB, '--import')), 'conversion')
      .toContain(NO_SPACE);
    await emptied();
    expect(await importOutcome(step, await image(step, 'qcow2', 16, '--import'))).toMatch(/^success/);
    await emptied();
  });

  it('disk: Glance leaves other projects half of the staging space', async () => {
    await smallDisk(step, STAGING);
    const admin = stockClient(lab);
    onTestFinished(() => admin.close());
    const stage = async (client: StockClient, mebibytes: number) => {
      const [id, token] = [randomUUID(), await curlLogin(client)];
      const body = JSON.stringify({ id, name, disk_format: 'raw', container_format: 'bare' });
      expect(await status(':9292/v2/images', ...token, '-H', 'Content-Type: application/json', '-d', body)).toBe('201');
      removeLater(`image delete ${id}`, client);
      const data = ['-H', 'Content-Type: application/octet-stream', '-T', await diskFile(step, 'raw', mebibytes)];
      return status(`:9292/v2/images/${id}/stage`, ...token, ...data);
    };
    // All three would fit beside the reserve.
    expect(await stage(member, 20)).toBe('204');
    expect.soft(await stage(member, 16), 'share').toBe('413');
    expect(await stage(admin, 16)).toBe('204');
  });

  it('disk: Horizon stores only an upload that leaves the reserve', async () => {
    const inUnit = 'nsenter --mount --target "$(systemctl show -P MainPID hastack-horizon)" ';
    await smallDisk(step, '/var/tmp', inUnit);
    const upload = async (size: number) =>
      status('/auth/login/', '-b', `csrftoken=${'a'.repeat(32)}`, '-F', `data=@${await diskFile(step, 'raw', size)}`);
    expect.soft(await upload(TOO_LARGE_MIB), 'upload').toBe('413');
    // The limit lets it through. The form lacks its CSRF token, so Horizon redirects.
    expect(await upload(16)).toBe('302');
    await expect.poll(async () => on(`${inUnit}ls /var/tmp`), SOON).toBe('');
  });

  it('disk: Nova caches only an image that leaves the reserve', async () => {
    await smallDisk(step, CACHE);
    const before = await logged(step, 'nova', NO_SPACE);
    const [large = ''] = await boot(step, await image(step, 'qcow2', TOO_LARGE_MIB), 1);
    expect(await refusal(member.wait(`server show ${large}`, 'ACTIVE')), 'cache').toContain('ERROR');
    expect(await logged(step, 'nova', NO_SPACE)).toBeGreaterThan(before);
    const [small = ''] = await boot(step, await image(step, 'qcow2', 16), 1);
    await member.wait(`server show ${small}`, 'ACTIVE');
  });

  it('disk: Nova downloads only an image that leaves the reserve', async () => {
    await smallDisk(step, CACHE);
    const before = await logged(step, 'nova', NO_SPACE);
    const [server = ''] = await boot(step, await image(step, 'ami', TOO_LARGE_MIB), 1);
    expect(await refusal(member.wait(`server show ${server}`, 'ACTIVE')), 'download').toContain('ERROR');
    expect(await logged(step, 'nova', NO_SPACE)).toBeGreaterThan(before);
  });

  it('disk: Cinder downloads only an image that leaves the reserve', async () => {
    await smallDisk(step, CONVERSION);
    const id = await image(step, 'ami', TOO_LARGE_MIB);
    expect(await volumeOutcome(step, await volume(step, id))).toContain(': error,');
    // A conversion would fail too, but only after the download has used the reserve. Its refusal names a file.
    expect(await logged(step, 'cinder', `Image ${id} .*${NO_SPACE}`), 'download').toBeGreaterThan(0);
  });

  it('disk: Cinder queues the downloads for new volumes', async () => {
    await smallDisk(step, CONVERSION);
    await slowImports(step, 5);
    // The download and its conversion fit, but no second download beside them.
    const id = await image(step, 'ami', 24);
    const [first, second] = [await volume(step, id), await volume(step, id)];
    expect([await volumeOutcome(step, first), await volumeOutcome(step, second)], 'queue').toEqual([
      'accepted',
      'accepted',
    ]);
  });

  it('disk: Cinder unpacks no XenServer archive', async () => {
    const archive = join(directory, 'disk.tgz');
    await run('qemu-img', ['create', '-f', 'vpc', join(directory, '0.vhd'), '1M']);
    await run('tar', ['-czf', archive, '-C', directory, '0.vhd']);
    removeLater(`image delete ${name}`);
    const formats = '--disk-format vhd --container-format ovf';
    const { id } = await member.json<{ id: string }>(`image create ${formats} --file ${archive} ${name}`);
    expect.soft(await volumeOutcome(step, await volume(step, id)), 'archive').toContain(': error,');
    expect(await logged(step, 'cinder', `${id}.*XenServer archive`), 'archive').toBeGreaterThan(0);
  });

  it('disk: Cinder exports a volume as qcow2 only if that leaves the reserve', async () => {
    await smallDisk(step, CONVERSION);
    const exported = async (mebibytes: number) => {
      const source = await volume(step, await image(step, 'raw', mebibytes));
      await member.wait(`volume show ${source}`, 'available');
      const target = `${name}-export-${mebibytes}`;
      const body = { 'os-volume_upload_image': { image_name: target, disk_format: 'qcow2', container_format: 'bare' } };
      removeLater(`image delete ${target}`);
      type Answer = { 'os-volume_upload_image': { image_id: string } };
      const answer = await api.request<Answer>('volume', { method: 'POST', path: `/volumes/${source}/action`, body });
      await member.wait(`volume show ${source}`, 'available');
      const active = await member.json<unknown[]>(`image list --name ${target} --status active`);
      return { id: answer['os-volume_upload_image'].image_id, isActive: active.length === 1 };
    };
    const large = await exported(TOO_LARGE_MIB);
    expect(large.isActive, 'export').toBe(false);
    expect((await exported(16)).isActive).toBe(true);
    // Before `rbd export`: the refusal of a conversion names a file.
    expect(await logged(step, 'cinder', `Image ${large.id} .*${NO_SPACE}`), 'export').toBeGreaterThan(0);
  });

  it('disk: a Reset clones a raw image, and copies another only if that leaves the reserve', async () => {
    await smallDisk(step, CONVERSION);
    const [raw, qcow2] = [await image(step, 'raw', TOO_LARGE_MIB), await image(step, 'qcow2', TOO_LARGE_MIB)];
    const [first = '', second = ''] = await desktops(step, raw, 2);
    expect.soft(await reset(step, [first], raw), 'clone').toBe('ACTIVE');
    expect(await reset(step, [second], qcow2), 'copy').toBe(COPY_FAILED);
    expect(await logged(step, 'cinder', `${qcow2}.*${NO_SPACE}`)).toBeGreaterThan(0);
  });

  it('disk: a Reset ends as soon as its copy fails, but waits for a slow one', async () => {
    await smallDisk(step, CONVERSION);
    const [first = '', second = ''] = await desktops(step, await image(step, 'raw', 1), 2);
    // Larger than the disk, so that the copy fails without the other guards too.
    expect(await reset(step, [first], await image(step, 'qcow2', DISK_MIB + 1))).toBe(COPY_FAILED);
    const hasFailed = async () => (await member.json(`server show ${first}`))['status'] === 'ERROR';
    expect.soft(await refusal(until('the server is in ERROR', 15, hasFailed)), 'failure event').toBe('accepted');
    // Nova's default allows 20 s for an image of up to 1 GiB.
    await slowImports(step, 22);
    const [small, started] = [await image(step, 'qcow2', 1), Date.now()];
    expect(await reset(step, [second], small), 'timeout').toBe('ACTIVE');
    expect(Date.now() - started).toBeGreaterThan(22_000);
  });

  it('disk: ten Resets at once all finish', async () => {
    await smallDisk(step, CONVERSION);
    // The first fits only as a clone, and the second only one at a time.
    const [raw, copied] = [await image(step, 'raw', TOO_LARGE_MIB), await image(step, 'qcow2', 36)];
    const servers = await desktops(step, raw, 10);
    for (const id of [copied, raw]) {
      expect(await reset(step, servers, id), id === raw ? 'clone' : 'queue').toBe('ACTIVE');
      expect((await volumes(step)).filter((each) => each.volume_image_metadata?.image_id === id)).toHaveLength(10);
    }
    await healthy();
  });

  it('ssh: answers operators only', async () => {
    const address = lab.cluster.hosts[0]?.sshAddress ?? '';
    const script = `import socket, sys; print(socket.create_connection((sys.argv[1], 22), 5, (sys.argv[2], 0)).recv(4))`;
    expect(await inside('/usr/bin/python3', '-c', script, address, allowed)).toContain('SSH-');
    expect(await refusal(inside('/usr/bin/python3', '-c', script, address, closed))).toContain('timed out');
  });
});

async function curlLogin(client: StockClient): Promise<readonly string[]> {
  const [file, { id }] = [join(directory, randomUUID()), await client.json<{ id: string }>('token issue')];
  await writeFile(file, `X-Auth-Token: ${id}\n`, { mode: 0o600 });
  return ['--http1.1', '-H', `@${file}`];
}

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
