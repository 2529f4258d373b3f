// Links that hastack configures, before and after it has. checks.test.ts has those of the operator.
import { expect, it } from 'vitest';
import { sampleCluster } from '../../test/support/sample-cluster.ts';
import type { HostFacts } from '../facts/host-facts.ts';
import { wire } from '../model/host-links.ts';
import check from './network-interface.ts';

const sample = sampleCluster();
const bonds = { bond0: { nics: ['eno4', 'eno5'], mode: 'active-backup' } } as const;
const hosts = sample.hosts
  .slice(0, 1)
  .map((host) => Object.assign({}, host, wire({ ...host, networks: sample.networks, bonds })));

const link = (name: string, up: boolean, ...addresses: readonly string[]) => ({ name, up, addresses });
const INSTALLED = [link('eno1', true, '10.10.1.11/24'), link('eno3', true), link('eno4', true)];

function outcomes(state: readonly unknown[]) {
  const facts = new Map([['ctl1', { interfaces: { known: true, state } } as unknown as HostFacts]]);
  const none = new Map<string, never>();
  return check.check({ cluster: { ...sample, hosts }, facts, unreachable: none, needs: none, bmcs: none });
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
