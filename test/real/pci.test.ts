// PCI passthrough of QEMU's `edu` card, in a machine with an emulated IOMMU: the twins `pci` of specs/twins.json.
//   HASTACK_DEPLOY=pci npm run real -- test/real/pci.test.ts --bail 1
import { readFile, writeFile } from 'node:fs/promises';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type { Lab } from '../../src/lab/context.ts';
import { shown } from './support/backup-twins.ts';
import { MINUTES } from './support/lab-tools.ts';
import { SPEC, TWINS, hastack, json, on } from './support/running-twins.ts';
import { labOf } from './support/stock-client.ts';
import type { StockClient } from './support/stock-client.ts';
import { inGuest } from './support/tenant/records.ts';
import { loadState } from './support/tenant/state.ts';
import { moveIn, tenantClient } from './support/tenant/tenant.ts';
import type { Plan } from '../../src/model/resource.ts';

const CREATE = 'server create --image private-image --flavor card --key-name key --network home --security-group ssh';
const CARD = '$(dirname $(grep -l 0x11e8 /sys/bus/pci/devices/*/device))';

let lab: Lab;

describe.skipIf(TWINS === undefined)('a PCI card', { timeout: 40 * MINUTES }, () => {
  beforeEach(async () => {
    lab = await labOf(SPEC);
  });

  it('step 1: is refused where the host uses it', async () => {
    const text = await readFile(SPEC, 'utf8');
    onTestFinished(async () => writeFile(SPEC, text));
    await writeFile(SPEC, text.replace("id: '1234:11e8'", "id: '1234:11e8', with: ['1af4:1000']"));
    const says = /cmp1 uses 1af4:1000 at \S+ for the interface eno1/;
    expect(JSON.stringify(await json('check', '--hosts'))).toMatch(says);
    await expect(shown('apply', '--lab', '--yes')).rejects.toThrow(says);
  });

  it('step 2: waits for maintenance --reboot, which binds it to vfio-pci', async () => {
    expect(await on('cmp1', 'cat /proc/cmdline')).not.toContain('iommu');
    expect(await shown('maintenance', '--lab')).toContain('with new parameters');
    await hastack('maintenance', '--reboot', '--lab', '--yes', SPEC);
    expect(await on('cmp1', `cat /proc/cmdline; readlink ${CARD}/driver`)).toMatch(/iommu=pt.*\n.*\/vfio-pci\n/);
    expect(await shown('maintenance', '--lab')).not.toContain('with new parameters');
    expect(JSON.stringify(await json('check', '--hosts'))).not.toContain('host.pci-devices');
    expect((await json<Plan>('plan')).changes).toEqual([]);
  });

  it('step 3: appears in one guest, which then keeps its host from a reboot', async () => {
    const tenant = await resident();
    await tenant.run(`${CREATE} first`);
    await tenant.wait('server show first', 'ACTIVE');
    const ip = await tenant.json(`floating ip create ${(await loadState(lab))?.externalNetwork}`);
    const address = String(ip['floating_ip_address']);
    await tenant.run(`server add floating ip first ${address}`);
    expect(await inGuest(lab, { address, user: 'root' }, `cat ${CARD}/vendor`, 20)).toBe('0x1234\n');

    await tenant.run(`${CREATE} second`);
    await expect(tenant.wait('server show second', 'ACTIVE')).rejects.toThrow('No valid host');
    await expect(hastack('maintenance', '--reboot', '--lab', '--yes', 'cmp1', SPEC)).rejects.toThrow('first: it has a PCI device'); // prettier-ignore
  });

  it('step 4: goes to the next instance when the first is deleted', async () => {
    const tenant = await resident();
    await tenant.run('server delete --wait first second');
    await tenant.run(`${CREATE} third`);
    await tenant.wait('server show third', 'ACTIVE');
    expect(await on('cmp1', 'virsh dumpxml $(virsh list --uuid)')).toContain("<hostdev mode='subsystem' type='pci'");
    await tenant.run('server delete --wait third');
  });
});

/** Without instances of its own: the machine emulates them within its own emulation. */
async function resident(): Promise<StockClient> {
  await moveIn(lab, ['shared-image', 'server-snapshot', 'from-image', 'from-image-port', 'from-image-ip']);
  const tenant = tenantClient(lab);
  onTestFinished(() => tenant.close());
  return tenant;
}
