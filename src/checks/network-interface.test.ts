// Links that hastack configures, before and after it has. checks.test.ts has those of the operator.
import { expect, it } from 'vitest';
import { sampleCluster } from '../../test/support/sample-cluster.ts';
import { END } from '../facts/gatherer.ts';
import type { HostFacts } from '../facts/host-facts.ts';
import { interfaces } from '../facts/interfaces.ts';
import { wire } from '../model/host-links.ts';
import type { HostNeeds } from './check.ts';
import check from './network-interface.ts';

const sample = sampleCluster();
const bonds = { bond0: { nics: ['eno4', 'eno5'], mode: 'active-backup' } } as const;
const hosts = sample.hosts
  .slice(0, 1)
  .map((host) => Object.assign({}, host, wire({ ...host, networks: sample.networks, bonds })));

const link = (name: string, up: boolean, ...addresses: readonly string[]) => ({ name, up, addresses });
const INSTALLED = [link('eno1', true, '10.10.1.11/24'), link('eno3', true), link('eno4', true)];

function outcomes(state: readonly unknown[], needs = new Map<string, HostNeeds>()) {
  const facts = new Map([['ctl1', { interfaces: { known: true, state } } as unknown as HostFacts]]);
  const none = new Map<string, never>();
  return check.check({ cluster: { ...sample, hosts }, facts, unreachable: none, needs, bmcs: none });
}

it('needs only the NICs before the first apply', () => {
  const undecided = { missing: 'the interfaces that apply configures on ctl1' };
  expect(outcomes([...INSTALLED, link('eno5', false)])).toEqual([undecided]);
  expect(outcomes(INSTALLED)).toMatchObject([{ message: 'ctl1 has no NIC eno5; it has eno1, eno3, eno4.' }, undecided]);
});

it('warns of a bond member without a link afterwards', () => {
  const configured = [...INSTALLED, link('bond0', true, '10.10.10.11/24')];
  expect(outcomes([...configured, link('eno5', true)])).toEqual([]);
  expect(outcomes([...configured, link('eno5', false)])).toMatchObject([
    { severity: 'warning', message: 'eno5 of ctl1, part of bond0, is down or has no link.' },
  ]);
});

it('takes an external NIC that the installer left down, but not one without a cable', () => {
  const port = { interface: 'eno3', bridge: 'br-ex', network: 'external' };
  const needs = new Map([['ctl1', { bridgePorts: [port] } as Partial<HostNeeds> as HostNeeds]]);
  const others = [
    link('eno1', true, '10.10.1.11/24'),
    link('bond0', true, '10.10.10.11/24'),
    link('eno4', true),
    link('eno5', true),
  ];
  const external = (flags: string) => interfaces.parse(`link 3: eno3: <${flags}> mtu 1500\n${END}\n`);
  expect(outcomes([...others, ...external('BROADCAST,MULTICAST')], needs)).toMatchObject([{ severity: 'info' }]);
  const [unplugged] = outcomes([...others, ...external('NO-CARRIER,BROADCAST,MULTICAST,UP')], needs);
  expect(unplugged).toMatchObject({ message: 'eno3 of ctl1 (network external) is down or has no link.' });
  expect(unplugged).not.toHaveProperty('severity');
});
