import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { fakeIdentity } from '../../test/support/fake-identity.ts';
import { cloudCluster, sampleCluster } from '../../test/support/sample-cluster.ts';
import { clusterComponents, desiredState } from '../run/desired.ts';
import { COMPONENTS } from './registry.gen.ts';

function rulesetOf(changes: Parameters<typeof cloudCluster>[0] = {}, host = 'ctl1'): string {
  const cluster = host === 'ctl1' ? sampleCluster(changes) : cloudCluster(changes);
  const deployed = clusterComponents(cluster, COMPONENTS);
  const state = desiredState(cluster, deployed, fakeIdentity(cluster, deployed));
  const steps = state.components.find(({ id }) => id === 'firewall')?.steps ?? [];
  const resources = steps.flatMap((step) => (step.on === 'each' ? (step.resources.get(host) ?? []) : []));
  const tables = resources
    .filter(({ kind }) => kind === 'nftables')
    .map(({ desired }) => desired as { readonly ruleset: string });
  return tables.map(({ ruleset }) => ruleset).join('\n');
}

describe('firewall', () => {
  const ruleset = rulesetOf({ operators: ['10.10.1.250', '192.0.2.0/28'] });

  it('opens public endpoints to everybody and the database to members only', () => {
    expect(ruleset).toContain('ip daddr 10.10.1.10 tcp dport 5000 accept');
    expect(ruleset).toContain('ip saddr @members4 ip daddr 10.10.10.10 tcp dport 3306 accept');
    expect(ruleset).not.toMatch(/^\s*(ip daddr 10\.10\.10\.10 )?tcp dport 3306 accept/m);
  });

  it('counts operators among the members', () => {
    expect(ruleset).toContain('10.10.1.250');
    expect(ruleset).toContain('192.0.2.0/28');
    expect(ruleset).toContain('flags interval');
  });

  it('never shuts ssh out, whatever comes later', () => {
    const lines = ruleset.split('\n');
    const ssh = lines.findIndex((line) => line.includes('tcp dport 22 accept'));
    const firstDrop = lines.findIndex((line) => line.includes(' drop'));
    expect(ssh).toBeGreaterThan(0);
    expect(firstDrop).toBeGreaterThan(ssh);
  });

  it('limits ssh to members on request, before any rule that would admit it', () => {
    const ssh = { ...sampleCluster().ssh, port: 2222, from: 'operators' } as const;
    const lines = rulesetOf({ ssh, operators: ['10.10.1.250'] }).split('\n');
    expect(
      lines
        .filter((line) => /dport (\{ )?22/.test(line))
        .map((line) => line.trim())
        .slice(0, 3),
    ).toEqual([
      'ip saddr @members4 tcp dport { 22, 2222 } accept',
      'ip6 saddr @members6 tcp dport { 22, 2222 } accept',
      'tcp dport { 22, 2222 } counter drop',
    ]);
  });

  it('drops what non-members send to its addresses through interfaces that the spec does not name', () => {
    const rest = ruleset.slice(ruleset.lastIndexOf('iifname'));
    for (const address of [...Object.values(sampleCluster().hosts[0]?.addresses ?? {}), '10.10.10.10'])
      expect(rest.split('ip saddr @members4 accept')[1]).toContain(`ip daddr ${address} counter drop`);
    expect(ruleset.replace(rest, '')).not.toContain('ip saddr @members4 accept');
  });

  it('lets hosts ask the control hosts for the time, and nobody else', () => {
    expect(ruleset).toContain('ip saddr @members4 udp dport 123 accept');
    expect(rulesetOf({}, 'cmp1')).not.toContain('dport 123');
  });

  it('answers nothing on a provider bridge, and does not track tunnels', () => {
    const gateway = rulesetOf({}, 'ctl2');
    const [first = ''] = gateway.split('meta l4proto icmp accept');
    expect(first).toMatch(/iifname "eno3" counter drop\s+iifname "br-ex" counter drop/);
    expect(gateway.match(/udp dport 6081 notrack/g)).toHaveLength(2);
    expect(ruleset).not.toMatch(/br-ex|notrack/);
  });

  it.each([
    ['its management address', { interfaces: { management: 'br-ex', data: 'bond0', external: 'eno3' } }],
    ['its SSH address', { sshAddress: '203.0.113.12' }],
  ])('leaves a provider bridge open that has %s', (_what, change) => {
    const hosts = cloudCluster().hosts.map((host) => (host.name === 'ctl2' ? Object.assign({}, host, change) : host));
    expect(rulesetOf({ hosts }, 'ctl2').split('tcp dport 22 accept')[0]).not.toContain('drop');
  });

  // The obvious value for operators is the network that the hosts are in.
  it.each([
    ['of addresses and networks', ['10.10.1.250', '192.0.2.0/28']],
    ['of the network that the hosts are in', ['10.10.1.0/24', '10.10.0.0/16', '10.10.1.250/32', '192.0.2.9']],
  ])('is a table that nft accepts, with operators %s', (_what, operators) => {
    const table = `table inet hastack_test {\n${rulesetOf({ operators }, 'ctl2')}\n}\n`;
    const nft = ['/usr/sbin/nft', '--check', '--file', '-'] as const;
    // In a namespace of its own: checking needs the kernel, and not this machine's tables.
    execFileSync('unshare', ['--user', '--map-root-user', '--net', ...nft], {
      input: table,
      stdio: ['pipe', 'pipe', 'pipe'],
    });
  });
});
