// What `host remove` shows and asks, and what it refuses before it contacts a host.
import { describe, expect, it } from 'vitest';
import type { HostRemoval } from '../../operations/remove/flow.ts';
import { fakeWorld } from '../fake-world.ts';
import { runCli } from '../run.ts';
import { confirmHostRemoval } from './remove.ts';

const task = { stage: 'leave', does: 'purge its OSDs', destroys: 'the keys of its OSDs' };
const removal = {
  host: 'srv1',
  instances: [{}, {}],
  hasRecords: true,
  leavers: [
    { host: 'srv1', component: 'ceph-osd', tasks: [task] },
    { host: 'srv5', component: 'ovn-central', tasks: [] },
  ],
  plan: { changes: [], summary: {}, unread: [], refusals: [], notApplicable: [] },
} as unknown as HostRemoval;

async function confirm({ yes = false, interactive = false, answer = false }) {
  const world = fakeWorld({ interactive });
  const shown = (): string => world.printed.out;
  const refusal = await confirmHostRemoval(
    { flags: { yes }, world, color: false },
    {
      question: { around: (ask) => ask(), ask: async () => answer },
      emit: (event) => world.stdout.write(event.event === 'note' ? `${event.message}\n` : ''),
    },
  )(removal).catch((error: Error) => error.message);
  return { refusal, shown: shown() };
}

describe('the question', () => {
  it.each([
    [{ interactive: true, answer: true }, undefined],
    [{ interactive: true }, 'nothing was changed'],
    [{ yes: true }, undefined],
    [{}, 'srv1 would be removed'],
  ])('with %o', async (situation, refusal) => {
    const shown =
      /migrate its 2 instances[^]*srv5 stays, but stops ovn-central[^]*! deletes the keys of its OSDs\n! deletes Nova's/;
    expect(await confirm(situation)).toEqual({ refusal, shown: expect.stringMatching(shown) });
  });
});

it.each([
  ['ctl9', 2, /has no such host/],
  ['ctl3', 1, /without ctl3, apply would refuse the spec:\s+Galera has 2 members/],
])('host remove %s ends with %i before a run begins', async (host, code, said) => {
  const world = fakeWorld();
  expect(await runCli(['host', 'remove', host, 'examples/three-controllers.yaml'], world)).toBe(code);
  expect(world.printed.err).toMatch(said);
});
