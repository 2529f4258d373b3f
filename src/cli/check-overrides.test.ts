// `hastack check` on what would otherwise be accepted and then ignored: overrides, named files, host features.
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { CEPH_FILES } from '../../test/support/existing-ceph.ts';
import type { Finding } from '../model/finding.ts';
import { fakeWorld } from './fake-world.ts';
import { runCli } from './run.ts';

vi.setConfig({ testTimeout: 300_000 });

const folder = mkdtempSync(join(tmpdir(), 'hastack-overrides-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const CLOUD = readFileSync('examples/five-servers.yaml', 'utf8');
const PAIR = readFileSync('examples/two-node-drbd.yaml', 'utf8');

/** The findings on a line added to a spec, as `SEVERITY at WORD: MESSAGE REMEDY`. */
async function check(line: string, spec = CLOUD, world = fakeWorld()): Promise<readonly string[]> {
  const file = join(folder, 'cluster.yaml');
  writeFileSync(file, `${spec}${line}\n`);
  const code = await runCli(['check', '--json', file], world);
  const { findings, undecided } = JSON.parse(world.printed.out) as { findings: Finding[]; undecided: unknown };
  expect(undecided).toEqual([]);
  expect(code).toBe(Number(findings.some(({ severity }) => severity === 'critical')));
  return findings
    .filter(({ at }) => at.line === spec.split('\n').length)
    .map(({ severity, at, message, remediation }) => {
      const [word] = line.slice((at.column ?? 0) - 1).split(/[:,]| }/);
      return `${severity} at ${word}: ${message} ${remediation}`;
    });
}

describe('an override', () => {
  it.for<readonly [string, RegExp, string?]>([
    ['local_settings.py: { A: { b: 1 } }', /^warning at b: .*Dictionaries/],
    ['drbd.conf: { disk: { c-min-rate: 1M, c-max-rate: 9M } }', /^warning at drbd.conf: No host has/],
    ['hosts: { cmp2: { keystone.conf: { token: { expiration: 1 } } } }', /^warning at keystone.conf: cmp2 has no/],
    ['/etc/haproxy/haproxy.cfg: { global: { maxconn: 9 } }', /mean haproxy.cfg/],
    ['nova.cnf: { DEFAULT: { debug: true } }', /mean nova.conf/],
    ['sysctl.conf: { net.ipv4.ip_forward: true }', /not written.*a number or text/],
    ['keystone.conf: { DEFAULT: { insecure_debug: } }', /at insecure_debug: An empty value/],
    [
      'nova.conf: { api: { max_limit: 9 } }, /etc/nova/nova.conf: { api: { dhcp_domain: a } }',
      /replaces the section api/,
    ],
    ['heat.conf: { DEFAULT: { debug: true } }, /etc/heat/heat.conf: { DEFAULT: { debug: false } }', /Another override/],
    ['keystone.conf: { debug: true }', /^critical at debug: .*needs a section/],
    ['sysctl.conf: { a b: 1 }', /^critical at a b: /],
    ['drbd.conf: { disk: { disk-flushes: false } }', /not written.*yes and no/, PAIR],
    ['drbd.conf: { startup: { wfc-timeout: 9 } }', /not written/, PAIR],
    ['corosync.conf: { totme: { token: 9000 } }', /not written.*totem/, PAIR],
    ['corosync.conf: { totem: { token_retransmt: 900 } }', /mean token_retransmit\?/, PAIR],
    ['drbd.conf: { disk: { c-min-rat: 9M } }', /c-min-rate/, PAIR],
    ['nova.conf: { DEFAULT: { cpu_alocation_ratio: 2 } }', /^warning at cpu_alocation_ratio: .*cpu_allocation_ratio/],
    ['nova.conf: { libvrit: { cpu_mode: none, virt_type: kvm } }', /^warning at libvrit: .*mean libvirt/],
    ['nova.conf: { DEFAULT: { cpu_mode: none } }', /\[libvirt\]/],
    ['nova.conf: { DEFAULT: { use_neutron: true } }', /gone since/],
    ['nova.conf: { DEFAULT: { debgu: true } }', /^warning at debgu: .*mean debug/],
    ['nova.conf: { DEFAULT: { vendor_plugin_level: 1 } }', /^info at vendor_plugin_level/],
    ['keystone.conf: { tokn: { expiration: 9 } }', /at tokn: .*mean token/],
    ['my.cnf: { mariadbd: { max_conections: 9 } }', /mean max_connections/],
    ["rabbitmq.conf: { '': { heartbaet: 9 } }", /at heartbaet: .*mean heartbeat/],
    ['haproxy.cfg: { defaults: { timeout clinet: 9s } }', /mean client/],
    ['haproxy.cfg: { backend keystne: { retries: 2 } }', /mean backend keystone/],
    ['keepalived.conf: { vrrp_instance publc: { advert_int: 2 } }', /mean vrrp_instance public/],
    ['keystone.service: { Servce: { Nice: 1 } }', /mean Service/],
    ['keystone.service: { Service: { LimitNOFIL: 5 } }', /mean LimitNOFILE/],
    ['local_settings.py: { SESION_TIMEOUT: 5 }', /mean SESSION_TIMEOUT/],
    ['sysctl.conf: { vm.swapiness: 9 }', /mean vm.swappiness/],
    ['local_settings.py: { TIME_ZOEN: UTC }', /mean TIME_ZONE/],
    ['chrony.conf: { maxdistance: 3 }', /no file named chrony.conf.* Write the base name/],
    ['nova.conf: { DEFAULT: { debug: ture } }', /^warning at debug: .*`ture`/],
    ['nova.conf: { DEFAULT: { rpc_response_timeout: 60s } }', /^warning at rpc_response_timeout: .*whole number/],
    ['my.cnf: { mariadbd: { max_connections: many } }', /^warning at max_connections: .*whole number/],
    ['rabbitmq.conf: { heartbeat: ten }', /^warning at heartbeat: .*whole number/],
  ])('%s gets one finding', async ([config, says, spec]) => {
    expect(await check(`config: { ${config} }`, spec)).toEqual([expect.stringMatching(says)]);
  });

  it.each<readonly [string, string?]>([
    ['sysctl.conf: { vm.swappiness: 1, net.core.somaxconn: null, net.ipv4.tcp_retries1: 2 }'],
    ['nova.conf: { DEFAULT: { debug: true } }, hosts: { cmp1: { nova.conf: { DEFAULT: { debug: null } } } }'],
    ['nova.conf: { profiler: { socket_timeout: 1 }, pci: { alias: [a, b] }, DEFAULT: { cpu_allocation_ratio: null } }'],
    ['cinder.conf: { DEFAULT: { enabled_backends: "ceph,cephs" }, cephs: { vendor_address: a } }'],
    ['my.cnf: { mariadb: { max-connections: 9000 }, mysqld: { slow_query_log: true } }'],
    ['haproxy.cfg: { listen wiki: { bind: ":8443", server: [a 10.0.0.1:80] }, defaults: { option httplog: false } }'],
    ['keepalived.conf: { vrrp_instance: { advert_int: 2 } }, local_settings.py: { SESSION_TIMEOUT: 60 }'],
    ['keystone-uwsgi.ini: { uwsgi: { processes: 3 } }, ceph.conf: { osd: { osd_memory_target: 4G } }'],
    ['mariadb.service: { Service: { Nice: 1 } }, corosync.conf: { totem: { token: 9000 } }', PAIR],
    ['drbd.conf: { disk: { c-min-rate: 100M } }', PAIR],
  ])('%s is valid', async (config, spec = CLOUD) => {
    expect(await check(`config: { ${config} }`, spec)).toEqual([]);
  });

  it.each(readdirSync('examples').filter((name) => name.endsWith('.yaml')))('is traced in %s', async (name) => {
    const line = 'config: { keystone.conf: { token: { expiraton: 9, caching: true } } }';
    const world = fakeWorld();
    expect(await check(line, readFileSync(`examples/${name}`, 'utf8'), world)).toEqual([
      expect.stringContaining('mean expiration'),
    ]);
    expect(world.printed.out).not.toMatch(/idle-network|no-external-network/);
  });

  it('is reported for each host that has it, without its value', async () => {
    const files = '{ nova.conf: { neutron: { pasword: hunter2 } } }';
    const found = await check(`config: { hosts: { cmp1: ${files}, cmp2: ${files} } }`);
    expect(found).toEqual([expect.stringContaining('mean password'), expect.stringContaining('mean password')]);
    expect(found.join()).not.toContain('hunter2');
  });

  it('is traced with an external Ceph', async () => {
    mkdirSync(join(folder, 'ceph'));
    for (const [name, text] of CEPH_FILES) writeFileSync(join(folder, name), text);
    const spec = CLOUD.replace(/devices: \[.*\]/, 'existing: { config: ceph/ceph.conf }');
    const line = 'config: { ceph.conf: { client: { rbd_cache: true } }, ceph-osd@.service: { Service: { Nice: 1 } } }';
    expect(await check(line, spec)).toEqual([expect.stringMatching(/^warning at ceph-osd@.service: No host/)]);
  });

  it('for twins is traced into the files of twins', async () => {
    const line = 'lab: { config: { chrony: { DAEMON_OPTS: -x }, keystone.conf: { debug: true } } }';
    expect(await check(line)).toEqual([expect.stringMatching(/^warning at debug: /)]);
  });
});

describe('a named file', () => {
  const TLS = 'tls: { public: { certificate: a.pem, key: b.pem } }';

  it('that is missing is critical', async () => {
    const missing = (name: string): unknown => expect.stringMatching(`^critical at ${name}: .*no such file`);
    expect(await check(TLS)).toEqual([missing('a.pem'), missing('b.pem')]);
    expect(await check('apt: { key: c.asc, mirror: "http://a.example/debian" }')).toEqual([missing('c.asc')]);
  });

  it('that only ssh or an upload reads is a warning', async () => {
    const line = 'cloud: { images: { a: { file: a.raw, format: raw } } }';
    expect(await check(line)).toEqual([expect.stringMatching(/^warning at a.raw: There is no file .*a.raw/)]);
    writeFileSync(join(folder, 'a.raw'), '');
    expect(await check(line)).toEqual([]);
    const spec = CLOUD.replace(/^ssh:.*\n/m, '');
    expect(await check('ssh: { identity: id_none, config: a.raw }', spec)).toEqual([
      expect.stringMatching(/^warning at id_none: There is no file/),
    ]);
    expect(await check('ssh: { identity: ~/.ssh/id_none }', spec)).toEqual([]);
  });

  it('is validated as by apply', async () => {
    const world = fakeWorld();
    for (const name of ['a.pem', 'b.pem']) world.disk.set(join(folder, name), 'text');
    expect(await check(TLS, CLOUD, world)).toEqual([expect.stringMatching(/^critical at a.pem: .*no certificate/)]);
  });
});

it('a provider VLAN needs a trunk', async () => {
  const line = 'cloud: { networks: { lab: { physical: external, vlan: 120, cidr: 10.120.0.0/24, shared: true } } }';
  const tagged = CLOUD.replace(/(?<=zone: edge.*interface: )\w+/, 'eno9.40');
  expect(await check(line, tagged)).toEqual([expect.stringMatching(/^warning at 120: .*eno9.40 is already a VLAN/)]);
  expect(await check(line)).toEqual([]);
});

it('the PCI aliases of a flavor must be defined', async () => {
  const line =
    'cloud: { flavors: { gpu: { vcpus: 1, ram: 1G, disk: 9, properties: { "pci_passthrough:alias": "a100:1, t4:2" } } } }';
  const spec = `${CLOUD}config: { nova.conf: { pci: { alias: ['{"name": "t4"}'] } } }\n`;
  expect(await check(line, spec)).toEqual([expect.stringMatching(/^warning .* alias a100,/)]);
});

it.each([
  ['flavors: { gpu: { vcpus: 1, ram: 1G, devices: { a100: 1 } } }', '', /^critical at 1: .* alias a100,/],
  ['images: { pc: { known: debian-13, tpm: true } }', '', /^critical at true: .* needs Barbican/],
  ['images: { pc: { known: debian-13, tpm: true, firmware: bios } }', 'barbican: true', /^critical .* needs UEFI/],
  ['images: { pc: { known: debian-13, tpm: true } }', 'barbican: true', /^info .* cannot live-migrate, evacuate/],
])('says what %s means with services { %s }', async (cloud, service, says) => {
  const spec = CLOUD.replace(/^services:\n/m, `services:\n  ${service}\n`);
  expect(await check(`cloud: { ${cloud} }`, spec)).toEqual([expect.stringMatching(says)]);
});
