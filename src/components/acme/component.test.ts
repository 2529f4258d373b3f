// Who owns HAProxy's PEM file, what is opened, and whom clients trust. test/real/acme.test.ts runs it against Pebble.
import { expect, it } from 'vitest';
import { fakeIdentity } from '../../../test/support/fake-identity.ts';
import { withAcme } from '../../../test/support/sample-acme.ts';
import { sampleCluster } from '../../../test/support/sample-cluster.ts';
import type { Cluster } from '../../model/cluster.ts';
import { publicRoots } from '../../net/public-roots.ts';
import { acmeLifetimes } from '../../run/identity/acme-lifetime.ts';
import { clusterComponents, desiredState } from '../../run/desired.ts';
import { publicAuthorities } from '../../run/identity/public-trust.ts';
import type { Run } from '../../run/run.ts';
import { COMPONENTS } from '../registry.gen.ts';

const PEM = 'file:/etc/hastack/tls/haproxy-public.pem';
const plain = sampleCluster();
const acme = withAcme(plain);

function contextOf(cluster: Cluster) {
  const deployed = clusterComponents(cluster, COMPONENTS);
  return { cluster, deployed, identity: fakeIdentity(cluster, deployed) };
}

/** Of ctl1, in the order of deployment. */
function resources(cluster: Cluster): ReadonlyMap<string, string> {
  const { deployed, identity } = contextOf(cluster);
  const all = desiredState(cluster, deployed, identity).components.flatMap(({ steps }) =>
    steps.flatMap((step) => (step.on === 'each' ? (step.resources.get('ctl1') ?? []) : [])),
  );
  return new Map(all.map(({ id, desired }) => [id, JSON.stringify(desired)]));
}

function inOrder(cluster: Cluster, ids: readonly string[]): readonly string[] {
  return [...resources(cluster).keys()].filter((id) => ids.includes(id));
}

it('leaves the PEM file to the agent, which writes it before HAProxy is configured', () => {
  const order = ['file:/etc/hastack/tls/haproxy-public.key', 'run:acme-install', 'file:/etc/haproxy/haproxy.cfg'];
  expect(inOrder(acme, [PEM, ...order])).toEqual(order);
  expect(resources(acme).has('file:/etc/hastack/tls/haproxy-internal.pem')).toBe(true);
});

it('without ACME removes the agent, then writes the file, then reloads', () => {
  const order = ['run:acme-release', PEM, 'run:certificates-of-haproxy'];
  expect(inOrder(plain, order)).toEqual(order);
  expect(resources(plain).get('run:certificates-of-haproxy')).not.toBe(
    resources(acme).get('run:certificates-of-haproxy'),
  );
});

it('opens port 80 of the VIP to everybody, and the exchange to members only', () => {
  const rules = (cluster: Cluster): readonly string[] =>
    [...resources(cluster)]
      .filter(([id]) => id.startsWith('nft'))
      .flatMap(([, desired]) =>
        desired.split(String.raw`\n`).map((line) => line.replaceAll(String.raw`\t`, '').trim()),
      );
  expect(rules(acme).filter((rule) => !rules(plain).includes(rule))).toEqual([
    'ip saddr @members4 tcp dport 10002 accept',
    'ip6 saddr @members6 tcp dport 10002 accept',
    'ip daddr 10.10.1.10 tcp dport 80 accept',
  ]);
});

it("leaves most of HAProxy's connections to the services when port 80 is flooded", () => {
  expect(resources(acme).get('file:/etc/haproxy/haproxy.cfg')).toContain(String.raw`:80\n    maxconn 1000\n`);
});

it('has clients trust the internal CA, a private one and the public ones', () => {
  const trusted = (cluster: Cluster): string | undefined =>
    publicAuthorities({ input: { cluster }, context: contextOf(cluster) } as Pick<Run, 'input' | 'context'>);
  const own = { directory: '', vips: ['public'], ca: { file: 'ca.pem', text: 'private\n' } };
  expect(trusted({ ...acme, tls: { ...acme.tls, acme: own } })).toBe(`${trusted(plain)}private\n${publicRoots()}`);
  expect(trusted({ ...plain, tls: { ...plain.tls, publicCertificate: 'own.crt' } })).toBeUndefined();
});

it('gives status the earliest end that a host reports', () => {
  const details = [
    'a: valid until 2027-03-02T10:00:00Z',
    'a: using the internal CA',
    'a: valid until 2027-01-05T10:00:00Z; x',
  ];
  const checks = details.map((detail) => ({ component: 'acme', host: 'ctl1', name: '', ok: true, detail }));
  expect(acmeLifetimes(checks)).toMatchObject([{ name: 'public-certificate', ends: '2027-01-05T10:00:00.000Z' }]);
  expect(acmeLifetimes(checks.slice(1, 2))).toEqual([]);
});
