// `hastack host replace` of one of two storage hosts, on a real Ceph: what is written before is read back afterwards. One
// pool has a copy on each host, another only one copy, of which a part is on the host that is lost.
// Needs root and the lab's packages. One lab for the file; the tests follow on each other.
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { initOf } from '../../src/lab/twin.ts';
import { Deployment } from './support/deployment.ts';
import type { Outcome } from './support/deployment.ts';
import { MINUTES, run, say, until } from './support/lab-tools.ts';

const DISK = '/var/lib/ceph/osd.img';
/** Objects of 4 MiB: sixteen in each pool. */
const MIB = 64;
/** Ceph alone. */
const SERVICES = [
  `ceph: { hosts: [ctl2, ctl3], devices: [${DISK}] }`,
  ...['keystone', 'mariadb', 'galera', 'rabbitmq', 'memcached', 'haproxy', 'keepalived'].map(
    (name) => `${name}: false`,
  ),
];
const READ_IMAGES = 'rbd export --no-progress images/proof - | sha256sum';
let cluster: Deployment;
let written: string;

beforeAll(async () => {
  cluster = await Deployment.up('proof-ceph', 97, `services: { ${SERVICES.join(', ')} }\n`);
  const first = await cluster.apply();
  expect(first.failures).toEqual([]);
  await cluster.on(
    'ctl1',
    `ceph osd pool create single 8 8 replicated --size 1 --autoscale-mode off --yes-i-really-mean-it
    rbd pool init single
    head -c ${MIB}M /dev/urandom >/root/data
    for pool in images single; do rbd import --no-progress /root/data $pool/proof; done`,
    300,
  );
  written = await cluster.on('ctl1', 'sha256sum </root/data');
  say(`deployed in ${first.seconds.toFixed(0)} s`);
}, 20 * MINUTES);

afterAll(async () => {
  expect(await cluster.remove()).toEqual([]);
}, 3 * MINUTES);

describe('a storage host with the only copy of some data', () => {
  let osd: string;

  it(
    'is not given up',
    async () => {
      osd = await osdOn('ctl3');
      await takeDiskOut();
      await blankHost();
      const { code, stdout } = await replace();
      expect([code, errorOf(stdout)]).toEqual([
        1,
        // Unknown: the manager that knew them ran on the lost host.
        expect.stringMatching(
          new RegExp(`osd.${osd} of the lost ctl3 may have the only replica of some data: .*(stale|unknown)`),
        ),
      ]);
      expect(await osdOn('ctl3')).toBe(osd);
      expect(await cluster.on('ctl3', 'ls /etc/ceph/ceph.conf 2>/dev/null || echo nothing')).toBe('nothing\n');
    },
    10 * MINUTES,
  );

  it(
    'goes on in the new host when its disk is put there: the OSD is taken over with its data',
    async () => {
      await putDiskIn();
      await replaced();
      expect(await osdOn('ctl3')).toBe(osd);
      await allIsThere('images', 'single');
      await cluster.on(
        'ctl1',
        'ceph config set mon mon_allow_pool_delete true && ceph osd pool rm single single --yes-i-really-really-mean-it',
      );
    },
    15 * MINUTES,
  );
});

describe('one of two storage hosts', () => {
  it(
    'is replaced by a blank one, which gets its copy of everything',
    async () => {
      await blankHost();
      await replaced();
      await allIsThere('images');
      expect((await cluster.plan()).changes).toEqual([]);
      // From the new copy alone.
      await cluster.on('ctl1', 'ceph osd pool set images min_size 1');
      await cluster.on('ctl2', 'systemctl stop ceph-osd.target "ceph-osd@*"');
      expect(await cluster.on('ctl1', READ_IMAGES)).toBe(written);
    },
    15 * MINUTES,
  );
});

const kept = (): string => join(cluster.directory, 'disk-of-ctl3');

async function rootOf(host: string): Promise<string> {
  const id = await initOf(await cluster.lab(), host);
  if (id === undefined) throw new Error(`${host} is off`);
  return `/proc/${id}/root`;
}

/** As it is when its host loses power. */
async function takeDiskOut(): Promise<void> {
  await cluster.on('ctl3', 'systemctl kill -s KILL "ceph-osd@*"; systemctl stop ceph-osd.target "ceph-osd@*"');
  await run('cp', ['--sparse=always', `${await rootOf('ctl3')}${DISK}`, kept()]);
}

async function putDiskIn(): Promise<void> {
  const root = await rootOf('ctl3');
  await mkdir(`${root}/var/lib/ceph`, { recursive: true });
  await run('cp', ['--sparse=always', kept(), `${root}${DISK}`]);
  await rm(kept());
}

async function blankHost(): Promise<void> {
  await cluster.change('wipe', 'ctl3');
  await cluster.change('up');
}

async function replace(): Promise<Outcome> {
  return cluster.cli(['host', 'replace', '--lab', '--json', 'ctl3']);
}

async function replaced(): Promise<void> {
  const { code, stdout, seconds } = await replace();
  expect(code, stdout.slice(-2000)).toBe(0);
  say(`replaced after ${seconds.toFixed(0)} s`);
}

/** What the `failed` events said. */
function errorOf(output: string): string {
  const events = output.split('\n').filter((line) => line.includes('"event":"failed"'));
  return events.map((line) => (JSON.parse(line) as { readonly message: string }).message).join('\n');
}

/** Numbers of the OSDs that the map has on a host. */
async function osdOn(host: string): Promise<string> {
  return (await cluster.on('ctl1', `ceph osd ls-tree ${host}`)).trim();
}

async function allIsThere(...pools: readonly string[]): Promise<void> {
  await until('all placement groups are whole', 300, async () =>
    /^(\d+) pgs: \1 active\+clean;/.test(await cluster.on('ctl1', 'ceph pg stat')),
  );
  for (const pool of pools)
    expect([pool, await cluster.on('ctl1', READ_IMAGES.replace('images', pool))]).toEqual([pool, written]);
}
