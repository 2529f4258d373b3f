// What `check` says about keys that would be accepted and then ignored, each beside the spec in which it has an effect.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it, vi } from 'vitest';
import { parse, stringify } from 'yaml';
import { fakeWorld } from '../../../src/cli/fake-world.ts';
import { runCli } from '../../../src/cli/run.ts';
import type { FindingReport } from '../../../src/model/finding.ts';
import { GOOD } from '../../support/spec-rules.ts';

vi.setConfig({ testTimeout: 120_000 });

const folder = mkdtempSync(join(tmpdir(), 'hastack-without-effect-'));
afterAll(() => rmSync(folder, { recursive: true }));

const CLOUD = GOOD.replaceAll('[control, network]', '[control, network, compute, storage]');
const PAIR = readFileSync('examples/two-node-drbd.yaml', 'utf8');
const CEPH = 'ceph: { devices: { empty: true } }, etcd: true';
const NFS = 'server: "10.2.0.50:/export"';
const NOW = Date.parse('2027-03-20T12:00Z');

function merged(base: unknown, more: unknown): unknown {
  if (!isMapping(base) || !isMapping(more)) return more;
  return {
    ...base,
    ...Object.fromEntries(Object.entries(more).map(([key, value]) => [key, merged(base[key], value)])),
  };
}

function isMapping(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Findings whose message matches, as `SEVERITY MESSAGE REMEDY`. */
async function check(added: string, about: RegExp, base = CLOUD): Promise<readonly string[]> {
  const file = join(folder, 'cluster.yaml');
  writeFileSync(file, stringify(merged(parse(base), parse(`{ ${added} }`))));
  const world = fakeWorld({ clock: { ...fakeWorld().clock, now: () => NOW } });
  await runCli(['check', '--json', file], world);
  const { findings, undecided } = JSON.parse(world.printed.out) as FindingReport;
  expect(undecided.filter(({ rule }) => rule !== 'spec.config-*')).toEqual([]);
  return findings
    .filter(({ message }) => about.test(message))
    .map(({ severity, message, remediation }) => `${severity} ${message} ${remediation}`);
}

const inProject = (keys: string): string => `cloud: { projects: { p: { ${keys} } } }`;

it.each([
  [
    'services.glance.server',
    `services: { ${CEPH}, glance: { ${NFS} } }`,
    `services: { glance: { store: nfs, ${NFS} } }`,
  ],
  ['services.cinder.server', `services: { cinder: { ${NFS} } }`, `services: { cinder: { store: nfs, ${NFS} } }`],
  [
    'services.cinder.volumeGroup',
    `services: { ${CEPH}, cinder: { volumeGroup: vg } }`,
    'services: { cinder: { volumeGroup: vg } }',
  ],
  [
    'services.ceph.fileSize',
    'services: { ceph: { devices: [/dev/sdb], fileSize: 9G } }',
    'services: { ceph: { devices: [/dev/sdb], fileSize: 9G } }, hosts: { ctl1: { devices: [/var/osd.img] } }',
  ],
  [
    'hosts.ctl1.devices',
    'hosts: { ctl1: { devices: [/dev/sdb] } }',
    `hosts: { ctl1: { devices: [/dev/sdb] } }, services: { ${CEPH} }`,
  ],
  ['uses.provider', 'uses: { provider: data }', 'uses: { provider: external }'],
  ['uses.public', 'uses: { public: data }', 'uses: { public: management }'],
  ['uses.ceph-cluster', 'uses: { ceph-cluster: data }', `uses: { ceph-cluster: data }, services: { ${CEPH} }`],
  [
    'apt.securityMirror',
    'apt: { securityMirror: "http://a.example/s" }',
    'apt: { securityMirror: "http://a.example/s", mirror: "http://a.example/d" }',
  ],
  ['ssh.from', 'ssh: { from: operators }, firewall: none', 'ssh: { from: operators }, operators: [10.1.0.250]'],
  ['operators', 'operators: [10.1.0.250], firewall: none', 'operators: [10.1.0.250]'],
  [
    'images.a.checksum',
    `cloud: { images: { a: { known: debian-13, checksum: "sha256:${'a'.repeat(64)}" } } }`,
    `cloud: { images: { a: { url: "http://a.example/a", checksum: "sha256:${'a'.repeat(64)}" } } }`,
  ],
  [
    'networks.a.dns',
    'cloud: { networks: { a: { physical: external, vlan: 7, dns: [10.1.0.1] } } }',
    'cloud: { networks: { a: { physical: external, dns: [10.1.0.1] } } }',
  ],
  [
    'projects.p.networks.a.dhcp',
    inProject('networks: { a: { dhcp: false } }'),
    inProject('networks: { a: { dhcp: false, cidr: 10.7.0.0/24 } }'),
  ],
  [
    'projects.p.routers.r.snat',
    inProject('routers: { r: { snat: false } }'),
    inProject('routers: { r: { snat: false, external: public } }'),
  ],
])('%s is named where nothing reads it', async (key, ignored, read) => {
  const about = /^\S+ has no effect/;
  expect(await check(ignored, about)).toEqual([expect.stringContaining(`warning ${key} has no effect`)]);
  expect(await check(read, about)).toEqual([]);
});

it.each([
  ['keystone: false', 'critical keystone is off, but glance, placement, nova, neutron and horizon need it'],
  ['rabbitmq: false', 'warning rabbitmq is off, but nova and neutron need it'],
  ['placement: false', 'warning placement is off, but nova needs it'],
  ['instance-ha: true, pacemaker: false', 'critical pacemaker is off, but instance-ha needs it'],
  ['instance-ha: true, keepalived: false', 'warning keepalived is off, but haproxy and pacemaker need it'],
])('services: { %s } is named', async (services, says) => {
  const found = await check(`services: { ${services} }`, /is off, but/);
  expect(found).toEqual([expect.stringContaining(says)]);
});

it.each([
  ['services: { mariadb: { mode: active-active } }', PAIR, 'warning services.mariadb.mode has no effect'],
  [
    'availability: { tiers: { gold: { survives: [host], within: 5s } } }',
    CLOUD,
    'info No capability has the tier gold',
  ],
])('%s is named', async (added, base, says) => {
  const about = /mariadb\S* has no effect|No capability has/;
  expect(await check(added, about, base)).toEqual([expect.stringContaining(says)]);
  expect(await check('', about, base)).toEqual([]);
});

it('a service may be off when nothing needs it, or when another takes its place', async () => {
  expect(await check('services: { rabbitmq: false, placement: false }', /is off, but/, GOOD)).toEqual([]);
  expect(await check('services: { galera: false }', /is off, but/, PAIR)).toEqual([]);
});

it.each([
  [inProject('users: { anna: memebr }'), 'role memebr. Did you mean member?'],
  ['cloud: { users: { anna: {} }, projects: { p: { users: { anan: member } } } }', 'user anan. Did you mean anna?'],
  ['cloud: { domains: [school], users: { anna: { domain: schol } } }', 'domain schol. Did you mean school?'],
  [
    'cloud: { projects: { physics: {} }, flavors: { a: { vcpus: 1, ram: 1G, projects: [phsyics] } } }',
    'project phsyics. Did you mean physics?',
  ],
])('%s has a misspelt name', async (cloud, says) => {
  expect(await check(cloud, /The spec has no/)).toEqual([`warning The spec has no ${says}`]);
});

it('other names of users and roles are not slips', async () => {
  const cloud = 'cloud: { users: { lab1: {} }, projects: { p: { users: { lab2: auditor, bert: Member } } } }';
  expect(await check(cloud, /The spec has no/)).toEqual([]);
});

it('a promise that no service keeps is named', async () => {
  const promise = 'availability: { capabilities: { orchestration: critical } }';
  expect(await check(promise, /provides/, GOOD)).toEqual([expect.stringMatching(/^info .* provides orchestration,/)]);
  expect(await check(`${promise}, services: { heat: true }`, /provides/, GOOD)).toEqual([]);
});

it('backups count as off until a recent one has succeeded', async () => {
  const runs = join(folder, '.hastack/campus/runs');
  mkdirSync(runs, { recursive: true });
  const after = async (id: string, typed: string, ok: boolean): Promise<number> => {
    const events = [
      { event: 'run-opened', by: { user: 'anna', hostname: 'laptop' }, typed },
      { event: 'run-started', command: 'backup' },
      { event: 'run-finished', ok },
    ];
    const lines = events.map((event) => `${JSON.stringify({ at: '2027-03-01T00:00:00.000Z', ...event })}\n`);
    writeFileSync(join(runs, `${id}.jsonl`), lines.join(''));
    return (await check('', /No backup/)).length;
  };
  expect(await after('20270301-021700-a', 'backup', true)).toBe(1);
  expect(await after('20270318-021700-a', 'backup', false)).toBe(1);
  expect(await after('20270319-041700-a', 'backup --verify --from /srv', true)).toBe(1);
  expect(await after('20270313-021700-a', 'backup --to /srv', true)).toBe(0);
  rmSync(runs, { recursive: true });
  writeFileSync(runs, 'not a directory');
  expect(await check('', /No backup/)).toEqual([]);
});
