// The golden list of drills: what each fails, on whom, and how it is measured. A change here is a change of the product.
import { describe, expect, it } from 'vitest';
import { checkSpec } from '../spec/check.ts';
import { initText } from '../spec/init.ts';
import { PRESET_NAMES } from '../spec/presets/names.ts';
import { DRILLS } from './catalogue/registry.gen.ts';
import type { Placement } from './drill.ts';
import { vipMustMove } from './placement.ts';

const apart: Placement = {
  hosts: ['ctl1', 'ctl2', 'ctl3'],
  members: () => ['ctl1', 'ctl2', 'ctl3'],
  vipHolder: 'ctl1',
  edgeHolder: 'ctl2',
  writer: 'ctl3',
  queueLeader: 'ctl2',
  ovnLeader: 'ctl3',
  instance: { host: 'cmp1', router: 'ctl2', peer: 'cmp2' },
};
const together: Placement = { ...apart, writer: 'ctl1' };
const ALL = 'http-get token-validate token-issue mariadb-set';
const READS = 'http-get token-validate token-issue';
const OUTAGE = 'http-get token-issue mariadb-set';
const INSTANCE = 'instance-ping http-get';
const RECORDS = 'instance-ping instance-records';
const QUEUE = 'rabbitmq-publish http-get token-issue';

/** name, fault, component, host hit when roles are apart, probes */
const GOLDEN = [
  ['boots-controller-off', 'host-power-off', undefined, 'ctl3', 'instance-boot instance-ping http-get'],
  ['certificate-expired', 'certificate-expired', 'haproxy', 'ctl1', READS],
  ['clock-jump', 'clock-jump', undefined, 'ctl2', ALL],
  ['cluster-split', 'partition', undefined, 'ctl2', ALL],
  ['compute-and-board-lost', 'host-power-off', undefined, undefined, 'instance-ping'],
  ['compute-back-early', 'host-power-off', undefined, 'cmp1', `${RECORDS} desktop-echo`],
  ['compute-cut-off', 'host-isolated', undefined, 'cmp1', RECORDS],
  ['compute-lost', 'host-power-off', undefined, 'cmp1', `${RECORDS} desktop-echo`],
  ['compute-off', 'host-power-off', undefined, 'cmp1', 'instance-ping http-get token-issue'],
  ['controller-fenced', 'host-power-off', undefined, 'ctl2', ALL],
  ['controller-off', 'host-power-off', undefined, 'ctl2', ALL],
  ['database-vip-moved', 'unit-stopped', 'keepalived', 'ctl3', 'mariadb-set token-issue http-get'],
  ['desktop-edge-off', 'host-power-off', undefined, 'ctl2', 'desktop-echo instance-records'],
  ['desktop-migrated', 'live-migration', undefined, 'cmp1', 'desktop-echo instance-records'],
  ['desktop-portal-killed', 'process-killed', 'desktops', 'ctl1', 'desktop-echo instance-records'],
  ['desktop-power-cut', 'power-cut', undefined, 'ctl1', 'desktop-echo instance-records'],
  ['disk-full', 'disk-full', 'galera', 'ctl2', ALL],
  ['galera-minority-isolated', 'host-isolated', undefined, 'ctl2', ALL],
  ['galera-writer-deaf', 'partition-one-way', undefined, 'ctl3', ALL],
  ['galera-writer-frozen', 'unit-frozen', 'galera', 'ctl3', ALL],
  ['galera-writer-killed', 'process-killed', 'galera', 'ctl3', ALL],
  ['galera-writer-nic-cut', 'nic-cut', undefined, 'ctl3', ALL],
  ['galera-writer-off', 'host-power-off', undefined, 'ctl3', ALL],
  ['galera-writer-starved', 'memory-exhausted', 'galera', 'ctl3', ALL],
  ['gateway-off', 'host-power-off', undefined, 'ctl2', 'instance-ping instance-tcp instance-between'],
  ['haproxy-frozen', 'unit-frozen', 'haproxy', 'ctl1', ALL],
  ['haproxy-killed', 'process-killed', 'haproxy', 'ctl1', ALL],
  ['hosts-disturbed', 'disturbances', undefined, 'ctl2', OUTAGE],
  ['keepalived-frozen', 'unit-frozen', 'keepalived', 'ctl1', ALL],
  ['keepalived-killed', 'process-killed', 'keepalived', 'ctl1', ALL],
  ['keepalived-stopped', 'unit-stopped', 'keepalived', 'ctl1', ALL],
  ['keystone-drained-stop', 'unit-drained-stopped', 'keystone', 'ctl2', READS],
  ['keystone-frozen', 'unit-frozen', 'keystone', 'ctl2', READS],
  ['keystone-killed', 'process-killed', 'keystone', 'ctl2', READS],
  ['keystone-stop', 'unit-stopped', 'keystone', 'ctl2', READS],
  ['load-balancer-gateway-off', 'host-power-off', undefined, 'ctl2', 'instance-balanced'],
  ['memcached-frozen', 'unit-frozen', 'memcached', 'ctl2', `${READS} dashboard-session`],
  ['memcached-killed', 'process-killed', 'memcached', 'ctl2', `${READS} dashboard-session`],
  ['memory-short', 'memory-exhausted', 'galera', 'ctl3', ALL],
  ['mirror-both-off', 'power-cut', undefined, 'ctl3', OUTAGE],
  ['mirror-disk-lost', 'disk-failed', 'drbd', 'ctl3', ALL],
  ['mirror-link-cut', 'partition', undefined, 'ctl3', ALL],
  ['mirror-primary-nic-cut', 'nic-cut', undefined, 'ctl3', ALL],
  ['mirror-primary-off', 'host-power-off', undefined, 'ctl3', ALL],
  ['mirror-share-moved', 'host-power-off', undefined, 'ctl3', 'instance-records mariadb-set'],
  ['mirror-split-brain', 'split-brain', undefined, 'ctl1', ALL],
  ['network-host-off', 'host-power-off', undefined, undefined, `${OUTAGE} instance-ping instance-tcp`],
  ['network-lossy', 'packet-loss', undefined, 'ctl2', ALL],
  ['neutron-api-restarted', 'unit-restarted', 'neutron', 'ctl1', INSTANCE],
  ['nova-conductor-killed', 'process-killed', 'nova', 'ctl1', INSTANCE],
  ['object-host-off', 'host-power-off', undefined, 'ctl2', 'object-set'],
  ['ovn-leader-killed', 'process-killed', 'ovn-central', 'ctl3', INSTANCE],
  ['ovs-restarted', 'unit-restarted', 'openvswitch', 'cmp1', INSTANCE],
  ['power-cut-staggered', 'power-cut', undefined, 'ctl3', OUTAGE],
  ['power-cut-total', 'power-cut', undefined, 'ctl1', OUTAGE],
  ['power-cut-unattended', 'power-cut', undefined, 'ctl1', `${OUTAGE} instance-ping`],
  ['rabbitmq-frozen', 'unit-frozen', 'rabbitmq', 'ctl2', QUEUE],
  ['rabbitmq-killed', 'process-killed', 'rabbitmq', 'ctl2', QUEUE],
  ['rabbitmq-leader-off', 'host-power-off', undefined, 'ctl2', `${QUEUE} mariadb-set`],
  ['rabbitmq-partition', 'partition', 'rabbitmq', 'ctl2', QUEUE],
  ['resolvers-dead', 'resolvers-dead', undefined, 'ctl1', ALL],
  ['rolling-reboot', 'host-reboot', undefined, 'ctl1', ALL],
  ['server-lost', 'host-power-off', undefined, undefined, `${RECORDS} mariadb-set desktop-echo`],
  ['storage-host-off', 'host-power-off', undefined, 'ctl1', 'instance-disk instance-ping'],
  ['two-controllers-off', 'host-power-off', undefined, 'ctl1', ALL],
  ['valkey-primary-off', 'host-power-off', undefined, 'ctl2', 'http-get token-issue'],
  ['vip-claimed', 'vip-claimed', 'keepalived', 'ctl2', READS],
  ['vip-deleted', 'vip-deleted', 'keepalived', 'ctl1', ALL],
  ['vip-holder-off', 'host-power-off', undefined, 'ctl1', ALL],
  ['witness-isolated', 'host-isolated', undefined, 'ctl1', ALL],
];

describe('the catalogue', () => {
  it('has these drills', () => {
    const all = DRILLS.map(({ name, fault, component, target, probes }) => [
      name,
      fault,
      component,
      target(apart),
      probes.join(' '),
    ]);
    expect(all).toEqual(GOLDEN);
  });

  it.each(DRILLS.map((drill) => [drill.name, drill] as const))('%s is explained and bounded', (_name, drill) => {
    expect(drill.title.length).toBeGreaterThan(5);
    expect(drill.description).toMatch(/^[A-Z].{30,200}\.$/);
    expect(drill.holdAtMostSeconds).toBeGreaterThanOrEqual(drill.holdSeconds);
    expect(drill.healWithinSeconds).toBeLessThanOrEqual(300);
    expect(drill.ceilingSeconds ?? Object.values(drill.limits({ suspectTimeout: 2 }))[0]?.worst).toBeGreaterThan(0);
    for (const [probe, limit] of Object.entries(drill.limits({ suspectTimeout: 2 }))) {
      expect(drill.probes).toContain(probe);
      expect(limit.median).toBeLessThanOrEqual(limit.worst);
    }
  });

  it('fails a process where it runs: not every one is on the controllers', () => {
    const runs: Readonly<Record<string, readonly string[]>> = {
      galera: ['ctl1', 'ctl2', 'net1'],
      rabbitmq: ['ctl1', 'ctl2', 'net1'],
      drbd: ['ctl1', 'net1'],
      haproxy: ['net1', 'net2', 'net3'],
      keepalived: ['net1', 'net2', 'net3'],
      neutron: ['net1', 'net2', 'net3'],
      'ovn-central': ['net1', 'net2', 'net3'],
    };
    const members = (component: string): readonly string[] => runs[component] ?? ['ctl1', 'ctl2'];
    const split: Placement = {
      ...apart,
      hosts: ['ctl1', 'ctl2'],
      members,
      vipHolder: 'net2',
      writer: 'net1',
      queueLeader: 'ctl1',
      ovnLeader: 'net3',
    };
    const elsewhere = DRILLS.filter(({ component }) => component !== undefined && component !== 'openvswitch').filter(
      ({ component = '', name, target }) => name !== 'vip-claimed' && !members(component).includes(target(split) ?? ''),
    );
    expect(elsewhere.map(({ name }) => name)).toEqual([]);
  });

  it.each([
    ['three-plus-2n', 'two-controllers-off'],
    ['load-balancer-pair', 'database-vip-moved'],
    ['split-plane', 'network-host-off'],
  ] as const)('the shape of %s alone has the drill %s', (preset, name) => {
    const drill = DRILLS.find((each) => each.name === name);
    const fitting = PRESET_NAMES.filter((each) => {
      const { cluster } = checkSpec(initText(each, {}), 'cluster.yaml');
      return cluster !== undefined && drill?.shape?.(cluster) === true;
    });
    expect(fitting).toEqual([preset]);
  });

  it('has a host to fail on a pair, whoever of the two holds the VIP and the mirror', () => {
    const pair: Placement = { ...apart, hosts: ['srv1', 'srv2'], vipHolder: 'srv1', writer: 'srv1' };
    const other: Placement = { ...pair, writer: 'srv2' };
    const hit = (name: string): readonly (string | undefined)[] => {
      const drill = DRILLS.find((each) => each.name === name);
      if (drill === undefined) throw new Error(name);
      // The VIP goes to the other one.
      const moved = new Map([
        [pair, { ...pair, vipHolder: 'srv2' }],
        [other, { ...other, vipHolder: 'srv2' }],
      ]);
      return [pair, other].map((each) => drill.target((vipMustMove(drill, each) && moved.get(each)) || each));
    };
    expect(hit('mirror-primary-off')).toEqual(['srv1', 'srv2']);
    expect(hit('vip-holder-off')).toEqual(['srv2', 'srv1']);
    expect(hit('controller-off')).toEqual(['srv2', 'srv1']);
  });

  it('says nothing of Galera where there is none', () => {
    const { planned } = checkSpec(initText('two-node-drbd', {}), 'cluster.yaml');
    if (planned === undefined) throw new Error('the preset is no spec');
    const offered = DRILLS.filter(
      ({ services = [], shape }) => services.every((id) => id in planned.services) && shape?.(planned) !== false,
    );
    expect(offered.map(({ name }) => name)).toContain('mirror-primary-off');
    expect(offered.filter(({ name, wants }) => /galera|rabbitmq/i.test(`${name} ${wants}`))).toEqual([]);
  });

  it('hits the writer alone only when it is not also the holder of the VIP', () => {
    const writers = DRILLS.filter(({ name }) => name.startsWith('galera-writer'));
    expect(writers.map(({ target }) => target(together))).toEqual(writers.map(() => undefined));
  });
});
