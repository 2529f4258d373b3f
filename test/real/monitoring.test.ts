// Monitoring on three controllers: a quiet time raises nothing, every alert that such a cluster can have is raised by a real
// fault, told by mail with what to do, and taken back when the fault is over.
// Needs root, the lab's packages and python3-aiosmtpd. One lab for the whole file; the tests follow on each other.
// HASTACK_QUIET_MINUTES=60 watches the quiet time for an hour.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { HEARTBEAT } from '../../src/components/monitoring/prometheus.ts';
import { vantageAddress } from '../../src/lab/topology.ts';
import { alertRounds } from './support/alert-faults.ts';
import { Deployment, HOSTS } from './support/deployment.ts';
import { MINUTES, until } from './support/lab-tools.ts';
import { costOver, panelsOf, prometheusAt } from './support/monitoring-looks.ts';
import { Watched, monitoringFor } from './support/watched.ts';

const QUIET_MINUTES = Number(process.env['HASTACK_QUIET_MINUTES'] ?? 5);
const NAME = 'proof-monitoring';
const OCTET = 96;
/** The operator's address in the lab: the highest that is free. */
const OPERATOR = `10.${OCTET}.2.254`;

let cluster: Deployment;
let watched: Watched;
const on = async (host: string, script: string): Promise<string> => cluster.on(host, script);

beforeAll(async () => {
  cluster = await Deployment.up(NAME, OCTET, `services:\n${monitoringFor(OPERATOR)}`);
  const lab = await cluster.lab();
  expect(vantageAddress(lab.cluster, 'data')).toBe(OPERATOR);
  watched = new Watched(cluster, OPERATOR);
  const applied = await cluster.apply();
  expect(applied.failures).toEqual([]);
  expect((await cluster.plan()).changes).toEqual([]);
}, 20 * MINUTES);

afterAll(async () => {
  watched.receivers.close();
  expect(await cluster.remove()).toEqual([]);
}, 3 * MINUTES);

it(
  `raises nothing in ${QUIET_MINUTES} quiet minutes, while the heartbeat goes out`,
  async () => {
    await watched.silence(5);
    const since = Date.now();
    await costOver(QUIET_MINUTES, HOSTS, on);
    const heard = watched.receivers.heard().filter(({ at }) => at > since);
    expect(heard.filter(({ labels }) => labels['alertname'] !== HEARTBEAT)).toEqual([]);
    expect(heard.length).toBeGreaterThanOrEqual(QUIET_MINUTES - 1);
  },
  (QUIET_MINUTES + 7) * MINUTES,
);

it('has something to draw in every panel of the dashboard for Grafana', async () => {
  const { stdout } = await cluster.cli(['export', '--json']);
  const panels = await panelsOf(stdout, prometheusAt(cluster.address('ctl1', 'data'), on));
  expect(panels.length).toBeGreaterThan(10);
  expect(panels.filter(({ lines }) => lines === 0)).toEqual([]);
});

it(
  'says by the other way that mail does not get out',
  async () => {
    watched.receivers.mailServerAway();
    const since = Date.now();
    await cluster.on('ctl3', 'systemctl stop memcached');
    const undelivered = () =>
      watched.receivers.heard().some(({ at, labels }) => at > since && labels['alertname'] === 'AlertsUndelivered');
    await until('AlertsUndelivered is raised', 600, async () => undelivered());
    watched.receivers.mailServerBack();
    await cluster.on('ctl3', 'systemctl start memcached');
    await watched.silence(10);
  },
  25 * MINUTES,
);

describe('every alert', () => {
  const rounds = alertRounds(`10.${OCTET}.1.10`);

  it.each(rounds.map((round) => ({ names: round.flatMap(({ alerts }) => alerts).join(', '), round })))(
    '$names: told by mail, and taken back',
    async ({ round }) => {
      await watched.fire(round);
      if (round.some(({ alerts }) => alerts.includes('DatabaseRefuses'))) await cluster.recover();
      const ask = prometheusAt(cluster.address('ctl1', 'data'), on);
      const firing = async () => ask(`ALERTS{alertname!="${HEARTBEAT}"}`);
      await until('nothing is raised', 480, async () => (await firing()).length === 0);
      await watched.silence(8);
    },
    25 * MINUTES,
  );
});
