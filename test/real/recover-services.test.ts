// What `hastack recover` does beyond the database, on twins that are really broken: RabbitMQ frozen, forgotten and without
// the member that stopped last; an address on two hosts; a hanging service. Needs root and the lab's packages. One lab
// for the file; the tests follow on each other, and each leaves a healthy cluster.
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { RecoverReport } from '../../src/operations/recover/report.ts';
import { Deployment, HOSTS } from './support/deployment.ts';
import { MINUTES, say, until } from './support/lab-tools.ts';

let cluster: Deployment;

beforeAll(async () => {
  cluster = await Deployment.up('proof-services', 96);
  const first = await cluster.apply();
  expect(first.failures).toEqual([]);
}, 10 * MINUTES);

afterAll(async () => {
  expect(await cluster.remove()).toEqual([]);
}, 3 * MINUTES);

describe('a healthy cluster', () => {
  it('is left alone', async () => {
    const { code, report } = await cluster.recover();
    expect([code, report.state, report.steps]).toEqual([0, 'nothing-to-do', []]);
  });
});

describe('RabbitMQ', () => {
  it('partitioned by a freeze: only the frozen member is restarted', async () => {
    // The timer would heal it first.
    await cluster.onAll('systemctl stop hastack-rabbitmq-rejoin.timer');
    onTestFinished(async () => void (await cluster.onAll('systemctl start hastack-rabbitmq-rejoin.timer')));
    // Longer than net_ticktime (10 s) and a quarter.
    await cluster.on('ctl3', 'pkill -STOP -x beam.smp; sleep 20; pkill -CONT -x beam.smp');
    await until('the members run apart', 60, async () => (await mnesiaOn('ctl3')) !== (await mnesiaOn('ctl1')));
    const { code, report, seconds } = await cluster.recover();
    expect(brokerSteps(report)).toEqual([
      'ctl3 stop RabbitMQ, which runs apart from the others',
      'ctl3 start RabbitMQ',
    ]);
    expect([code, report.left]).toEqual([0, []]);
    await wholeBroker();
    say(`partition cured in ${seconds.toFixed(1)} s`);
  });

  it('a member that the others forgot joins anew', async () => {
    await cluster.on('ctl2', 'systemctl stop rabbitmq-server');
    await cluster.on('ctl1', 'rabbitmqctl -q forget_cluster_node rabbit@ctl2');
    const { code, report } = await cluster.recover();
    expect(brokerSteps(report)).toContain('ctl2 set the data of RabbitMQ aside and let it join anew');
    expect([code, report.left]).toEqual([0, []]);
    await wholeBroker();
  });

  it('a member that lost its disk joins anew', async () => {
    await cluster.on('ctl3', 'systemctl stop rabbitmq-server; rm -rf /var/lib/rabbitmq/mnesia/rabbit@ctl3');
    const { code, report } = await cluster.recover();
    expect(brokerSteps(report)[0]).toBe('ctl1 make RabbitMQ forget its member on ctl3');
    expect([code, report.left]).toEqual([0, []]);
    await wholeBroker();
  });

  it('without the member that stopped last it waits; given up, the others go on, and it joins anew when it is back', async () => {
    // One after the other, so that ctl3 knows best.
    for (const host of HOSTS) await cluster.on(host, 'systemctl stop rabbitmq-server');
    await cluster.change('power', 'off', 'ctl3');
    const refused = await cluster.recover();
    expect(refused.report.left.join('\n')).toMatch(/RabbitMQ on ctl1, ctl2 waits for ctl3/);
    const { report, seconds } = await cluster.recover('--without', 'ctl3');
    expect(report.steps.filter(({ ok }) => !ok)).toEqual([]);
    expect(await mnesiaOn('ctl1')).toBe('rabbit@ctl1 rabbit@ctl2');
    say(`without ctl3: ${seconds.toFixed(1)} s`);
    await cluster.change('power', 'on', 'ctl3');
    const back = await cluster.recover();
    expect([back.code, back.report.left]).toEqual([0, []]);
    await wholeBroker();
  });
});

describe('an address', () => {
  it('left behind by a killed Keepalived is taken away from the host that should not have it', async () => {
    const address = cluster.address('vip');
    const holder = (await holders(address))[0] ?? '';
    await cluster.on(holder, 'systemctl kill --signal=STOP keepalived');
    await until('another host takes it too', 30, async () => (await holders(address)).length === 2);
    const { code, report } = await cluster.recover();
    expect(report.steps.map(({ host, does }) => `${host} ${does}`)).toEqual([
      `${holder} restart Keepalived, which is frozen`,
    ]);
    expect([code, await holders(address)]).toEqual([0, [expect.not.stringMatching(holder)]]);
  });
});

describe('a service that hangs', () => {
  it('is restarted when all that it needs is well', async () => {
    await cluster.on('ctl2', 'systemctl kill --signal=STOP keystone');
    const { code, report } = await cluster.recover();
    expect(report.steps.map(({ host, does }) => `${host} ${does}`)).toEqual([
      'ctl2 restart keystone, which runs and does not serve',
    ]);
    expect([code, report.left]).toEqual([0, []]);
  });
});

const brokerSteps = (report: RecoverReport): readonly string[] =>
  report.steps.flatMap(({ host, does }) => (does.includes('RabbitMQ') ? [`${host} ${does}`] : []));

/** The members that a member's Mnesia runs with. */
async function mnesiaOn(host: string): Promise<string> {
  const answer = await cluster.on(host, `rabbitmqctl -q eval 'lists:sort(mnesia:system_info(running_db_nodes)).'`);
  return answer.replaceAll(/[[\]\s]/g, '').replaceAll(',', ' ');
}

async function wholeBroker(): Promise<void> {
  for (const host of HOSTS) expect([host, await mnesiaOn(host)]).toEqual([host, 'rabbit@ctl1 rabbit@ctl2 rabbit@ctl3']);
}

async function holders(address: string): Promise<readonly string[]> {
  const answers = await cluster.onAll('ip -o address show');
  return [...answers].flatMap(([host, text]) => (text.includes(` ${address}/`) ? [host] : []));
}
