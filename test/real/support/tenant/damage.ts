// Reversible damage to the resident tenant, to show that its check can fail.
import type { Lab } from '../../../../src/lab/context.ts';
import { BOOT_ID_FILE, OFFSET, SECTOR, inGuest } from './records.ts';
import { loadState } from './state.ts';
import { tenantClient } from './tenant.ts';

export async function whileDamaged<T>(lab: Lab, action: () => Promise<T>): Promise<T> {
  const state = await loadState(lab);
  const on = async (server: string, script: string): Promise<string> => {
    const writer = state?.writers[server];
    if (writer === undefined) throw new Error(`the tenant has no writer in ${server}`);
    return inGuest(lab, { address: writer.address, user: 'root' }, script);
  };
  // Both disks of that instance hold the same records.
  const first = OFFSET / SECTOR;
  const overwrite = `dd of=/dev/vdb seek=${first} count=1 conv=notrunc,fsync`;
  await on('from-volume', `${overwrite} if=/dev/zero`);
  const client = tenantClient(lab);
  try {
    await on('from-image', `mount -o bind /proc/sys/kernel/random/uuid ${BOOT_ID_FILE}`);
    await client.run('volume set --name damaged archive');
    return await action();
  } finally {
    await Promise.all([
      on('from-volume', `${overwrite} if=/dev/vda skip=${first}`),
      on('from-image', `umount ${BOOT_ID_FILE}`),
      client.run(`volume set --name archive ${state?.ids['archive']}`).finally(() => client.close()),
    ]);
  }
}
