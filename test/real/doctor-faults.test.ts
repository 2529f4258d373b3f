// `doctor` on three controllers under Pacemaker: healthy, then with ten faults, one at a time and left in place.
// The first line of the report must name the fault. Deploys its own twins.
import { readFile } from 'node:fs/promises';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { passwordScript } from '../../src/components/pacemaker/fencing.ts';
import { Deployment } from './support/deployment.ts';
import { MINUTES, say, until } from './support/lab-tools.ts';

interface Fault {
  readonly name: string;
  readonly headline: RegExp;
  readonly inject: () => Promise<unknown>;
  readonly undo?: () => Promise<unknown>;
}

let twins: Deployment;
const on = (host: string, script: string) => async (): Promise<string> => twins.on(host, script);
const dropIn = (unit: string): string => `/run/systemd/system/${unit}.service.d`;
const breakUnit = (unit: string): string =>
  `mkdir -p ${dropIn(unit)}; printf '[Service]\\nExecStartPre=/bin/false\\n' >${dropIn(unit)}/test.conf; systemctl daemon-reload`;
const fixUnit = (unit: string): string =>
  `rm ${dropIn(unit)}/test.conf; systemctl daemon-reload; systemctl reset-failed`;
const waitFor = (condition: string): string => `until ${condition}; do sleep 1; done`;
const PASSWORD = passwordScript('ctl3');
const CERTIFICATE = '/etc/hastack/tls/test.crt';

const FAULTS: readonly Fault[] = [
  {
    name: 'an expired certificate',
    headline: /ctl1.*test\.crt has expired/,
    inject: on(
      'ctl1',
      `openssl req -x509 -newkey ed25519 -noenc -keyout /dev/null -subj /CN=test -not_before 20200101000000Z -not_after 20200102000000Z -out ${CERTIFICATE}`,
    ),
    undo: on('ctl1', `rm ${CERTIFICATE}`),
  },
  {
    name: 'a full log file system',
    headline: /\/var\/log is full on ctl2/,
    inject: on('ctl2', 'mount -t tmpfs -o size=1M test /var/log && fallocate -l 1M /var/log/filler'),
    undo: on('ctl2', 'umount -l /var/log'),
  },
  {
    name: 'a frozen API',
    headline: /keystone\.service is frozen on ctl2/,
    inject: on('ctl2', 'systemctl kill -s STOP keystone'),
    undo: on('ctl2', 'systemctl kill -s CONT keystone'),
  },
  {
    name: 'a VIP on several hosts',
    headline: /VIP public .* at once/,
    inject: async () => twins.onAll('ip address add 10.10.1.10/32 dev lo'),
    undo: async () => twins.onAll('ip address del 10.10.1.10/32 dev lo'),
  },
  {
    name: 'a service that cannot start',
    headline: /memcached\.service .* on ctl3/,
    inject: on('ctl3', `${breakUnit('memcached')}; systemctl restart memcached || true`),
    undo: on('ctl3', `${fixUnit('memcached')}; systemctl start memcached; crm_resource --cleanup`),
  },
  {
    name: 'a RabbitMQ node whose application is stopped',
    headline: /RabbitMQ.* ctl3/,
    inject: on('ctl3', `${breakUnit('hastack-rabbitmq-rejoin')}; rabbitmqctl stop_app`),
    undo: on('ctl3', `${fixUnit('hastack-rabbitmq-rejoin')}; rabbitmqctl start_app`),
  },
  {
    name: 'a fence device with a wrong password',
    headline: /Fencing .* ctl3/,
    async inject() {
      await twins.onAll(`sed -i '1a printf wrong; exit' ${PASSWORD}`);
      // A refresh runs its monitor at once, instead of within two minutes.
      const failed = waitFor(`crm_mon --output-as=xml | grep -q '<failure op_key="fence-ctl3'`);
      await twins.on('ctl1', `crm_resource --refresh --resource fence-ctl3; ${failed}`, 200);
    },
    async undo() {
      await twins.onAll(`sed -i '/^printf wrong; exit$/d' ${PASSWORD}`);
      await twins.on('ctl1', 'crm_resource --cleanup --resource fence-ctl3');
    },
  },
  {
    name: 'Galera non-Primary',
    headline: /Galera has no quorum.*non-Primary/,
    inject: async () =>
      twins.onAll(`nft 'add table inet test; add chain inet test galera { type filter hook input priority -10; }; add rule inet test galera tcp dport 4567 drop; add rule inet test galera tcp sport 4567 drop'
${waitFor(`mariadb -e "SHOW STATUS LIKE 'wsrep_cluster_status'" | grep -q non-Primary`)}`),
    undo: async () => twins.onAll('nft delete table inet test'),
  },
  {
    name: 'a pulled cable',
    headline: /ctl3 is cut off from the data network/,
    inject: async () => twins.change('cut', 'ctl3', 'data'),
    // The next fault takes the same host away.
  },
  {
    name: 'a host without power',
    headline: /ctl3 is unreachable/,
    async inject() {
      // Otherwise fencing would power it on again.
      await twins.on('ctl1', 'crm_attribute --name stonith-action --update off');
      await twins.change('power', 'off', 'ctl3');
    },
  },
];

beforeAll(async () => {
  const spec = await readFile(new URL('../../campaigns/pacemaker-controllers.yaml', import.meta.url), 'utf8');
  twins = await Deployment.of('doctor', spec.replace(/^cluster: .*/m, 'cluster: doctor'));
  expect(await twins.apply()).toMatchObject({ code: 0, failures: [] });
  await healthy();
}, 40 * MINUTES);

afterAll(async () => expect((await twins?.remove()) ?? []).toEqual([]), 5 * MINUTES);

it('says first that a healthy cluster is healthy', { timeout: 3 * MINUTES }, async () => {
  const { headline, stdout } = await doctor();
  expect(headline, stdout).toMatch(/^doctor is healthy/);
});

it.each(FAULTS)('names $name in its first headline', { timeout: 6 * MINUTES }, async (fault) => {
  const { undo } = fault;
  if (undo !== undefined) onTestFinished(async () => undo().then(healthy), 5 * MINUTES);
  await fault.inject();
  const { code, headline, stdout } = await doctor();
  expect(headline, stdout).toMatch(fault.headline);
  expect(stdout).toMatch(/^ +run: \S*hastack /m);
  expect(code).toBe(1);
});

async function doctor(): Promise<{ readonly code: number; readonly headline: string; readonly stdout: string }> {
  const { code, stdout } = await twins.cli(['doctor', 'cluster.yaml', '--lab', '--hours', '1']);
  const [headline = ''] = stdout.split('\n');
  say(headline);
  return { code, headline, stdout };
}

async function healthy(): Promise<void> {
  await until('the cluster is healthy', 240, async () => (await twins.cli(['status', '--lab'])).code === 0);
}
