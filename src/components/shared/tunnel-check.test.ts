import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { monitoredContext } from '../../../test/support/monitored-cluster.ts';
import { runShell } from '../../../test/support/run-shell.ts';
import { cloudCluster } from '../../../test/support/sample-cluster.ts';
import { tunnelCheck } from './tunnel-check.ts';
import { probePeers, switchHosts } from './tunnel-probes.ts';

const ctx = monitoredContext(cloudCluster());
const check = tunnelCheck(ctx);

describe('probed pairs', () => {
  const named = (count: number): readonly string[] => Array.from({ length: count }, (_, index) => `h${index}`);

  it.each([1, 2, 3, 6, 9])('are all pairs of %i hosts', (count) => {
    const hosts = named(count);
    for (const host of hosts) expect(probePeers(hosts, host)).toEqual(hosts.filter((each) => each !== host));
  });

  it('are few among 300 hosts, and the same from both ends', () => {
    const hosts = named(300);
    const peers = new Map(hosts.map((host) => [host, probePeers(hosts, host)]));
    expect(new Set([...peers.values()].map(({ length }) => length))).toEqual(new Set([18]));
    expect([...peers].filter(([host, own]) => own.some((peer) => !peers.get(peer)?.includes(host)))).toEqual([]);
  });
});

it('reads BFD, and pings only where it is up', () => {
  const root = mkdtempSync(join(tmpdir(), 'tunnels-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const map = (values: object): unknown => ['map', Object.entries(values)];
  const row = (peer: string, bfd: object): unknown => [map({ peer, mtu: '9000' }), map({ remote_ip: peer }), map(bfd)];
  const up = ['good', 'narrow', 'busy', 'no-icmp'].map((peer) => row(peer, { state: 'up' }));
  const programs = {
    'ovs-vsctl': `echo '${JSON.stringify({ data: [...up, row('cut', { state: 'down' }), row('no-port', {})] })}'`,
    // The busy peer misses only the first ping.
    ping: `case "$*" in *"-M do"*"-s 8972 good" | *"-s 56 narrow") ;; *busy) ! mkdir ${root}/asked ;; *) exit 1 ;; esac`,
  };
  for (const [name, text] of Object.entries(programs)) {
    writeFileSync(join(root, name), `#!/bin/sh\n${text}\n`);
    chmodSync(join(root, name), 0o755);
  }
  const script = check.read(switchHosts(ctx)[0] ?? '')?.text.replace('/run/openvswitch/db.sock', root);
  expect(runShell(`PATH=${root}:$PATH\n${script}`).stdout).toBe(
    'good up\nnarrow mtu\nbusy up\nno-icmp up\ncut down\nno-port down\n',
  );
});

describe('the verdict', () => {
  const red = (readings: Readonly<Record<string, string>>): readonly string[] =>
    check
      .judge(new Map(Object.entries(readings).map(([host, text]) => [host, text.replaceAll(', ', '\n')])))
      .flatMap(({ host, ok, detail }) => (ok ? [] : [`${host}: ${detail.split(';')[0]}`]));

  it('names both hosts of a broken pair', () => {
    expect(red({ a: 'b down, c up', b: 'a down, c up', c: 'a up, b up' })).toEqual([
      'a: from a to b: no packets pass',
      'b: from b to a: no packets pass',
    ]);
    expect(red({ a: 'b mtu', b: 'a up' })).toEqual([
      expect.stringMatching(/^a: from a to b: packets of \d+ bytes are lost/),
      expect.stringMatching(/^b: from b to a: packets of \d+ bytes are lost/),
    ]);
  });

  it('fails only the host that has lost all its tunnels, even if its own state is stale', () => {
    expect(red({ a: 'b up, c down', b: 'a up, c down', c: 'a up, b up' })).toEqual([
      'c: from c to a and b: no packets pass',
    ]);
  });

  it('fails all when the port is dropped everywhere', () => {
    expect(red({ a: 'b down, c down', b: 'a down, c down', c: 'a down, b down' })).toHaveLength(3);
  });

  it('ignores a host that is down, or has no probes yet', () => {
    expect(red({ a: 'b up, c down', b: 'a up, c down' })).toEqual([]);
    expect(red({ a: 'b down', b: '' })).toEqual([]);
  });
});
