// The workarounds for RabbitMQ clients, each compared with the stock libraries, and the repair of a stale replica.
// On deployed twins:
//   HASTACK_TWINS=examples/three-controllers.yaml npx vitest run --project real test/real/rabbitmq-clients.test.ts
import { randomUUID } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { RABBIT } from '../../src/components/oslo/messaging.ts';
import { consoleRun } from '../../src/lab/console.ts';
import type { RecoverReport } from '../../src/operations/recover/report.ts';
import type { Status } from '../../src/operations/status/flow.ts';
import { sh } from '../../src/remote/shell.ts';
import { MINUTES, say, until } from './support/lab-tools.ts';
import { SPEC, TWINS, healthy, json, on } from './support/running-twins.ts';
import { labOf } from './support/stock-client.ts';

const MOVED = /Reconnected to AMQP server on 10.10.10.1[12]/;
/** `-S` skips .pth files, and with them the workarounds. */
const STOCK_PYTHON = 'env PYTHONPATH=/usr/lib/python3/dist-packages python3 -S';
const log = async (name: string) => on('ctl1', `cat /run/${name}.log`);

it.skipIf(TWINS === undefined).each(['consume', 'declare'])(
  'a queued request survives an error of its queue in %s',
  { timeout: 10 * MINUTES },
  async (step) => {
    await installListener('rpc-consume-error.py');
    // oslo.messaging reads its process group's leader, which a console's command does not have in the twin.
    expect(await on('ctl1', `setsid -w python3 /run/rpc-listener.py ${step}`)).toContain('received');
    expect(await on('ctl1', `setsid -w ${STOCK_PYTHON} /run/rpc-listener.py ${step}`)).toContain('lost');
  },
);

it.skipIf(TWINS === undefined)('a consumer leaves a frozen broker', { timeout: 10 * MINUTES }, async () => {
  await installListener('rpc-listener.py');
  for (const [name, python] of Object.entries({ fixed: 'python3', stock: STOCK_PYTHON })) {
    await on(
      'ctl1',
      `systemd-run -p Type=exec -p StandardError=truncate:/run/${name}.log ${python} /run/rpc-listener.py`,
    );
    await until(`${name} listens`, 40, async () => (await log(name)).includes('listening'));
  }
  await on('ctl3', 'systemctl kill -s STOP rabbitmq-server');
  const frozen = Date.now();
  // The kernel of a frozen broker acknowledges packets, so the client takes 45 s to give up its connection.
  await on('ctl1', `timeout 70 sh -c 'until grep -q "${MOVED.source}" /run/fixed.log; do sleep 1; done'`);
  say(`reconnected after ${Date.now() - frozen} ms`);
  // The negative control. When it fails, Debian's Kombu no longer needs the workaround.
  await sleep(30_000);
  expect(await log('stock')).toContain('is unreachable');
  expect(await log('stock')).not.toMatch(MOVED);
});

it.skipIf(TWINS === undefined)(
  'a consumer leaves a broker that lacks a stream',
  { timeout: 10 * MINUTES },
  async () => {
    await installListener('rpc-listener.py');
    const output = async (python: string) =>
      on('ctl1', `setsid -w timeout 20 ${python} /run/rpc-listener.py 2>&1 || true`);
    expect(await output('python3')).toContain('listening');
    const replica = '<<"listener">>, <<"failover_fanout">>, rabbit@ctl3';
    await on('ctl1', sh`rabbitmqctl eval ${`ok = rabbit_stream_queue:delete_replica(${replica}).`}`);
    try {
      expect(await output('python3')).toMatch(MOVED);
      const stock = await output(STOCK_PYTHON);
      expect(stock).toContain('running replica on the local node');
      expect(stock).not.toMatch(MOVED);
    } finally {
      await on('ctl1', 'rabbitmqctl delete_queue -p listener failover_fanout');
    }
  },
);

it.skipIf(TWINS === undefined)('a client skips a removed broker', { timeout: 10 * MINUTES }, async () => {
  await installListener('rpc-listener.py');
  // As with a removed host, nothing answers there and no certificate names it.
  await on('ctl1', "sed -i 's/@10.10.10.13:5671/@127.0.0.9:1/' /run/rpc-listener.conf");
  const output = async (python: string) =>
    on('ctl1', `setsid -w timeout 15 ${python} /run/rpc-listener.py 2>&1 || true`);
  expect(await output('python3')).toContain('listening');
  expect(await output(STOCK_PYTHON)).toContain("certificate is not valid for '127.0.0.9'");
});

it.skipIf(TWINS === undefined)('a renamed process gets a new reply queue', { timeout: MINUTES }, async () => {
  const program = `import os
from oslo_messaging._drivers.amqpdriver import QManager
for name in "conductor", "Thread-1 (poll)":
    with open("/proc/self/comm", "w") as comm: comm.write(name)
    print(QManager("ctl1", "renamed").get())
os.remove("/dev/shm/ctl1_renamed_qmanager")`;
  const names = async (python: string) => on('ctl1', `OSLO_LOCK_PATH=/run setsid -w ${python} ${sh`-c ${program}`}`);
  expect(await names('python3')).toBe('ctl1:renamed:1\nctl1:renamed:2\n');
  expect(await names(STOCK_PYTHON)).toBe('ctl1:renamed:1\nctl1:renamed:1\n');
});

it.skipIf(TWINS === undefined)('recover replaces a stale replica', { timeout: 10 * MINUTES }, async () => {
  await installListener('rpc-echo.py');
  onTestFinished(async () => {
    await on('ctl1', 'systemctl stop rpc-echo || :');
    await on('ctl3', 'systemctl start rabbitmq-server');
    await json('recover');
  }, 5 * MINUTES);
  const serve = async () => on('ctl1', 'systemd-run --collect -u rpc-echo python3 /run/rpc-listener.py serve');
  const call = async () => on('ctl1', 'setsid -w python3 /run/rpc-listener.py call 2>/dev/null || :');
  const answers = async () => until('the server answers', 90, async () => (await call()).includes('echoed'));
  const configs = '/var/lib/rabbitmq/mnesia/*/quorum/*/*/config';
  const replicas = async () =>
    Promise.all(['ctl1', 'ctl2', 'ctl3'].map(async (host) => on(host, `grep -l '<<"echo">>' ${configs}`)));
  await serve();
  await answers();
  await on('ctl1', 'systemctl stop rpc-echo');
  await on('ctl3', 'systemctl stop rabbitmq-server');
  await on('ctl1', 'rabbitmqctl delete_queue -p listener echo');
  await serve();
  await answers();
  await on('ctl3', 'systemctl start rabbitmq-server');

  const stale = async () => (await json<Status>('status')).checks.filter(({ detail }) => detail.includes('stale'));
  await until('status reports it', 60, async () => (await stale()).length > 0);
  expect(await stale()).toMatchObject([{ host: 'ctl3', ok: false, detail: expect.stringContaining('listener/echo,') }]);
  const [first, second, third = ''] = await replicas();
  expect(await json<RecoverReport>('recover')).toMatchObject({ state: 'repaired', left: [] });
  expect(await replicas()).toEqual([first, second, expect.not.stringContaining(third.trim())]);
  await answers();
  await healthy();
});

/** On ctl1, with a temporary account and ctl3 as its first broker. */
async function installListener(file: string): Promise<void> {
  await healthy();
  onTestFinished(async () => {
    await on('ctl3', 'systemctl kill -s CONT rabbitmq-server');
    await healthy();
    await on('ctl1', 'rabbitmqctl delete_vhost listener; rabbitmqctl delete_user listener');
  }, 5 * MINUTES);
  const password = randomUUID();
  const brokers = [13, 11, 12].map((host) => `listener:${password}@10.10.10.${host}:5671`);
  const config = [
    `[DEFAULT]\ntransport_url = rabbit://${brokers.join(',')}/listener`,
    '[oslo_concurrency]\nlock_path = /run',
    '[oslo_messaging_rabbit]',
    ...Object.entries(RABBIT).map(([key, value]) => `${key} = ${String(value)}`),
  ].join('\n');
  const program = await readFile(new URL(`support/${file}`, import.meta.url), 'utf8');
  const script = sh`set -e
umask 077
printf %s ${config} > /run/rpc-listener.conf
printf %s ${program} > /run/rpc-listener.py
rabbitmqctl add_vhost listener < /dev/null
echo ${password} | rabbitmqctl add_user listener
rabbitmqctl set_permissions -p listener listener '.*' '.*' '.*' < /dev/null`;
  expect(await consoleRun(await labOf(SPEC), 'ctl1', script)).toMatchObject({ code: 0 });
}
