// Drills put to the test. The protections removed: they must then fail; one that passes without what it tests tests
// nothing. Killed in the middle: what they cut is whole again.
// Needs root and the lab's packages. One lab for the whole file; the tests follow on each other.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { LOCK_DIRECTORY } from '../../src/engine/lock-script.ts';
import { isOn } from '../../src/lab/power.ts';
import type { DrillReport, DrillResult } from '../../src/model/drill.ts';
import { Deployment, HOSTS } from './support/deployment.ts';
import { underDyingServers } from './support/dying-servers.ts';
import { MINUTES, until } from './support/lab-tools.ts';
import { missingKeys } from '../support/surface.ts';

const UNPROTECTED = `
config:
  # HAProxy asks the kernel of the host whether Keystone lives, not Keystone.
  haproxy.cfg:
    backend keystone:
      option httpchk: false
      http-check send: false
      http-check expect: false
      http-request disable-l7-retry: false
  # Nobody takes the VIP from a host whose HAProxy is dead, and nobody starts it again.
  keepalived.conf:
    vrrp_instance public: { track_script: false }
    vrrp_instance internal: { track_script: false }
  /etc/systemd/system/haproxy.service.d/hastack.conf: { Service: { Restart: "no" } }
`;

let cluster: Deployment;

beforeAll(async () => {
  cluster = await Deployment.up('proof-negative', 95);
  await cluster.writeSpec(UNPROTECTED);
  const { code, failures } = await cluster.apply();
  expect([code, failures]).toEqual([0, []]);
}, 10 * MINUTES);

afterAll(async () => {
  expect(await cluster.remove()).toEqual([]);
}, 3 * MINUTES);

async function drill(name: string): Promise<DrillResult> {
  const { stdout, stderr } = await cluster.cli(['drill', '--lab', '--strict', '--yes', '--json', name]);
  const [result] = (JSON.parse(stdout) as DrillReport).drills;
  // Some keys exist only for probes that write, and keystone-frozen has none.
  if (name === 'haproxy-killed') expect(missingKeys('drill', stdout)).toEqual([]);
  if (result === undefined) throw new Error(`no drill was run: ${stderr}`);
  process.stderr.write(`${name}: ${result.verdict}: ${result.reason}\n`);
  return result;
}

const awayOf = (result: DrillResult, probe: string): number =>
  result.probes.find((each) => each.name === probe)?.measuredSeconds ?? Number.NaN;
const failingOf = (result: DrillResult, probe: string): number =>
  result.probes.find((each) => each.name === probe)?.degradedSeconds ?? Number.NaN;

const READ = { method: 'GET', path: '/v3/projects' };
const CREATE = { method: 'POST', path: '/v3/projects' };
const LOG_IN = { method: 'POST', path: '/v3/auth/tokens' };

describe('without its protection', () => {
  it(
    'a request that creates something arrives twice when a server dies under it',
    async () => {
      const [created] = await underDyingServers(cluster, [CREATE]);
      expect(Math.max(...(created?.arrivals ?? []))).toBeGreaterThan(1);
    },
    2 * MINUTES,
  );

  it(
    'a frozen Keystone shows: users keep meeting it',
    async () => {
      const result = await drill('keystone-frozen');
      expect(['fail', 'inconclusive']).toContain(result.verdict);
      expect(failingOf(result, 'http-get')).toBeGreaterThan(8);
    },
    5 * MINUTES,
  );

  it(
    'a dead HAProxy keeps the VIP: nobody is served until it is started',
    async () => {
      const result = await drill('haproxy-killed');
      expect(['fail', 'inconclusive']).toContain(result.verdict);
      expect(result.serviceRestoredBy).toBe('hastack');
      expect(awayOf(result, 'http-get')).toBeGreaterThan(8);
    },
    5 * MINUTES,
  );
});

describe('with its protection', () => {
  it(
    'a request that creates something arrives once, and those that may be repeated do not fail',
    async () => {
      await protect();
      const [read, created, loggedIn] = await underDyingServers(cluster, [READ, CREATE, LOG_IN]);
      expect(new Set(read?.statuses)).toEqual(new Set([200]));
      expect(new Set(loggedIn?.statuses)).toEqual(new Set([200]));
      expect(new Set(created?.arrivals)).toEqual(new Set([1]));
      // Not for want of deaths: whoever sent it is told that it failed.
      expect(new Set(created?.statuses)).toEqual(new Set([200, 502]));
    },
    5 * MINUTES,
  );

  it(
    'the same drills are met by the cluster itself',
    async () => {
      const frozen = await drill('keystone-frozen');
      expect(failingOf(frozen, 'http-get')).toBeLessThan(6);
      const killed = await drill('haproxy-killed');
      expect(killed.serviceRestoredBy).toBe('redundancy');
      expect(awayOf(killed, 'http-get')).toBeLessThan(3);
    },
    8 * MINUTES,
  );
});

describe('a drill that has switched a host off', () => {
  it(
    'holds a colleague back until it has ended',
    async () => {
      const drilling = cluster.cli(['drill', '--lab', '--yes', 'controller-off']);
      const lab = await cluster.lab();
      const anyOff = async () => (await Promise.all(HOSTS.map(async (host) => isOn(lab, host)))).includes(false);
      await until('a host is off', 240, anyOff);
      const { code, stderr } = await cluster.cli(['drill', '--lab', '--yes', 'haproxy-killed']);
      expect([code, stderr]).toEqual([5, expect.stringContaining('holds the lock of this cluster (drill')]);
      expect((await drilling).code).toBe(0);
      expect([...(await cluster.onAll(`ls ${LOCK_DIRECTORY}`)).values()]).toEqual(HOSTS.map(() => 'guard\n'));
    },
    9 * MINUTES,
  );

  it(
    'recovers the cluster under its own lock',
    async () => expect((await cluster.cli(['drill', '--lab', '--yes', 'power-cut-total'])).code).toBe(0),
    9 * MINUTES,
  );
});

describe('a drill that is killed', () => {
  it(
    'in the middle of a partition leaves none behind: a timer on the host ends it',
    async () => {
      const anyCut = async () => {
        const ask = 'nft list table inet hastack_drill >/dev/null 2>&1 && echo cut || :';
        return [...(await cluster.onAll(ask)).values()].some((text) => text.includes('cut'));
      };
      const drilling = cluster.begin(['drill', '--lab', '--yes', 'galera-minority-isolated']);
      try {
        await until('a host is cut off', 240, anyCut);
      } finally {
        process.kill(-(drilling.pid ?? Number.NaN), 'SIGKILL');
      }
      expect(await anyCut()).toBe(true);
      await until('the host is back', 90, async () => !(await anyCut()));
      await until('everything is healthy', 120, async () => (await cluster.cli(['status', '--lab'])).code === 0);
    },
    9 * MINUTES,
  );
});

async function protect(): Promise<void> {
  await cluster.writeSpec();
  const { code, failures } = await cluster.apply();
  expect([code, failures]).toEqual([0, []]);
}
