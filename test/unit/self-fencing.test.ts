// Instance HA without BMCs, from the spec to what is deployed and predicted.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { pacemakerText } from '../../src/cli/pacemaker-text.ts';
import { hostLeaves } from '../../src/components/pacemaker/absence.ts';
import { overviewOf, parseMember } from '../../src/components/pacemaker/overview.ts';
import clusterSplit from '../../src/drills/catalogue/cluster-split.ts';
import { withFencing } from '../../src/drills/faults/fenced.ts';
import { writeXml } from '../../src/formats/xml-write.ts';
import { ownKernelHosts } from '../../src/run/desired.ts';
import { checkSpec } from '../../src/spec/check.ts';
import { layTwinProfile } from '../../src/spec/twin-profile.ts';
import { clusterOf, deployment } from '../support/srv1-deployment.ts';

const SPEC = readFileSync('test/real/specs/no-bmc.yaml', 'utf8');
const withHost = (line: string): string => SPEC.replace('services:', `  ${line}\nservices:`);
const CMP1 = 'cmp1: { roles: [compute], addresses: { management: 10.10.1.21 }';

describe('check', () => {
  const found = (text: string): readonly string[] =>
    checkSpec(text, 'cluster.yaml')
      .findings.filter(({ rule }) => /fencing|watchdog|quorum-device/.test(rule))
      .map(({ severity, at, message }) => `${severity} ${text.split('\n')[(at.line ?? 0) - 1]?.trim()} ${message}`);
  const corosync = (section: string): string => `${SPEC}config:\n  corosync.conf:\n    ${section}\n`;

  it.each([
    ['three servers', SPEC, /^info instance-ha: .*srv1, srv2 and srv3 reset themselves when they lose quorum/],
    ['a longer token', corosync('totem: { token: 10000 }'), /^info /],
    ['two servers', SPEC.replace(/ {2}srv3:.*\n/, ''), /^critical instance-ha: .*3 or more controllers; .* has 2/],
    ['four', withHost('srv4: { roles: [control], addresses: { management: 10.10.1.15 } }'), /^warning .*halves/],
    ['a quorum device', SPEC.replace('etcd:', 'qdevice: { hosts: [srv1] }\n  etcd:'), /^critical .*quorum device/],
    ['DRBD', SPEC.replace('etcd:', 'drbd: { devices: { empty: true } }\n  etcd:'), /^critical .*DRBD/],
    ['no compute host', SPEC.replaceAll(', compute]', ']'), /^critical .*no host has the role compute/],
    ['other votes', corosync('quorum: { last_man_standing: 1 }'), /^critical quorum: .*plain majority/],
    ['a slow Corosync', corosync('totem: { token: 20000 }'), /^critical totem: .*after 44 s; .* allows 25 s/],
    [
      'other votes on one host',
      `${SPEC}config:\n  hosts:\n    srv2:\n      corosync.conf:\n        quorum: { expected_votes: 1 }\n`,
      /^critical quorum: .*expected_votes/,
    ],
    [
      'the watchdog of a compute-only host',
      withHost(`${CMP1}, bmc: { kind: redfish, address: 10.10.9.21 }, watchdog: true }`),
      /^critical cmp1: .*cannot use its watchdog/,
    ],
  ])('of %s', (_name, text, says) => {
    expect(found(text)).toEqual([expect.stringMatching(says)]);
  });

  it('warns of a compute-only host without a BMC', () => {
    expect(found(withHost(`${CMP1} }`))).toContainEqual(
      expect.stringMatching(/^warning .*Instances of cmp1 are not evacuated/),
    );
  });

  it('offers watchdog fencing where BMCs are missing', () => {
    expect(() => clusterOf(SPEC.replace('{ fencing: watchdog }', 'true'))).toThrow('{ fencing: watchdog }');
  });
});

describe('apply', () => {
  const { components, told, last, text, ctx } = deployment(clusterOf(SPEC));
  const after = (id: string): readonly string[] => components.find((each) => each.id === id)?.after ?? [];

  it('checks every device, then enables sbd on one member at a time, before Pacemaker starts', () => {
    const steps = components.find(({ id }) => id === 'sbd')?.steps ?? [];
    const runs = steps.map((step) =>
      step.on === 'each'
        ? [step.inTurn, ...(step.resources.get('srv2') ?? []).flatMap(({ kind, id }) => (kind === 'run' ? id : []))]
        : [],
    );
    expect(runs).toEqual([
      [false, 'run:watchdog-device', 'run:watchdog-driver'],
      [true, 'run:sbd'],
    ]);
    expect(after('pacemaker')).toContain('sbd');
  });

  it('relies on the watchdogs last, when every member has sbd and its gate', () => {
    expect(after('instance-ha')).toEqual(expect.arrayContaining(['pacemaker', 'instance-ha-gate']));
    expect(last.map(({ id }) => id)).toEqual(['run:sbd-on-all-members', 'pacemaker:configuration']);
    expect(told.resources.map((each) => writeXml(each))).toEqual([expect.stringContaining('"srv1 srv2 srv3"')]);
    expect(told.properties).toMatchObject({
      'stonith-enabled': 'true',
      'no-quorum-policy': 'fence',
      'fence-reaction': 'panic',
    });
    expect(text('corosync.conf')).toMatch(/token: 9000\s+token_coefficient: 0/);
  });

  it('has everybody wait longer than a reset takes', () => {
    const watchdog = Number(/^SBD_WATCHDOG_TIMEOUT=(\d+)$/m.exec(text('/default/sbd'))?.[1]);
    const waits = Number.parseInt(told.properties['stonith-watchdog-timeout'] ?? '', 10);
    expect(waits).toBeGreaterThanOrEqual(2 * watchdog);
    expect(Number.parseInt(told.properties['stonith-timeout'] ?? '', 10)).toBeGreaterThan(waits);
    expect(Number(/wait-after-boot (\d+)/.exec(text('hastack-late-join.conf'))?.[1])).toBeGreaterThan(waits + 20);
    expect(JSON.parse(text('instance-ha-agent.json'))).toMatchObject({ hosts: { srv3: { resets_within: waits } } });
  });

  it('gives Pacemaker the CPU before other services', () => {
    expect(text('pacemaker.service.d/hastack-sbd.conf')).toContain('Nice=-15');
  });

  it('holds nova-compute until the host has quorum', () => {
    expect(JSON.parse(text('instance-ha-gate.json'))).toMatchObject({ fences_itself: true });
    expect(text('hastack-instance-ha.conf')).toContain('ExecStartPre=+');
  });

  it('keeps libvirtd running without a client', () => {
    expect(text('libvirtd.service.d/hastack.conf')).toMatch(/^Environment="?LIBVIRTD_ARGS="?$/m);
  });

  it('has a host leave Pacemaker for its maintenance', () => {
    expect(hostLeaves(ctx, 'srv2')?.text).toContain('systemctl stop pacemaker');
  });

  it('fences compute-only hosts by their BMCs', () => {
    const mixed = deployment(clusterOf(withHost(`${CMP1}, bmc: { kind: redfish, address: 10.10.9.21 } }`)));
    expect(mixed.told.resources.map(({ attributes }) => attributes['id'])).toEqual(['fence-cmp1', 'watchdog', 'cmp1']);
    expect(mixed.told.resources.map((each) => writeXml(each))[1]).not.toContain('cmp1');
  });

  it('is the same on twins, although the lab gives them BMCs', () => {
    const { cluster } = layTwinProfile(clusterOf(SPEC), {});
    const twins = deployment(cluster);
    expect(twins.told).toEqual(told);
    expect(ownKernelHosts(cluster, twins.deployed)).toEqual([]);
    expect(withFencing(clusterSplit, cluster).holdSeconds).toBeGreaterThan(70);
  });

  it('stops sbd only where the spec no longer asks for it', () => {
    const ids = (spec: string): readonly string[] => deployment(clusterOf(spec)).onSrv1.map(({ id }) => id);
    expect(ids(SPEC)).not.toContain('run:no-sbd');
    expect(ids(SPEC.replace('instance-ha: { fencing: watchdog }', 'pacemaker: true'))).toContain('run:no-sbd');
  });
});

describe('status', () => {
  // Of Pacemaker 3.0.0 with sbd 1.5.2, after srv1 was cut off.
  const reply = readFileSync('src/components/pacemaker/testing/self-fenced.xml', 'utf8');
  const lines = (xml: string): readonly string[] => {
    const found = overviewOf([parseMember('srv2', xml)]);
    return found === undefined ? [] : pacemakerText(found.overview);
  };

  it('names the watchdog and the fenced host', () => {
    expect(lines(reply)).toEqual(
      expect.arrayContaining(['fencing: ready (watchdog)', expect.stringMatching(/^last fenced: srv1 at /)]),
    );
  });

  it('reports a stopped device once', () => {
    expect(lines(reply.replace('id="watchdog"', '$& target_role="Stopped"'))).toContain(
      'fencing: not ready: watchdog is disabled',
    );
  });
});
