// A Debian guest with Secure Boot and a TPM, on the twins `university` of specs/twins.json. Step 1 comes first.
//   HASTACK_DEPLOY=university npm run real -- test/real/tpm.test.ts --bail 1
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { parseDocument } from 'yaml';
import { TIMER, job, serveRepository, shown } from './support/backup-twins.ts';
import type { Lab } from '../../src/lab/context.ts';
import { MINUTES, run, say } from './support/lab-tools.ts';
import { SPEC, TWINS, hastack, healthy, on } from './support/running-twins.ts';
import { labOf, stockClient } from './support/stock-client.ts';
import type { StockClient } from './support/stock-client.ts';
import { BOOT_ID_FILE, inGuest } from './support/tenant/records.ts';
import { loadState } from './support/tenant/state.ts';
import { SEALED_ONLY, moveIn, tenantClient } from './support/tenant/tenant.ts';
import { ROOT } from './support/test-cloud.ts';
import { soon } from './support/twin-cloud.ts';

type Rows = readonly Readonly<Record<string, string>>[];

const SHOW = 'server show trusted';
const SECRET = 'sealed-to-secure-boot';
const VARIABLE = '/sys/firmware/efi/efivars/Note-6f1c8a52-3b0e-4d57-9a41-0c5d2e7b8f13';
/** PCR 7 measures Secure Boot's state and keys, as BitLocker uses it. */
const SEAL = `cd /run; tpm2_createprimary -Q -G ecc -c parent; tpm2_createpolicy -Q --policy-pcr -l sha256:7 -L policy
printf ${SECRET} | tpm2_create -Q -C parent -L policy -i - -c sealed; tpm2_evictcontrol -Q -c sealed 0x81000010
printf "\\007\\000\\000\\000kept" >note; cp note ${VARIABLE}; sync`;

let lab: Lab;
let tenant: StockClient;
let admin: StockClient;

describe.skipIf(TWINS === undefined)('a guest with a TPM', { timeout: 30 * MINUTES }, () => {
  beforeEach(async () => {
    lab = await labOf(SPEC);
    for (const host of ['srv1', 'srv2', 'srv3']) await on(host, `systemctl stop ${TIMER}`);
    await moveIn(lab, SEALED_ONLY);
    [tenant, admin] = [tenantClient(lab), stockClient(lab, undefined, ['--os-compute-api-version=2.60'])];
    for (const client of [tenant, admin]) onTestFinished(() => client.close());
  }, 20 * MINUTES);

  it('step 1: boots with Secure Boot from an image with one key, and seals a secret', async () => {
    const build = ['scripts/debian-guest.sh', 'test/real/support/tpm-guest.sh'].map((path) => join(ROOT, path));
    const file = (await run('sh', build, { maxBuffer: 2 ** 26 })).stdout.trim();
    const spec = parseDocument(await readFile(SPEC, 'utf8'));
    spec.setIn(['cloud', 'images', 'trusted'], { file, tpm: true });
    spec.setIn(['cloud', 'flavors', 'trusted'], { vcpus: 1, ram: '512M', disk: 3 });
    await writeFile(SPEC, spec.toString());
    await shown('apply', '--lab', '--yes');
    await shown('plan', '--detailed-exitcode', '--lab');
    await tenant.run('server create --image trusted --flavor trusted --key-name key --network home --security-group ssh trusted'); // prettier-ignore
    await tenant.wait(SHOW, 'ACTIVE');
    const ip = await tenant.json(`floating ip create ${(await loadState(lab))?.externalNetwork}`);
    await tenant.run(`server add floating ip trusted ${String(ip['floating_ip_address'])}`);
    expect(await ssh('dmesg | grep -i "secure boot"')).toContain('Secure boot enabled');
    await ssh(SEAL);
    await unseals();
  });

  it('step 2: unseals it after a stop and a start', async () => {
    await tenant.run('server stop trusted');
    await tenant.wait(SHOW, 'SHUTOFF');
    await tenant.run('server start trusted');
    await tenant.wait(SHOW, 'ACTIVE');
    await unseals();
  });

  it('step 3: keeps its host from being rebooted unasked, and starts again when asked', async () => {
    const [host, before] = [await hostOf(), await ssh(`cat ${BOOT_ID_FILE}`)];
    const reboot = ['maintenance', '--lab', '--yes', '--reboot', host, SPEC];
    await expect(hastack(...reboot)).rejects.toThrow('trusted: it has a TPM, so Nova cannot live-migrate it');
    expect(await ssh(`cat ${BOOT_ID_FILE}`)).toBe(before);
    say(await hastack(...reboot, '--stop-instances'));
    await tenant.wait(SHOW, 'ACTIVE');
    await unseals();
    expect(await ssh(`cat ${BOOT_ID_FILE}`)).not.toBe(before);
  });

  it('step 4: starts with its host after a power cut', async () => {
    const host = await hostOf();
    for (const action of ['off', 'on']) await hastack('lab', 'power', action, '--spec', SPEC, host);
    await unseals();
    await healthy();
  });

  it('step 5: leaves neither state nor key when it is deleted, and unseals it after a restore', async () => {
    await serveRepository();
    await job('run');
    const [host, { id }] = [await hostOf(), await tenant.json(SHOW)];
    const left = async (): Promise<string> =>
      on(host, `ls /var/lib/libvirt/swtpm/${String(id)} 2>/dev/null || :; mariadb -N -e "SELECT name FROM barbican.secrets WHERE deleted = 0 AND name LIKE '%${String(id)}'"`); // prettier-ignore
    expect(await left()).toMatch(/^tpm2\nvTPM secret/);
    await admin.run(`server delete --wait ${String(id)}`);
    expect(await left()).toBe('');
    await job('restore', '--instance', String(id));
    await unseals();
  });

  it('step 6: keeps its TPM in cold migrations that fail, are reverted and are confirmed', async () => {
    const [host, id] = [await hostOf(), String((await tenant.json(SHOW))['id'])];
    await tenant.run('server stop trusted');
    await tenant.wait(SHOW, 'SHUTOFF');
    // Nova has moved the state out of libvirt's directory when it copies it.
    await on(host, 'mv /usr/bin/scp /usr/bin/scp.away');
    try {
      await admin.run(`server migrate ${id}`);
      await soon('the migration has failed', async () => expect(await admin.run(`server migration list --server ${id}`)).toContain('error')); // prettier-ignore
    } finally {
      await on(host, 'mv /usr/bin/scp.away /usr/bin/scp');
    }
    await admin.run(`server set --state active ${id}`);
    await tenant.run('server stop trusted');
    await tenant.wait(SHOW, 'SHUTOFF');
    for (const end of ['revert', 'confirm']) {
      await admin.run(`server migrate ${id}`);
      await tenant.wait(SHOW, 'VERIFY_RESIZE');
      await admin.run(`server migration ${end} ${id}`);
      await tenant.wait(SHOW, 'SHUTOFF');
    }
    expect(await hostOf()).not.toBe(host);
    await tenant.run('server start trusted');
    expect(await ssh('tpm2_unseal -c 0x81000010 -p pcr:sha256:7')).toBe(SECRET);
    await tenant.run('server delete --wait trusted');
  });
});

async function hostOf(): Promise<string> {
  return String((await admin.json(`server show ${String((await tenant.json(SHOW))['id'])}`))['OS-EXT-SRV-ATTR:host']);
}

async function ssh(script: string): Promise<string> {
  const { ID: port } = (await tenant.json<Rows>('port list --server trusted'))[0] ?? {};
  const address = String((await tenant.json<Rows>(`floating ip list --port ${port}`))[0]?.['Floating IP Address']);
  return inGuest(lab, { address, user: 'debian' }, `sudo sh -ec '${script}'`, 15);
}

async function unseals(): Promise<void> {
  expect(await ssh(`tpm2_unseal -c 0x81000010 -p pcr:sha256:7; tail -c 4 ${VARIABLE}`)).toBe(`${SECRET}kept`);
}
