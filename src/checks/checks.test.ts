// Checks of hosts: a healthy cluster of three gives nothing; one fact after another is changed, and the finding says it.
import { describe, expect, it } from 'vitest';
import { sampleCluster } from '../../test/support/sample-cluster.ts';
import type { HostFacts } from '../facts/host-facts.ts';
import type { Cluster } from '../model/cluster.ts';
import type { BmcFact, CheckInput, HostCheck } from './check.ts';
import { spaceNeeds } from './needs.ts';
import { CHECKS } from './registry.gen.ts';

type Changes = { readonly [K in keyof HostFacts]?: Partial<Extract<HostFacts[K], { known: true }>['state']> };

const known = <T>(state: T) => ({ known: true, state }) as const;

function factsOf(cluster: Cluster, name: string, changes: Changes = {}): HostFacts {
  const host = cluster.hosts.find((each) => each.name === name);
  if (host === undefined) throw new Error(name);
  const links = Object.entries(host.interfaces).map(([network, device]) => ({
    name: device,
    up: true,
    mtu: 1500,
    mac: '02:00:00:00:00:01',
    addresses: host.addresses[network] === undefined ? [] : [`${host.addresses[network]}/24`],
    speed: 10_000,
  }));
  const others = cluster.hosts.filter((each) => each.name !== name);
  const reach = others.flatMap((other) =>
    Object.entries(other.addresses).map(([network, address]) => ({
      network,
      address,
      answers: true,
      full: 'answers' as const,
    })),
  );
  const system = {
    distribution: 'debian',
    version: '13',
    codename: 'trixie',
    machineId: name,
    memoryMiB: 16_000,
    virtualisation: true,
    kvm: true,
    watchdog: true,
    container: undefined,
  };
  const lists = <T>(own: readonly T[], changed: unknown): readonly T[] =>
    changed === undefined ? own : (changed as readonly T[]);
  return {
    system: known({ ...system, ...changes.system }),
    hardware: known({
      governors: ['performance'],
      tuned: undefined,
      arrays: [{ name: 'md0', level: 'raid1', members: 2, working: 2 }],
      beneathData: ['raid1', 'disk'],
      controllers: 0,
      ...changes.hardware,
    }),
    pci: known({ firmwareHasIommu: true, devices: [] }),
    hypervisor: known({ cpu: { vendor: 'GenuineIntel', flags: [] }, virtType: undefined, guestsMiB: 0 }),
    disk: known({ path: '/var/lib', mountPoint: '/', freeMiB: 100_000, freeInodes: 90, ...changes.disk }),
    interfaces: known(lists(links, changes.interfaces)),
    listeners: known(lists([], changes.listeners)),
    resolvers: known(lists([{ address: '10.0.0.1', answers: true, detail: 'answers' }], changes.resolvers)),
    packages: known({
      sources: [{ url: 'http://deb.example.org/debian/dists/trixie/InRelease', reachable: true, detail: '' }],
      candidates: { 'mariadb-server': '1', keystone: '1' },
      lists: true,
      ...changes.packages,
    }),
    wayIn: known(
      lists([{ interface: 'eno1', addresses: ['10.10.1.11/24'], defaultRoute: true, ssh: true }], changes.wayIn),
    ),
    reach: known(lists(reach, changes.reach)),
    vips: known(
      lists(
        cluster.vips.map(({ name: vip }) => ({ vip, mac: undefined })),
        changes.vips,
      ),
    ),
    vrrp: known(lists([], changes.vrrp)),
    clock: known({ offset: 0.01, error: 0.02, ...changes.clock }),
  };
}

interface Given {
  readonly cluster?: Cluster;
  readonly ctl2?: Changes;
  readonly others?: Changes;
  readonly unread?: keyof HostFacts;
  readonly bmc?: BmcFact;
}

function run({ cluster = sampleCluster(), ctl2, others, unread, bmc }: Given): readonly string[] {
  const facts = new Map(
    cluster.hosts.map(({ name }) => [name, factsOf(cluster, name, name === 'ctl2' ? ctl2 : others)] as const),
  );
  const second = facts.get('ctl2');
  if (unread !== undefined && second !== undefined)
    facts.set('ctl2', { ...second, [unread]: { known: false, reason: 'it was cut off' } });
  const needs = new Map(
    cluster.hosts.map(({ name, addresses }) => [
      name,
      {
        ports: [{ component: 'galera', protocol: 'tcp' as const, port: 3306, address: addresses['data'] ?? '' }],
        units: ['mariadb.service'],
        bridgePorts: [
          { interface: 'eno3', bridge: 'br-ex', network: 'external' },
          { interface: 'bond0', bridge: 'br-tunnel', network: 'data' },
        ],
        memoryMiB: 4000,
        budget: { servicesMiB: 1000, perOsdMiB: 0, ratio: 1 },
        diskMiB: 3000,
      },
    ]),
  );
  const input: CheckInput = {
    cluster,
    facts,
    unreachable: new Map(),
    needs,
    bmcs: new Map(bmc === undefined ? [] : [['ctl2', bmc]]),
  };
  return (CHECKS as readonly HostCheck[]).flatMap((check) =>
    check
      .check(input)
      .map((outcome) =>
        'missing' in outcome
          ? `${check.id} undecided: ${outcome.missing}`
          : `${check.id} ${outcome.severity ?? check.severity}: ${outcome.message}`,
      ),
  );
}

const listener = { protocol: 'tcp', address: '*', port: 3306, program: 'mysqld', unit: 'mysql.service' } as const;
const own = factsOf(sampleCluster(), 'ctl2');
const links = own.interfaces.known ? own.interfaces.state : [];
/** The address of bond0, on a bridge that has it as a port. */
const movedTo = (bridge: string): never =>
  links.flatMap((link) =>
    link.name === 'bond0'
      ? [
          { ...link, addresses: [] },
          { ...link, name: bridge },
        ]
      : [link],
  ) as never;
const paths = own.reach.known ? own.reach.state : [];

describe('checks of hosts', () => {
  it('find nothing on healthy hosts', () => {
    expect(run({})).toEqual([]);
  });

  it.each<readonly [string, Given, readonly string[]]>([
    [
      'release',
      { ctl2: { system: { version: '12', codename: 'bookworm' } } },
      ['host.debian-version critical: ctl2 runs debian 12 bookworm, not Debian 13 (trixie).'],
    ],
    [
      'little memory',
      { ctl2: { system: { memoryMiB: 4500 } } },
      ['host.memory warning: ctl2 has 4500 MiB of memory; its components take 4000 MiB.'],
    ],
    [
      'too little memory',
      { ctl2: { system: { memoryMiB: 2000 } } },
      ['host.memory critical: ctl2 has 2000 MiB of memory; its components take 4000 MiB.'],
    ],
    [
      'little disk',
      { ctl2: { disk: { freeMiB: 4000 } } },
      ['host.disk-space warning: ctl2 has 4000 MiB free under /var/lib; its components need 3000 MiB to begin with.'],
    ],
    [
      'no inodes',
      { ctl2: { disk: { freeInodes: 1 } } },
      ['host.disk-space critical: ctl2 has 1 % of the inodes under /var/lib left.'],
    ],
    [
      'slow link',
      { ctl2: { interfaces: links.map((link) => ({ ...link, speed: 1000 })) as never } },
      ['host.link-speed warning: bond0 of ctl2 runs at 1000 Mbit/s; data is 10000 Mbit/s in the spec.'],
    ],
    [
      'wrong prefix',
      {
        ctl2: {
          interfaces: links.map((link) =>
            link.name === 'bond0' ? { ...link, addresses: ['10.10.10.12/16'] } : link,
          ) as never,
        },
      },
      [
        'host.network-interface critical: ctl2: the address is 10.10.10.12/16 on the host, but the network is 10.10.10.0/24.',
      ],
    ],
    ['address on the bridge that took the interface', { ctl2: { interfaces: movedTo('br-tunnel') } }, []],
    [
      'address on another bridge',
      { ctl2: { interfaces: movedTo('vmbr0') } },
      ['host.network-interface critical: ctl2 has the address 10.10.10.12 on vmbr0, the spec says bond0.'],
    ],
    [
      'no interface',
      { ctl2: { interfaces: links.filter(({ name }) => name !== 'eno3') } },
      ['host.network-interface critical: ctl2 has no interface eno3 for the network external; it has eno1, bond0.'],
    ],
    [
      'external network on the interface of management',
      {
        ctl2: { wayIn: [{ interface: 'eno3', addresses: ['10.10.1.12/24'], defaultRoute: true, ssh: true }] as never },
      },
      [
        'host.way-in critical: eno3 of ctl2 carries the address 10.10.1.12/24, the default route, the connection of ssh; as the interface of external it would become a port of the bridge br-ex and lose that.',
      ],
    ],
    [
      'path with a smaller MTU',
      {
        ctl2: {
          reach: paths.map((path) => (path.address === '10.10.10.13' ? { ...path, full: 'silent' } : path)) as never,
        },
      },
      ['host.mtu critical: Packets of 1500 bytes do not pass from ctl2 to ctl3 on data; small ones do.'],
    ],
    [
      'one path broken',
      {
        ctl2: {
          reach: paths.map((path) =>
            path.address === '10.10.10.13' ? { ...path, answers: false, full: 'silent' } : path,
          ) as never,
        },
      },
      ['host.network-path critical: ctl2 does not reach ctl3 on data.'],
    ],
    [
      'taken port',
      { ctl2: { listeners: [listener] as never } },
      [
        'host.port-taken critical: mysqld (mysql.service) on ctl2 has tcp port 3306, which galera needs on 10.10.10.12.',
      ],
    ],
    ['port on another address', { ctl2: { listeners: [{ ...listener, address: '127.0.0.1' }] as never } }, []],
    ['port of our own unit', { ctl2: { listeners: [{ ...listener, unit: 'mariadb.service' }] as never } }, []],
    [
      'resolver',
      {
        ctl2: {
          resolvers: [
            { address: '10.0.0.1', answers: true, detail: 'answers' },
            { address: '10.0.0.2', answers: false, detail: 'silent' },
          ] as never,
        },
      },
      ['host.name-resolution warning: ctl2 gets no answer from the resolver 10.0.0.2 (silent).'],
    ],
    [
      'package',
      { ctl2: { packages: { candidates: { 'mariadb-server': '1' } } } },
      ['host.package-source critical: The package sources of ctl2 do not have keystone.'],
    ],
    [
      'clock',
      { ctl2: { clock: { offset: -4 } } },
      ['host.clock-offset warning: The clock of ctl2 is 4.0 s behind the other hosts.'],
    ],
    [
      'clock far off',
      { ctl2: { clock: { offset: 4000 } } },
      ['host.clock-offset critical: The clock of ctl2 is 4000.0 s ahead of the other hosts.'],
    ],
    [
      'clock over a slow line',
      { ctl2: { clock: { offset: 1.5, error: 2 } } },
      ['host.clock-offset undecided: the clock of ctl2 to within 2.0 s'],
    ],
    ['VRRP of ours', { ctl2: { vrrp: [{ network: 'management', source: '10.10.1.11', routerId: 51 }] as never } }, []],
    [
      'VRRP of others with another id',
      { ctl2: { vrrp: [{ network: 'management', source: '10.10.1.1', routerId: 9 }] as never } },
      [],
    ],
    [
      'VRRP of others',
      { ctl2: { vrrp: [{ network: 'management', source: '10.10.1.1', routerId: 51 }] as never } },
      ['host.router-id critical: 10.10.1.1 on management uses the VRRP router id 51, which the VIP public would have.'],
    ],
    [
      'machine-id',
      { ctl2: { system: { machineId: 'ctl1' } } },
      ['host.machine-id warning: ctl2 and ctl1 have the same /etc/machine-id.'],
    ],
    [
      'BMC',
      { bmc: { state: 'fails', message: 'the BMC of ctl2 refuses the user or password', remediation: 'Look.' } },
      ['host.bmc-log-in critical: the BMC of ctl2 refuses the user or password.'],
    ],
    [
      'BMC whose user may only read',
      { bmc: { state: 'answers', power: 'On', right: { granted: 'no', why: 'its role is ReadOnly' } } },
      [
        'host.bmc-log-in critical: The user of the BMC of ctl2 may log in, and not switch the power: its role is ReadOnly.',
      ],
    ],
    [
      'BMC that does not say what its user may',
      { bmc: { state: 'answers', power: 'On', right: { granted: 'unproved', why: 'no accounts' } } },
      ['host.bmc-log-in undecided: proof that the user of the BMC of ctl2 may switch the power: no accounts'],
    ],
    [
      'BMC without a password',
      { bmc: { state: 'untried', missing: 'the secret bmc/ctl2' } },
      ['host.bmc-log-in undecided: the secret bmc/ctl2'],
    ],
    ['unread', { unread: 'disk' }, ['host.disk-space undecided: disk of ctl2 (it was cut off)']],
  ])('%s', (_what, given, expected) => {
    expect(run(given)).toEqual(expected);
  });

  it('names the host whose own cable is out, not everybody who misses it', () => {
    const silent = (cluster: Cluster, name: string, gone: (address: string) => boolean) => {
      const { reach } = factsOf(cluster, name);
      return (reach.known ? reach.state : []).map((path) =>
        gone(path.address) ? { ...path, answers: false, full: 'silent' as const } : path,
      );
    };
    const cluster = sampleCluster();
    const said = run({
      ctl2: { reach: silent(cluster, 'ctl2', (address) => address.startsWith('10.10.10.')) },
      others: { reach: silent(cluster, 'ctl1', (address) => address === '10.10.10.12') },
    });
    expect(said).toEqual(['host.network-path critical: ctl2 does not reach ctl1, ctl3 on data.']);
  });

  it('advises against processors that save power, unless tuned was asked for speed', () => {
    expect(run({ ctl2: { hardware: { governors: ['powersave'] } } })).toEqual([
      'host.power-saving info: ctl2 has the governor powersave for its processors.',
    ]);
    expect(run({ ctl2: { hardware: { governors: ['performance'], tuned: 'balanced' } } })).toEqual([
      'host.power-saving info: ctl2 has the profile balanced of tuned.',
    ]);
    expect(run({ ctl2: { hardware: { governors: ['powersave'], tuned: 'virtual-host' } } })).toEqual([]);
    const twin = { system: { container: 'systemd-nspawn' }, hardware: { governors: ['powersave'] } };
    expect(run({ ctl2: twin }).filter((line) => line.includes('power-saving'))).toEqual([]);
  });

  it('finds arrays that have lost a disk or are slow, and names what only a controller knows', () => {
    const arrays = [{ name: 'md0', level: 'raid5', members: 3, working: 2 }];
    expect(run({ ctl2: { hardware: { arrays, beneathData: ['lvm', 'raid5', 'disk'], controllers: 1 } } })).toEqual([
      'host.disk-arrays critical: md0 of ctl2 has 2 of its 3 disks.',
      'host.disk-arrays warning: /var/lib of ctl2 is on raid5.',
      expect.stringContaining('host.disk-arrays undecided: the write policy of the RAID controller in ctl2'),
    ]);
  });

  it('wants virtualisation of compute hosts only, and says what twins cannot show', () => {
    const compute = sampleCluster().hosts.map((host) =>
      host.name === 'ctl2' ? { ...host, roles: ['compute' as const] } : host,
    );
    const bare = { system: { virtualisation: false, kvm: false } };
    expect(run({ ctl2: bare })).toEqual([]);
    expect(run({ ctl2: bare, cluster: sampleCluster({ hosts: compute }) }).at(-1)).toMatch(
      /^host.virtualisation critical: ctl2 has a processor without/,
    );
    const twinProfile = [{ option: 'dns', real: '', twin: '', reason: '' }];
    expect(run({ ctl2: bare, cluster: sampleCluster({ hosts: compute, twinProfile }) }).at(-1)).toContain(
      'virtualisation undecided',
    );
  });
});

it('what a host needs follows the options of its components', () => {
  const services = { galera: { hosts: ['ctl1'], gcache: 64 }, memcached: { hosts: ['ctl1'], memory: 64 } };
  const small = sampleCluster({
    services,
    overrides: { all: { 'my.cnf': { mariadbd: { innodb_buffer_pool_size: '128M' } } }, hosts: {} },
  });
  const large = sampleCluster({
    services,
    overrides: { all: {}, hosts: { ctl1: { 'my.cnf': { mariadbd: { innodb_buffer_pool_size: '4G' } } } } },
  });
  const needs = (cluster: Cluster, index: number) => {
    const host = cluster.hosts[index];
    return host === undefined ? undefined : spaceNeeds(cluster, host);
  };
  expect((needs(large, 0)?.memoryMiB ?? 0) - (needs(small, 0)?.memoryMiB ?? 0)).toBe(4096 - 128);
  expect(needs(small, 1)?.memoryMiB).toBeLessThan(needs(small, 0)?.memoryMiB ?? 0);
  expect(needs(small, 0)?.diskMiB).toBe(1200 + 600 + 64);
});

it.each([false, true])('does not judge paths to a host whose network apply has yet to configure', (answers) => {
  const plain = sampleCluster();
  const bond = { links: [{ name: 'bond1', kind: 'bond' as const, mtu: 1500, addresses: [] }] };
  const cluster = { ...plain, hosts: plain.hosts.map((host) => (host.name === 'ctl2' ? { ...host, ...bond } : host)) };
  const address = plain.hosts[1]?.addresses['data'] ?? '';
  const others = { reach: [{ network: 'data', address, answers, full: 'silent' as const }] };
  const count = (given: Given) => run(given).filter((line) => /network-path|mtu/.test(line)).length;
  expect([count({ others }), count({ others, cluster })]).toEqual([2, 0]);
});
