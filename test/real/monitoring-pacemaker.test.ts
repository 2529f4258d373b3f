// The alerts that the twins of monitoring.test.ts cannot have: those of Pacemaker, and of a clock that is wrong. The controllers of
// examples/pacemaker-all.yaml, one of them with a kernel of its own. Needs root, the lab's packages and python3-aiosmtpd.
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { PACEMAKER_ROUNDS } from './support/alert-faults.ts';
import { Deployment } from './support/deployment.ts';
import { MINUTES } from './support/lab-tools.ts';
import { Watched, monitoringFor } from './support/watched.ts';

const NAME = 'proof-monitoring-pacemaker';
const OPERATOR = '10.10.10.254';

function specText(): string {
  const example = readFileSync(new URL('../../examples/pacemaker-all.yaml', import.meta.url), 'utf8');
  const { hosts, services: _, ...rest } = parse(example) as { hosts: Record<string, object>; services: object };
  const controllers = Object.entries(hosts)
    .filter(([name]) => name.startsWith('ctl'))
    .map(([name, host]) => [name, { ...host, roles: ['control', 'network'] }] as const);
  const spec = { ...rest, cluster: NAME, hosts: Object.fromEntries(controllers), lab: { ownKernel: ['ctl3'] } };
  return `${stringify(spec)}services:\n${monitoringFor(OPERATOR)}`;
}

let cluster: Deployment;
let watched: Watched;

beforeAll(async () => {
  cluster = await Deployment.of(NAME, specText());
  watched = new Watched(cluster, OPERATOR);
  expect((await cluster.apply()).failures).toEqual([]);
  expect((await cluster.plan()).changes).toEqual([]);
}, 40 * MINUTES);

afterAll(async () => {
  watched.receivers.close();
  expect(await cluster.remove()).toEqual([]);
}, 3 * MINUTES);

it.each(PACEMAKER_ROUNDS.map((round) => ({ names: round.flatMap(({ alerts }) => alerts).join(', '), round })))(
  '$names: told by mail, and taken back',
  async ({ round }) => {
    await watched.silence(5);
    await watched.fire(round);
    await expect(watched.silence(8)).resolves.toBeUndefined();
  },
  25 * MINUTES,
);
