// Where the probed instance has to be for a drill.
import { expect, it } from 'vitest';
import computeAndBoardLost from './catalogue/compute-and-board-lost.ts';
import serverLost from './catalogue/server-lost.ts';
import type { Placement } from './drill.ts';
import { hostForInstance } from './placement.ts';

const MEMBERS: Readonly<Record<string, readonly string[]>> = {
  'nova-compute': ['cmp1', 'cmp2', 'cmp3'],
  'host-watchdog': ['cmp2', 'cmp3'],
};

const on = (host: string): Placement => ({
  hosts: ['ctl1'],
  members: (component) => MEMBERS[component] ?? [],
  vipHolder: 'ctl1',
  writer: 'ctl1',
  instance: { host, router: 'ctl1', peer: undefined },
});

it('the instance moves to a host that the drill is about, unless it is on one or there is none', () => {
  expect(hostForInstance(computeAndBoardLost, on('cmp1'))).toBe('cmp2');
  expect(hostForInstance(computeAndBoardLost, on('cmp3'))).toBeUndefined();
  expect(hostForInstance(serverLost, on('cmp1'))).toBeUndefined();
});

it('the instance avoids the host of the other instance, unless no other host would do', () => {
  const beside = (peer: string): Placement => ({ ...on('cmp1'), instance: { host: 'cmp1', router: 'ctl1', peer } });
  expect(hostForInstance(computeAndBoardLost, beside('cmp2'))).toBe('cmp3');
  const onlyCmp2 = { target: ({ instance }: Placement) => (instance?.host === 'cmp2' ? 'cmp2' : undefined) };
  expect(hostForInstance(onlyCmp2, beside('cmp2'))).toBe('cmp2');
});
