// Corrects restored records that would otherwise destroy data in normal use. Pure.
import { sh } from '../../remote/shell.ts';
import { guestOf, staleFiles } from './differences.ts';
import type { Inventory } from './inventory.ts';
import type { Records } from './records.ts';

/** A script for the host with the restored databases. */
export function correctionsOf(records: Records, inventory: Inventory): string {
  const statements = [...volumeSizes(records, inventory), ...volumeFiles(records, inventory)];
  return statements.map((sql) => sh`mariadb -e ${sql}`).join('\n');
}

/** Cinder resizes to what the owner asks for without reading the present size, so a smaller record could truncate a volume. */
function volumeSizes({ volumes }: Records, inventory: Inventory): readonly string[] {
  const sizes = new Map(inventory.volumes.found.map(({ id, sizeGiB }) => [id, sizeGiB]));
  return volumes.flatMap(({ id, storageId, sizeGiB }) => {
    const size = sizes.get(storageId) ?? sizeGiB;
    return size === sizeGiB ? [] : [`UPDATE cinder.volumes SET size = ${size} WHERE id = ${literal(id)}`];
  });
}

/** A hard reboot opens the recorded file. After a snapshot that is a backing file, and writing to it corrupts the volume. */
function volumeFiles({ instances }: Records, { guests }: Inventory): readonly string[] {
  return instances.flatMap((record) => {
    const guest = guestOf(record, guests.found);
    return (guest === undefined ? [] : staleFiles(record, guest)).map(
      ({ volume, name, format }) =>
        `UPDATE nova.block_device_mapping SET connection_info = JSON_SET(connection_info, '$.data.name', ${literal(name)}, '$.data.format', ${literal(format)}) WHERE deleted = 0 AND instance_uuid = ${literal(record.id)} AND volume_id = ${literal(volume)}`,
    );
  });
}

function literal(text: string): string {
  return `'${text.replaceAll(/['\\]/g, '$&$&')}'`;
}
