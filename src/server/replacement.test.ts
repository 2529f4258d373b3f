// A server that is replaced from the console: nothing is done before somebody has seen the plan and agreed. The flow behind it is
// tried on twins; here one is in its place that asks and then does.
import { expect, it } from 'vitest';
import { sampleCluster } from '../../test/support/sample-cluster.ts';
import { fakeClock } from '../lib/fake-clock.ts';
import { systemRandom } from '../lib/system-random.ts';
import { HastackError } from '../model/error.ts';
import type { Replacement } from '../operations/replace/replace.ts';
import { Background } from './background.ts';
import { Replacing } from './replacement.ts';

const change = { host: 'ctl3', resource: 'file:/etc/a', action: 'create', reason: 'missing' } as const;
const wanted: Replacement = {
  host: 'ctl3',
  doubt: 'no BMC tells whether the old ctl3 is on',
  steps: [
    { host: 'ctl1', does: 'forget ctl3 in RabbitMQ', destroys: 'what only ctl3 had is lost', script: { text: '' } },
  ],
  warnings: [],
  plan: {
    changes: ['galera', 'galera', 'rabbitmq'].map((component) => ({ ...change, component })),
    summary: { create: 3, update: 0, delete: 0, restart: 0, run: 0 },
    unread: [],
    refusals: [],
    notApplicable: [],
  },
};

function console({ twins = false, signal }: { readonly twins?: boolean; readonly signal?: AbortSignal } = {}) {
  const clock = fakeClock();
  const did: string[] = [];
  const emit = (): void => undefined;
  const input = {
    cluster: sampleCluster(),
    command: 'serve',
    stateRoot: '/nowhere',
    clock,
    random: systemRandom,
    emit,
  };
  const background = new Background({
    working: (isWorking) => void did.push(isWorking ? 'begins' : 'ends'),
    failed(error) {
      throw error;
    },
  });
  const replacing = new Replacing({
    input: signal === undefined ? input : { ...input, signal },
    twins,
    background,
    async flow(run, { confirm }) {
      await confirm(wanted);
      did.push(`${run.typed ?? ''} by ${run.user ?? ''}`);
      return {};
    },
  });
  return { clock, did, replacing, background };
}
const yes = { host: 'ctl3', agreed: true, oldIsOff: true };

it('shows what would be done, and does it when somebody agrees who knows that the old one is off', async () => {
  const { did, replacing, background } = console();
  replacing.begin('ctl3', '1a2b3c4d');
  expect(replacing.known).toMatchObject({
    state: 'asks',
    plan: {
      steps: ['ctl1: forget ctl3 in RabbitMQ'],
      warnings: ['what only ctl3 had is lost'],
      changes: 3,
      deploys: expect.arrayContaining([expect.stringMatching(/Galera|MariaDB/)]),
    },
  });
  expect(() => replacing.answer({ ...yes, oldIsOff: false })).toThrow('no BMC tells whether the old ctl3 is on');
  expect(() => replacing.answer({ ...yes, host: 'ctl1' })).toThrow('nobody asks about ctl1');
  expect(() => replacing.begin('ctl1', '1a2b3c4d')).toThrow('ctl3 is being replaced already');
  expect(did).toEqual(['begins']);
  replacing.answer(yes);
  await background.ended();
  expect(replacing.known).toMatchObject({ state: 'done', trouble: null });
  expect(did).toEqual(['begins', 'host replace ctl3 by console-1a2b3c4d', 'ends']);
});

it('changes nothing when somebody says no, when nobody answers, or when the console ends', async () => {
  const stop = new AbortController();
  const ways = [console(), console(), console({ signal: stop.signal })] as const;
  for (const { replacing } of ways) replacing.begin('ctl3', 'a');
  ways[0].replacing.answer({ ...yes, agreed: false });
  await ways[1].clock.advance(16 * 60_000);
  stop.abort(new HastackError({ code: 'interrupted', message: 'the console was closed', hint: 'again' }));
  await Promise.all(ways.map(async ({ background }) => background.ended()));
  expect(ways.map(({ replacing }) => replacing.known?.state)).toEqual(['left', 'left', 'left']);
  expect(ways.map(({ replacing }) => replacing.known?.trouble)).toEqual([
    'nobody agreed. nothing was changed',
    'nobody agreed. nothing was changed',
    'the console was closed. again',
  ]);
  expect(ways.map(({ did }) => did.join())).toEqual(['begins,ends', 'begins,ends', 'begins,ends']);
});

it('does not ask whether the old one is off where there is one machine only', async () => {
  const { replacing, background } = console({ twins: true });
  replacing.begin('ctl3', 'a');
  expect(replacing.known?.plan?.doubt).toBeNull();
  replacing.answer({ ...yes, oldIsOff: false });
  await background.ended();
  expect(replacing.known?.state).toBe('done');
});
