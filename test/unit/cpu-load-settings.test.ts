// Settings that reduce CPU load: check intervals and concurrency on twins, and Pacemaker's IPC buffer.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { writeXml } from '../../src/formats/xml-write.ts';
import type { Cluster } from '../../src/model/cluster.ts';
import { checkSpec } from '../../src/spec/check.ts';
import { layTwinProfile } from '../../src/spec/twin-profile.ts';
import { clusterOf, deployment } from '../support/srv1-deployment.ts';

const SPEC = readFileSync('test/real/specs/no-bmc.yaml', 'utf8');

describe('apply', () => {
  it('relaxes timers only on twins with Pacemaker and Nova', () => {
    const timers = (spec: string): string =>
      ['haproxy.cfg', 'etcd', 'corosync.conf']
        .map(deployment(layTwinProfile(clusterOf(spec), {}).cluster).text)
        .join('');
    expect(timers(SPEC)).toMatch(/inter 8s[^]*ETCD_ELECTION_TIMEOUT="?5000[^]*seqno_unchanged_const: 3/);
    expect(timers(SPEC.replace(', compute]', ']'))).toContain('default-server inter 8s');
    expect(timers(SPEC.replace('instance-ha: { fencing: watchdog }', ''))).toContain('default-server inter 2500ms');
  });

  it('relaxes them on the twins of a DRBD pair too, together with the checks that start processes', () => {
    const pair = clusterOf(readFileSync('examples/two-node-drbd.yaml', 'utf8'));
    const twins = deployment(layTwinProfile(pair, {}).cluster);
    expect(twins.text('corosync.conf')).toContain('seqno_unchanged_const: 3');
    expect(twins.text('keepalived.conf')).toContain('interval 2\n');
    expect(twins.text('haproxy.cfg')).toMatch(/^backend nova-novncproxy\n( .*\n)* +default-server inter 60s /m);
    // An interval on a server line would override it.
    expect(twins.text('haproxy.cfg')).not.toMatch(/^ +server .*inter /m);
    expect(twins.text('cinder.conf')).toContain('backend_stats_polling_interval = 300');
    for (const other of [pair, layTwinProfile(clusterOf(SPEC), {}).cluster])
      expect(deployment(other).text('keepalived.conf')).toContain('interval 0.5\n');
  });

  it("slows a DRBD pair's service monitors on twins or on request, but not those of DRBD and the link", () => {
    const spec = readFileSync('examples/two-node-drbd.yaml', 'utf8');
    const withSeconds = (seconds: number) => spec.replace(/^ {2}drbd:.*\n/m, `$&    monitorSeconds: ${seconds}\n`);
    const intervals = (cluster: Cluster) => {
      const xml = deployment(cluster)
        .told.resources.map((each) => writeXml(each))
        .join('');
      return ['keystone', 'mirror-mariadb', 'mirror-nfs-server-address', 'mirror', 'mirror-link'].map(
        (id) => new RegExp(`id="${id}-monitor[^>]* interval="(\\w+)"`).exec(xml)?.[1],
      );
    };
    const onTwins = (yaml: string) => intervals(layTwinProfile(clusterOf(yaml), {}).cluster);
    expect(intervals(clusterOf(spec))).toEqual(['20s', '20s', '20s', '10s', '5s']);
    expect(onTwins(spec)).toEqual(['90s', '90s', '90s', '10s', '5s']);
    expect(onTwins(withSeconds(30))).toEqual(['30s', '30s', '30s', '10s', '5s']);
    for (const wrong of [0, 1.5, 601])
      expect(JSON.stringify(checkSpec(withSeconds(wrong), 'c.yaml'))).toContain('from 1 to 600');
  });

  it("lets the VIP check wait longer on a DRBD pair's twins, and limits their resync", () => {
    const pair = clusterOf(readFileSync('examples/two-node-drbd.yaml', 'utf8'));
    const twins = deployment(layTwinProfile(pair, {}).cluster);
    expect(twins.text('keepalived.conf')).toContain('timeout 4\n');
    expect(twins.text('check-haproxy')).toContain('read -r -t 4 ');
    expect(twins.text('mirror.res')).toContain('al-extents 127;');
    const real = deployment(pair);
    expect(real.text('check-haproxy')).toContain('read -r -t 1 ');
    expect(real.text('mirror.res')).not.toContain('al-extents');
  });

  it.each([
    ['vrrp_script haproxy', 2.5, 2.5],
    ['vrrp_script', 3, 3],
    // `read -t 0` reads nothing, so no host would hold the VIP.
    ['vrrp_script haproxy', 0, 1],
  ])('with a %s timeout of %d s, the VIP check waits %d s', (section, timeout, waits) => {
    const spec = `${SPEC}config: { keepalived.conf: { ${section}: { timeout: ${timeout} } } }\n`;
    expect(deployment(clusterOf(spec)).text('check-haproxy')).toContain(`read -r -t ${waits} `);
  });

  it('gives a DRBD pair a smaller IPC buffer', () => {
    const pair = deployment(clusterOf(readFileSync('examples/two-node-drbd.yaml', 'utf8')));
    expect(pair.text('hastack-ipc.conf')).toContain('PCMK_ipc_buffer=262144');
  });

  it('checks the APIs that no drill times less often on twins without Pacemaker', () => {
    const real = clusterOf(SPEC.replace('instance-ha: { fencing: watchdog }', ''));
    const slowed = (cluster: Cluster) =>
      deployment(cluster)
        .text('haproxy.cfg')
        .split(/^backend /m)
        .filter((backend) => /default-server inter 8s fastinter 500ms\n[^]*\n\s+server /.test(backend))
        .map((backend) => backend.slice(0, backend.indexOf('\n')));
    expect(slowed(layTwinProfile(real, {}).cluster).toSorted()).toEqual([
      'cinder',
      'glance',
      'neutron',
      'nova-api',
      'nova-api-metadata',
      'placement',
    ]);
    expect(slowed(real)).toEqual([]);
  });

  it('evacuates two instances at once on twins, unless the spec names a number', () => {
    const options = (spec: string) => layTwinProfile(clusterOf(spec), {}).cluster.services['instance-ha'];
    expect(options(SPEC)).toMatchObject({ fencing: 'watchdog', atOnce: 2 });
    expect(options(SPEC.replace('fencing: watchdog', '$&, atOnce: 7'))).toMatchObject({ atOnce: 7 });
  });
});
