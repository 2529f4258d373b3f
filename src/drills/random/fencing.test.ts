// Which faults justify a fencing. Each fault lasts from 10 s to 40 s.
import { expect, it } from 'vitest';
import type { FaultRecord, RandomFault, RoundResult } from '../../model/random-drill.ts';
import { specLayout } from '../testing/random-layout.ts';
import { wronglyFenced } from './fencing.ts';

const five = specLayout('campaigns/instance-ha.yaml').layout;
const pair = specLayout('campaigns/pair.yaml').layout;
const cut = (host: string, network = 'data'): RandomFault => ({ kind: 'nic-cut', host, network });
const deaf = (host: string, peer: string): RandomFault => ({
  kind: 'partition-one-way',
  host,
  peers: [peer],
  drops: 'inbound',
});
const bmc: RandomFault = { kind: 'bmc-down', host: 'cmp2' };

it.each([
  ['its own link', five, [cut('cmp2')], 'cmp2', 36, true],
  ["a controller's link", five, [cut('ctl2')], 'cmp2', 36, false],
  ['a link on which it has no address', five, [cut('ctl2', 'external')], 'ctl2', 36, false],
  ['a later fault', five, [cut('cmp2')], 'cmp2', 5, false],
  ['a fault long past', five, [cut('cmp2')], 'cmp2', 150, false],
  ['the same, delayed by a dead BMC', five, [cut('cmp2'), bmc], 'cmp2', 150, true],
  ['the same, after the cluster was healthy', five, [cut('cmp2'), bmc], 'cmp2', 210, false],
  ['a dead BMC alone', five, [bmc], 'cmp2', 36, false],
  ['losing one controller of three', five, [deaf('cmp2', 'ctl1')], 'cmp2', 36, false],
  ['a partition between two members', five, [deaf('ctl2', 'ctl1')], 'ctl1', 36, true],
  ["the peer's link, with a quorum device", pair, [cut('srv1')], 'srv2', 36, false],
  ["the peer's link, with the quorum device cut off", pair, [cut('srv1'), cut('tie1')], 'srv2', 36, true],
])('%s', (_name, layout, drawn, host, at, justified) => {
  const faults = drawn.map((fault): FaultRecord => ({
    fault,
    offset: 10,
    seconds: 30,
    from: 10,
    to: 40,
    outcome: 'injected',
  }));
  const round: RoundResult = {
    round: 1,
    from: 0,
    healedAt: 40,
    to: 200,
    faults,
    recovery: 'healthy',
    problems: [],
    writes: [],
    longestOutageSeconds: {},
  };
  expect(wronglyFenced(layout, [round], [{ at, host, action: 'off', by: 'ctl1', wasOn: true }])).toHaveLength(
    justified ? 0 : 1,
  );
});
