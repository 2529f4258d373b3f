// What `hastack recover` does to a real database after real power cuts of the twins: rows are written before and looked
// for on every member afterwards. Needs root and the lab's packages. One lab for the file; the tests follow on each other.
import { spawn } from 'node:child_process';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Deployment, HOSTS } from './support/deployment.ts';
import { allHear, copies, listen, openAccount } from './support/fan-out.ts';
import { suspendAutomaticBootstrap } from './support/galera-rejoin.ts';
import { MINUTES, say, until } from './support/lab-tools.ts';

const ROWS = 500;
let cluster: Deployment;

beforeAll(async () => {
  cluster = await Deployment.up('proof-recover', 93);
  const first = await cluster.apply();
  expect(first.failures).toEqual([]);
  await cluster.on(
    'ctl1',
    `mariadb -e "CREATE DATABASE ledger; USE ledger; CREATE TABLE entries (id INT PRIMARY KEY);
      INSERT INTO entries SELECT seq FROM seq_1_to_${ROWS}"`,
  );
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

describe('a power cut of all hosts at once', () => {
  beforeAll(async () => suspendAutomaticBootstrap(async (script) => cluster.onAll(script)));

  it('is only described by a dry run', async () => {
    await powerCut();
    const { code, report } = await cluster.recover('--dry-run');
    expect([code, report.steps.map(({ ok }) => ok)]).toEqual([1, [null, null, null]]);
    for (const host of HOSTS) expect(await mariadbOn(host)).not.toBe('active');
  });

  it('loses no row, and killed half-way the second run finishes it', async () => {
    const child = spawn(...killable(), { cwd: cluster.directory, stdio: 'ignore' });
    await until('the first member serves', 120, async () => (await mariadbs()).includes('active'));
    child.kill('SIGKILL');
    const { code, report, seconds } = await cluster.recover();
    expect([code, report.left]).toEqual([0, []]);
    await everyRow();
    say(`healthy ${seconds.toFixed(1)} s after the second run began`);
  });
});

describe('a member that is missing', () => {
  it('stops it; given up, the others go on, and its data are set aside when it is back', async () => {
    await powerCut('ctl3');
    const refused = await cluster.recover();
    expect([refused.code, refused.report.state]).toEqual([1, 'refused']);
    expect(refused.report.left.join('\n')).toMatch(/--without ctl3/);
    for (const host of ['ctl1', 'ctl2']) expect(await mariadbOn(host)).not.toBe('active');
    const { report, seconds } = await cluster.recover('--without', 'ctl3');
    expect(report.steps.filter(({ ok }) => !ok)).toEqual([]);
    await everyRow(['ctl1', 'ctl2']);
    say(`without ctl3: ${seconds.toFixed(1)} s`);
    await cluster.change('power', 'on', 'ctl3');
    const back = await cluster.recover();
    expect([back.code, back.report.state]).toEqual([0, 'repaired']);
    await everyRow();
    expect(await cluster.on('ctl3', 'ls -d /var/lib/mysql.aside-*')).toMatch(/mysql\.aside-\d{8}T\d{6}Z/);
  });
});

describe('a primary component that only this machine cannot reach', () => {
  it('is not doubled, not even on request', async () => {
    const away = ['ctl2', 'ctl3'];
    await Promise.all(away.map((host) => cluster.on(host, NO_SSH)));
    await cluster.on('ctl1', 'systemctl stop mariadb');
    const { code, report } = await cluster.recover();
    expect([code, report.state]).toEqual([1, 'refused']);
    expect(report.left.join('\n')).toMatch(/a Primary component is running on ctl\d: ctl1 reaches it/);
    const insisted = await cluster.recover('--without', 'ctl2', '--without', 'ctl3');
    expect([insisted.code, insisted.report.state]).toEqual([1, 'refused']);
    expect(insisted.report.left.join('\n')).toMatch(/power it off/);
    expect(await mariadbOn('ctl1')).toBe('inactive');
    await Promise.all(away.map((host) => cluster.on(host, 'nft delete table inet proof')));
    expect((await cluster.recover()).report.state).toBe('repaired');
    await everyRow();
  });
});

describe('members of two clusters', () => {
  beforeAll(async () => suspendAutomaticBootstrap(async (script) => cluster.onAll(script)));

  it('are refused, and both are named', async () => {
    await powerCut();
    await cluster.on('ctl3', ANOTHER_CLUSTER, 300);
    const { code, report } = await cluster.recover();
    expect([code, report.state]).toEqual([1, 'refused']);
    expect(report.left.join('\n')).toMatch(/different clusters.*ctl3 holds/);
    expect((await cluster.recover('--without', 'ctl3')).code).toBe(0);
    await everyRow();
  });
});

describe('a controller that is lost for good', () => {
  const FORGET = 'make RabbitMQ forget its member on ctl3';

  it(
    'is replaced by a blank one, which becomes a member everywhere, with a copy of every queue',
    async () => {
      await openAccount(cluster);
      await listen(cluster, 'proof');
      await allHear(cluster, 'proof');
      const before = await copies(cluster);
      expect(before.get('proof/proof_fanout')).toBe(3);
      expect(await replaced()).toContain(FORGET);
      expect(await copies(cluster)).toEqual(before);
    },
    15 * MINUTES,
  );

  it('leaves another one free to fail: services still hear what is told to all of them', async () => {
    await listen(cluster, 'proof', ['ctl3']);
    await cluster.change('power', 'off', 'ctl1');
    await allHear(cluster, 'proof', ['ctl2', 'ctl3']);
    await cluster.change('power', 'on', 'ctl1');
    expect((await cluster.recover()).code).toBe(0);
  });

  it(
    'in a power cut of all is given up first, and then replaced',
    async () => {
      await powerCut('ctl3');
      const { report, seconds } = await cluster.recover('--without', 'ctl3');
      expect(report.steps.filter(({ ok }) => !ok)).toEqual([]);
      expect(report.steps.map(({ does }) => does)).toContain(FORGET);
      say(`the others after ${seconds.toFixed(1)} s`);
      await replaced();
    },
    20 * MINUTES,
  );

  it(
    'with another one: the last goes on alone, and services hear each other through it',
    async () => {
      const before = await copies(cluster);
      await powerCut('ctl2', 'ctl3');
      const { report, seconds } = await cluster.recover('--without', 'ctl2', '--without', 'ctl3');
      expect(report.steps.filter(({ ok }) => !ok)).toEqual([]);
      say(`ctl1 alone after ${seconds.toFixed(1)} s`);
      for (const topic of ['proof', 'later']) {
        await listen(cluster, topic, ['ctl1']);
        await allHear(cluster, topic, ['ctl1']);
      }
      for (const host of ['ctl2', 'ctl3']) await cluster.change('power', 'on', host);
      const back = await cluster.recover();
      expect([back.code, back.report.state]).toEqual([0, 'repaired']);
      await everyRow();
      const after = await copies(cluster);
      expect(new Set(after.values())).toEqual(new Set([3]));
      expect([...after.keys()]).toEqual(expect.arrayContaining([...before.keys(), 'proof/later_fanout']));
    },
    20 * MINUTES,
  );
});

/** With a blank host in the place of ctl3. What the command printed. */
async function replaced(): Promise<string> {
  await cluster.change('wipe', 'ctl3');
  await cluster.change('up');
  const { code, stdout, stderr, seconds } = await cluster.cli(['host', 'replace', '--lab', '--json', 'ctl3']);
  expect([code, stderr]).toEqual([0, '']);
  await everyRow();
  expect((await cluster.recover()).report.state).toBe('nothing-to-do');
  expect((await cluster.plan()).changes).toEqual([]);
  say(`replaced after ${seconds.toFixed(1)} s`);
  return stdout;
}

/** What a person does who bootstraps by the usual runbook. */
const ANOTHER_CLUSTER = `cd /var/lib/mysql && rm -f grastate.dat gvwstate.dat galera.cache
galera_new_cluster && systemctl stop mariadb`;

const NO_SSH = `nft 'add table inet proof
add chain inet proof in { type filter hook input priority -10; }
add rule inet proof in tcp dport 22 drop'`;

/** All off, then all on but those named. */
async function powerCut(...missing: readonly string[]): Promise<void> {
  await Promise.all(HOSTS.map((host) => cluster.change('power', 'off', host)));
  await Promise.all(HOSTS.filter((host) => !missing.includes(host)).map((host) => cluster.change('power', 'on', host)));
}

/** One process, which a kill ends as a whole. */
function killable(): [string, string[]] {
  const program = new URL('../../dist/main.js', import.meta.url).pathname;
  const [first, ...rest] = cluster.inLab([process.execPath, program, 'recover', '--lab', '--yes', '--json']);
  return ['/bin/sh', ['-c', 'exec "$@"', 'sh', first, ...rest]];
}

const mariadbOn = async (host: string): Promise<string> =>
  (await cluster.on(host, 'systemctl is-active mariadb || true')).trim();

const mariadbs = async (): Promise<readonly string[]> => Promise.all(HOSTS.map(mariadbOn));

async function everyRow(hosts: readonly string[] = HOSTS): Promise<void> {
  for (const host of hosts) {
    const found = await cluster.on(host, 'mariadb -N -e "SELECT COUNT(*), SUM(id) FROM ledger.entries"');
    expect([host, found]).toEqual([host, `${ROWS}\t${(ROWS * (ROWS + 1)) / 2}\n`]);
  }
}
