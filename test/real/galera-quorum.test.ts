// Galera loses quorum under writes and must recover unattended. On deployed twins with the members ctl1 to ctl3:
//   HASTACK_TWINS=examples/three-controllers.yaml npx vitest run --project real test/real/galera-quorum.test.ts
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { consoleRun } from '../../src/lab/console.ts';
import type { Lab } from '../../src/lab/context.ts';
import { sh } from '../../src/remote/shell.ts';
import { MINUTES, say, until } from './support/lab-tools.ts';
import { SPEC, TWINS, healthy } from './support/running-twins.ts';
import { labOf } from './support/stock-client.ts';

const HOSTS = ['ctl1', 'ctl2', 'ctl3'];
const DATABASE = `hastack_quorum_${process.pid}`;
const ACKNOWLEDGED = `/run/${DATABASE}`;
const WRITER = `while sleep 0.3; do id=$(cat /proc/sys/kernel/random/uuid)
  timeout 5 mariadb -e "INSERT INTO ${DATABASE}.ledger VALUES ('$id')" 2>/dev/null && echo "$id" >>${ACKNOWLEDGED}
done`;
/** Seconds from the thaw: the target of 60 s, doubled because twins share their processors. */
const WRITABLE_WITHIN = 120;
let lab: Lab;

describe.skipIf(TWINS === undefined)('mariadbd is killed while another member stalls', () => {
  beforeAll(async () => {
    lab = await labOf(SPEC);
    await synced();
    await sql('ctl1', `CREATE DATABASE ${DATABASE}; CREATE TABLE ${DATABASE}.ledger (id CHAR(36) PRIMARY KEY)`);
    await onAll(
      sh`touch ${ACKNOWLEDGED}; systemd-run --expand-environment=no --collect -u ${DATABASE} sh -c ${WRITER}`,
    );
  }, 6 * MINUTES);

  afterAll(async () => {
    await onAll(`systemctl stop ${DATABASE}; rm ${ACKNOWLEDGED}`);
    await sql('ctl1', `DROP DATABASE ${DATABASE}`);
    await healthy();
  }, 6 * MINUTES);

  it.each([
    ['ctl3', 'ctl1', 'ctl2'],
    ['ctl1', 'ctl3', 'ctl2'],
    ['ctl2', 'ctl3', 'ctl1'],
    ['ctl3', 'ctl2', 'ctl1'],
    ['ctl1', 'ctl2', 'ctl3'],
  ])('%s killed, %s stalled', { timeout: 10 * MINUTES }, async (killed, stalled, survivor) => {
    const earlier = (await acknowledged()).length;
    await poll('rows are acknowledged', 60, async () => (await acknowledged()).length > earlier + 20);
    const bootstrapsBefore = await bootstraps();
    await loseQuorum(killed, stalled, survivor);
    const thawed = Date.now();
    await poll('both survivors are non-Primary', 30, async () => allHave([stalled, survivor], 'non-Primary'));
    const written = (await acknowledged()).length;
    await poll('a write succeeds', WRITABLE_WITHIN, async () => (await acknowledged()).length > written);
    say(`writable ${Math.round((Date.now() - thawed) / 1000)} s after the stall`);
    await synced();
    expect(await bootstraps()).toBe(bootstrapsBefore + 1);
    const rows = await acknowledged();
    for (const host of HOSTS) {
      const stored = new Set((await sql(host, `SET wsrep_sync_wait=1; SELECT id FROM ${DATABASE}.ledger`)).split('\n'));
      expect([host, rows.filter((id) => !stored.has(id))]).toEqual([host, []]);
    }
    say(`all ${rows.length} acknowledged rows are on every member`);
  });
});

/** The killed member's gate must see no Primary peer, so its restart waits until quorum is lost. */
async function loseQuorum(killed: string, stalled: string, survivor: string): Promise<void> {
  const dropIn = `/run/systemd/system/mariadb.service.d/${DATABASE}.conf`;
  const release = async (): Promise<void> => {
    await on(stalled, 'systemctl kill -s CONT mariadb || :');
    try {
      await poll('the stalled member notices', 30, async () => !(await allHave([stalled], 'Primary')));
    } finally {
      await on(killed, `rm -f ${dropIn}; systemctl daemon-reload; systemctl restart --no-block mariadb`);
    }
  };
  await on(
    killed,
    `printf '[Service]\\nRestartSec=120\\n' | install -Dm644 /dev/stdin ${dropIn}; systemctl daemon-reload`,
  );
  try {
    await Promise.all([on(stalled, 'systemctl kill -s STOP mariadb'), on(killed, 'systemctl kill -s KILL mariadb')]);
    await poll('quorum is lost', 60, async () => allHave([survivor], 'non-Primary'));
  } finally {
    await release();
  }
}

async function synced(): Promise<void> {
  await poll('all members are synced', 300, async () => allHave(HOSTS, 'Primary', 'Synced', '3'));
}

async function allHave(hosts: readonly string[], ...values: readonly string[]): Promise<boolean> {
  const query = "SHOW STATUS WHERE Variable_name RLIKE '^wsrep_(cluster_status|cluster_size|local_state_comment)$'";
  const answers = await Promise.all(hosts.map(async (host) => sql(host, query).catch(() => '')));
  return answers.every((answer) => values.every((value) => answer.includes(`\t${value}\n`)));
}

async function acknowledged(): Promise<readonly string[]> {
  return onAll(`cat ${ACKNOWLEDGED}`);
}

async function bootstraps(): Promise<number> {
  return (await onAll('journalctl -b -o cat -t galera-rejoin | grep bootstrapping || :')).length;
}

async function poll(what: string, seconds: number, look: () => Promise<boolean>): Promise<void> {
  await until(what, seconds, async () => (await look()) || sleep(1000, false));
}

async function sql(host: string, query: string): Promise<string> {
  return on(host, sh`timeout 20 mariadb -N -e ${query}`);
}

async function onAll(script: string): Promise<readonly string[]> {
  return (await Promise.all(HOSTS.map(async (host) => on(host, script)))).join('').split('\n').filter(Boolean);
}

async function on(host: string, script: string): Promise<string> {
  const { code, stdout, stderr } = await consoleRun(lab, host, `set -e\n${script}`);
  if (code !== 0) throw new Error(`${host}: ${script}: ${stderr}`);
  return stdout;
}
