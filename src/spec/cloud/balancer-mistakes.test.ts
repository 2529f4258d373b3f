// What `check` says about load balancers, and on which line.
import { describe, expect, it } from 'vitest';
import type { Cluster } from '../../model/cluster.ts';
import { checkCloud, parseCloudFile } from './check.ts';

const GOOD = `networks: { public: { external: true, cidr: 203.0.113.0/24 }, lab: { cidr: 10.9.0.0/24 } }
projects:
  shop:
    networks: { lan: { cidr: 192.168.1.0/24 } }
    routers: { gate: { external: public, networks: [lan] } }
    instances: { website: { image: debian, flavor: small, networks: [lan] } }
    loadBalancers:
      web:
        network: lan
        floatingIp: public
        listeners:
          - port: 80
            members: [website, 192.168.1.7]
`;
const AMPHORA = GOOD.replace('network: lan', 'network: lan\n        provider: amphora');
const BOTH = { octavia: { amphora: true } };

function told(text: string, services: Cluster['services'] = BOTH): readonly string[] {
  const { file, findings } = parseCloudFile(text, 'cloud.yaml');
  return (file === undefined ? findings : checkCloud([file], { networks: [], services })).map(
    ({ message, at }) => `${message} | ${text.split('\n')[(at.line ?? 0) - 1]?.trim()}`,
  );
}

const withKey = (text: string, line: string): string => `${text}            ${line}\n`;

describe('listeners', () => {
  it.each([
    ['protocol: http', 'no HTTP listeners'],
    ['protocol: https', 'no HTTPS listeners'],
    ['proxyProtocol: v2', 'PROXY protocol'],
    ['algorithm: round-robin', 'only the algorithm source-ip-port'],
    ['persistence: source-ip', 'Session persistence'],
    ['monitor: { path: /up }', 'no HTTP health monitors'],
  ])('have %s only with amphora', (line, says) => {
    expect(told(withKey(GOOD, line))).toEqual([expect.stringMatching(`${says}.* \\| ${line}`)]);
    expect(told(withKey(AMPHORA, line))).toEqual([]);
  });

  it.each([
    ['algorithm: source-ip-port', 'Only the OVN provider'],
    ['persistence: http-cookie', 'Only an HTTP listener'],
    ['protocol: terminated-https', 'terminated-https'],
    ['monitor: { timeout: 1500ms }', 'whole seconds'],
    ['monitor: { path: up }', 'path'],
    ['protocol: udp\n            proxyProtocol: v1', 'over UDP'],
    ['protocol: udp\n            monitor: { path: /up }', 'UDP port cannot'],
    ['protocol: udp\n            monitor: { interval: 2s }', 'from 3s'],
  ])('cannot have %s', (lines, says) => {
    const last = lines.split('\n').at(-1)?.trim();
    expect(told(withKey(AMPHORA, lines))).toEqual([expect.stringMatching(`${says}.* \\| ${last}`)]);
  });

  it('share a port only between TCP and UDP', () => {
    expect(told(`${GOOD}          - { port: 80, protocol: udp, members: [] }`)).toEqual([]);
    expect(told(`${AMPHORA}          - { port: 80, protocol: http, members: [] }`).join()).toContain('has port 80');
  });
});

it.each([
  ['192.168.1.7', 'website', 'listed twice'],
  ['192.168.1.7', '"192.168.1.7:8080"', 'neither an instance nor an address'],
  ['192.168.1.7', '192.168.1.700', 'not an IP address'],
  ['192.168.1.7', '10.1.1.1', 'on no subnet'],
  ['192.168.1.7', '"2001:db8::7"', 'IP version of the VIP'],
  ['[website,', '[websit,', 'no instance websit'],
  ['network: lan', 'network: lam', 'no network lam'],
  ['network: lan', 'network: lab', 'No router'],
  ['floatingIp: public', 'floatingIp: lab', 'not external'],
  ['floatingIp: public', 'floatingIp: 203.0.113.7', 'names a network'],
  ['floatingIp: public', 'floatingAddress: 203.0.113.7', 'needs the network'],
  ['floatingIp: public', 'address: 10.0.0.1', 'not an address that hosts can have in 192.168.1.0/24'],
  ['    loadBalancers:', '    quota: { loadBalancers: 0 }\n    loadBalancers:', 'the quota allows 0'],
])('notices %s written as %s', (from, to, says) => {
  expect(told(GOOD.replace(from, to))[0]).toContain(says);
});

it('needs Octavia, and the provider', () => {
  expect(told(GOOD, { octavia: {} })).toEqual([]);
  expect(told(GOOD, {})).toEqual(['A load balancer needs Octavia. | network: lan']);
  expect(told('quota: { loadBalancers: 1 }', {}).join()).toContain('needs Octavia');
  expect(told(AMPHORA, { octavia: {} })).toEqual(['The cluster has no amphora provider. | provider: amphora']);
  expect(told(GOOD, { ...BOTH, neutron: { backend: 'ovs' } }).join()).toContain("Neutron's backend ovn");
});
