// Repairs and drills that are begun in the console, as far as they ask. That they repair and drill shows
// test/real/console-twins.test.ts.
import { expect, it } from 'vitest';
import { sampleCluster } from '../../test/support/sample-cluster.ts';
import { fakeClock } from '../lib/fake-clock.ts';
import { systemRandom } from '../lib/system-random.ts';
import { Background } from './background.ts';
import { Maintenance } from './maintenance.ts';
import { Tasks } from './tasks.ts';

function console() {
  const input = {
    cluster: sampleCluster(),
    command: 'serve',
    stateRoot: '/nowhere',
    clock: fakeClock(),
    random: systemRandom,
    emit: (): void => undefined,
  };
  const background = new Background({
    failed(error) {
      throw error;
    },
  });
  const drilling = { program: ['false'], tolerance: 1, image: async () => undefined } as const;
  const tasks = new Tasks({ input, background, twins: false, drilling });
  return { tasks, background, maintenance: new Maintenance({ input, background, cloud: undefined }) };
}

it('offers the drills of this cluster, and none that leaves nothing to serve', () => {
  const { tasks } = console();
  const names = tasks.offer().drills.map(({ name }) => name);
  expect(names).toContain('haproxy-killed');
  for (const name of ['power-cut-total', 'mirror-primary-off', 'nothing']) {
    expect(names).not.toContain(name);
    expect(() => tasks.drill(name, 'a')).toThrow(`there is no drill ${name} for this cluster`);
  }
});

it('says what a drill would do, and lets nothing else begin meanwhile', () => {
  const { tasks, maintenance } = console();
  tasks.drill('haproxy-killed', 'a');
  expect(tasks.known).toMatchObject({ state: 'asks', plan: { steps: [expect.any(String), expect.any(String)] } });
  const reboot = { work: 'reboot', hosts: ['ctl1'], stopInstances: false, by: 'b' } as const;
  expect(() => maintenance.begin(reboot)).toThrow('there is the drill haproxy-killed already');
  expect(() => tasks.repair('b')).toThrow('there is the drill haproxy-killed already');
  expect([maintenance.task, tasks.known?.by]).toEqual([null, 'a']);
});

it('takes no answer to a plan for the one that has taken its place', async () => {
  const { tasks, background } = console();
  tasks.drill('haproxy-killed', 'a');
  const seen = tasks.known?.id ?? 0;
  tasks.answer({ id: seen, agreed: false });
  await background.ended();
  expect(tasks.known).toMatchObject({ state: 'left', trouble: 'nobody agreed. nothing was changed' });
  tasks.drill('vip-holder-off', 'b');
  expect(() => tasks.answer({ id: seen, agreed: true })).toThrow('nobody asks that any more');
  expect(tasks.known).toMatchObject({ drill: 'vip-holder-off', state: 'asks' });
});
