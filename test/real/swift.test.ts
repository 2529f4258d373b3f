// Swift on deployed twins of specs/swift.yaml, with the stock clients:
//   HASTACK_DEPLOY=swift npm run real -- test/real/swift.test.ts
// Each step leaves the twins with the disks that their spec names.
import { randomBytes } from 'node:crypto';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parseDocument } from 'yaml';
import type { Lab } from '../../src/lab/context.ts';
import { power } from '../../src/lab/power.ts';
import { diskName, swiftStorageHosts } from '../../src/model/swift.ts';
import { MINUTES, say, scratch, until } from './support/lab-tools.ts';
import { SPEC, TWINS, hastack, healthy, json, on } from './support/running-twins.ts';
import { labOf, stockClient } from './support/stock-client.ts';
import type { StockClient } from './support/stock-client.ts';
import { awsClient, underLoad } from './support/swift-clients.ts';

const EDITED = `${SPEC}.${process.pid}.yaml`;
const NEW_DISK = '/dev/disk/by-path/bay-9';
let lab: Lab;
let openstack: StockClient;
let directory: string;
let hosts: readonly string[];
let first: string;
let last: string;

describe.skipIf(TWINS === undefined)('Swift', { timeout: 30 * MINUTES }, () => {
  beforeAll(async () => {
    lab = await labOf(SPEC);
    openstack = stockClient(lab);
    directory = await scratch();
    hosts = swiftStorageHosts(lab.cluster);
    [first = '', last = ''] = [hosts[0], hosts.at(-1)];
    await healthy();
  }, 6 * MINUTES);

  afterAll(() => {
    openstack.close();
    for (const path of [directory, EDITED]) rmSync(path, { recursive: true, force: true });
  });

  it('passes verify, and a second apply changes nothing', async () => {
    expect(await hastack('verify', '--lab', SPEC)).toContain('object written and read back');
    await expectNoChanges(SPEC);
  });

  it('serves both APIs, multipart uploads included, across a rotation', async () => {
    const aws = await awsClient(lab, openstack);
    const [bucket, sent, got] = [`bucket-${Date.now()}`, join(directory, 'sent'), join(directory, 'got')];
    const roundTrip = async (key: string): Promise<void> => {
      writeFileSync(sent, randomBytes(20 * 2 ** 20));
      await aws('s3', 'cp', sent, `s3://${bucket}/${key}`);
      expect(await aws('s3api', 'head-object', '--bucket', bucket, '--key', key)).toMatch(/"ETag": .*-3\\""/);
      await aws('s3', 'cp', `s3://${bucket}/${key}`, got);
      expect(readFileSync(got).equals(readFileSync(sent))).toBe(true);
      rmSync(got);
      await openstack.run('object save --file', got, bucket, key);
      expect(readFileSync(got).equals(readFileSync(sent))).toBe(true);
    };
    await aws('s3', 'mb', `s3://${bucket}`);
    await roundTrip('before');
    await hastack('rotate', '--keys', '--certificates', '--yes', '--lab', SPEC);
    // A new access key is in no cache: the proxy must ask Keystone, with the token that it had before.
    expect(await (await awsClient(lab, openstack))('s3', 'ls')).toContain(bucket);
    await roundTrip('after');
    await openstack.run('object create --name small', bucket, SPEC);
    expect(await aws('s3', 'cp', `s3://${bucket}/small`, '-')).toBe(readFileSync(SPEC, 'utf8'));
    await aws('s3', 'rb', '--force', `s3://${bucket}`);
  });

  it('deletes expired objects', async () => {
    const count = async () => (await openstack.json<readonly unknown[]>('object list expiring')).length;
    await openstack.run('container create expiring');
    const { id, project_id: project } = await openstack.json<Record<string, string>>('token issue');
    const url = `http://${lab.cluster.hosts[0]?.addresses['data']}:8090/v1/AUTH_${project}/expiring/soon`;
    await on(first, `curl -sf -X PUT -d x -H 'X-Delete-After: 30' -H 'X-Auth-Token: ${id}' ${url}`);
    expect(await count()).toBe(1);
    await until('the expirer has deleted it', 300, async () => {
      // The daemon makes a pass only every 300 s.
      await Promise.all(
        hosts.map(async (host) => on(host, 'swift-object-expirer /etc/swift/object-expirer.conf --once')),
      );
      return (await count()) === 0;
    });
  });

  it('refuses another partition power and a disk that is not empty, with nothing changed', async () => {
    const runs = async () => on(first, 'sha256sum /etc/swift/*.ring.gz /etc/swift/proxy-server.conf');
    const before = await runs();
    const harmless = [['config', 'proxy-server.conf', 'DEFAULT', 'log_level'], 'DEBUG'] as const;
    edit([['services', 'swift', 'partitionPower'], 9], harmless);
    expect(await refusal('check', '--hosts')).toMatch(/\.yaml:\d+:\d+: critical: partitionPower is 9/);
    expect(await refusal('apply', '--yes')).toMatch(/partitionPower is 9, but Swift's rings were built with/);
    await on(last, 'mkdir -p /var/lib/swift-disks/used; echo data >/var/lib/swift-disks/used/file');
    edit(withDisk(last, '/dev/used'), harmless);
    expect(await refusal('apply', '--yes')).toMatch(/used is not empty/);
    expect(await on(last, 'cat /var/lib/swift-disks/used/*; rm -r /var/lib/swift-disks/used')).toBe('data\n');
    expect(await runs()).toBe(before);
  });

  it('adds a disk and drains one with no failed read', async () => {
    const objects = async () => Number(await on(last, `find /srv/node/${diskName(NEW_DISK)} -name '*.data' | wc -l`));
    const summary = await underLoad(lab, openstack, async () => {
      edit(withDisk(last, NEW_DISK));
      expect(await hastack('plan', '--lab', EDITED)).toMatch(/moves \d+ of \d+ partition replicas/);
      await rebalance();
      expect(await objects()).toBeGreaterThan(0);
      expect(await refusal('apply', '--yes', SPEC)).toMatch(/is not drained/);
      edit(withDisk(last, NEW_DISK), [['services', 'swift', 'drain', last], [NEW_DISK]]);
      await rebalance();
      expect(await objects()).toBe(0);
      await hastack('apply', '--yes', '--lab', SPEC);
    });
    expect(summary).toMatchObject({ failedReads: [], failedWrites: [], lost: [] });
    expect(await on(last, 'ls /srv/node')).not.toContain(diskName(NEW_DISK));
    await expectNoChanges(SPEC);
  });

  it('loses no acknowledged object when a storage host is powered off under writes', async () => {
    try {
      const summary = await underLoad(lab, openstack, async () => {
        await sleep(5000);
        await power(lab, last, 'off');
        await sleep(45_000);
      });
      expect(summary.lost).toEqual([]);
      // The first 100, and about 20 before the cut: the others were acknowledged without the host.
      expect(summary.writes).toBeGreaterThan(140);
    } finally {
      await power(lab, last, 'on');
    }
    await healthy();
    await everyReplicaOn(last);
  });

  it('keeps the rings in a backup, and refills a replaced host', async () => {
    expect(await hastack('backup', '--verify', '--to', join(directory, 'backups'), '--lab', SPEC)).toContain(
      'swift-rings',
    );
    const rings = async (host: string) => on(host, 'sha256sum /etc/swift/*.ring.gz');
    const before = await rings(last);
    await hastack('lab', 'wipe', '--spec', SPEC, first);
    await hastack('host', 'replace', '--old-is-off', '--yes', '--lab', first, SPEC);
    expect([await rings(first), await rings(last)]).toEqual([before, before]);
    await everyReplicaOn(first);
    await expectNoChanges(SPEC);
  });
});

type Edit = readonly [path: readonly string[], value: unknown];

function edit(...edits: readonly Edit[]): void {
  const spec = parseDocument(readFileSync(SPEC, 'utf8'));
  for (const [path, value] of edits) spec.setIn(path, value);
  writeFileSync(EDITED, spec.toString());
}

function withDisk(host: string, path: string): Edit {
  const spec = parseDocument(readFileSync(SPEC, 'utf8')).toJS() as {
    services: { swift: { devices: Record<string, string[]> } };
  };
  return [
    ['services', 'swift', 'devices', host],
    [...(spec.services.swift.devices[host] ?? []), path],
  ];
}

/** What a command says that must fail; of the edited spec, unless the words name the original. */
async function refusal(...words: readonly string[]): Promise<string> {
  return hastack(...words, '--lab', ...(words.includes(SPEC) ? [] : [EDITED])).then(
    () => 'it succeeded',
    (error: { readonly stdout: string; readonly stderr: string }) => `${error.stdout}${error.stderr}`,
  );
}

async function expectNoChanges(spec: string): Promise<void> {
  await hastack('plan', '--detailed-exitcode', '--lab', spec);
}

/** Applies the edited spec until no round is left and every replica has arrived. */
async function rebalance(): Promise<void> {
  await until('the rings are balanced and replicated', 900, async () => {
    say((await hastack('apply', '--yes', '--lab', EDITED)).trim().split('\n').slice(-2).join(' '));
    await sleep(15_000);
    return (await json<{ readonly healthy: boolean }>('status')).healthy;
  });
  await expectNoChanges(EDITED);
}

/** With three hosts and three replicas, each host has every object. */
async function everyReplicaOn(host: string): Promise<void> {
  const names = async (each: string) =>
    on(each, "find /srv/node -name '*.data' -printf '%h\\n' | sed 's,.*/,,' | sort -u");
  await until(`${host} has a replica of every object`, 600, async () => {
    await sleep(5000);
    const all = await Promise.all(hosts.map(names));
    return all[0] !== '' && new Set(all).size === 1;
  });
}
