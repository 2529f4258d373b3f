// Scheduled backups on three controllers, into an SFTP repository. The steps build on each other.
//   HASTACK_DEPLOY=backups-failover npm run real -- test/real/backups-failover.test.ts
import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { NAME } from '../../src/components/backups/layout.ts';
import type { ListedBackup } from '../../src/model/scheduled-backups.ts';
import { sh } from '../../src/remote/shell.ts';
import { TIMER, backupStatus, job, makeDue, shown } from './support/backup-twins.ts';
import { MINUTES, run } from './support/lab-tools.ts';
import { SPEC, TWINS, hastack, json, on } from './support/running-twins.ts';
import { soon } from './support/twin-cloud.ts';

const HOSTS = ['sw1', 'sw2', 'sw3'];
/** The address of sw3. */
const SERVER = '10.78.1.13';
const BACKUPS = `backups:
  repository: sftp:vault@${SERVER}:/home/vault/cloud
  key: backups.key
  identity: vault_ed25519
  knownHosts: vault.known_hosts
  keep: { last: 9 }
`;

describe.skipIf(TWINS === undefined)('scheduled backups on three controllers', { timeout: 15 * MINUTES }, () => {
  it('are added to a running cloud', async () => {
    const identity = join(dirname(SPEC), 'vault_ed25519');
    await run('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', identity]);
    const hostKey = await on(
      'sw3',
      sh`useradd -m -p '*' vault; mkdir ~vault/.ssh
echo ${await readFile(`${identity}.pub`, 'utf8')} >~vault/.ssh/authorized_keys
cat /etc/ssh/ssh_host_ed25519_key.pub`,
    );
    await writeFile(join(dirname(SPEC), 'vault.known_hosts'), `${SERVER} ${hostKey}`);
    await appendFile(SPEC, BACKUPS);
    await shown('apply', '--lab', '--yes');
    await shown('plan', '--detailed-exitcode', '--lab');
  });

  it('run once when all three start together', async () => {
    await makeDue('sw1');
    await Promise.all(HOSTS.map(async (host) => on(host, `systemctl start ${NAME}`)));
    await runHasEnded();
    expect(await backupCount()).toBe(1);
  });

  it('continue on another controller when the one that runs them loses power', async () => {
    await Promise.all(HOSTS.map(async (host) => on(host, `systemctl stop ${TIMER}`)));
    await makeDue('sw1');
    await on(
      'sw1',
      `systemctl start ${NAME}
timeout 60 sh -c 'until [ -e /var/lib/${NAME}/control-plane ]; do sleep 0.1; done'
systemctl kill --signal=STOP ${NAME}`,
    );
    await hastack('lab', 'power', 'off', '--spec', SPEC, 'sw1');
    await Promise.all(HOSTS.slice(1).map(async (host) => on(host, `systemctl start ${TIMER}`)));
    await runHasEnded();
    expect(await backupCount()).toBe(2);
  });

  it('run on request while that controller is down', async () => {
    await job('run');
    expect(await backupCount()).toBe(3);
  });
});

async function runHasEnded(): Promise<void> {
  const hasEnded = async () =>
    expect(await backupStatus()).toMatchObject({
      running: false,
      lastRun: expect.any(String),
      errors: [],
      subjects: [{ kind: 'control-plane', error: null }],
    });
  await soon('the run has ended', hasEnded, 6 * MINUTES);
}

async function backupCount(): Promise<number> {
  return (await json<{ readonly backups: readonly ListedBackup[] }>('backups', 'list')).backups.length;
}
