// Uploads an image through Glance's import workflow, whose image_conversion plugin turns it into raw. Nova and Cinder
// clone only raw images in Ceph; any other format is downloaded and converted again for every disk.
// Upstream: https://docs.openstack.org/glance/2025.1/admin/interoperable-image-import.html
import { notYet, ready, waitUntil } from '../../lib/poll.ts';
import { send } from './maker.ts';
import type { Making } from './maker.ts';
import type { RawImage } from './raw.ts';

/** An ISO stays an ISO. The plugin passes `vhd` to qemu-img, which knows that format only as `vpc`. */
const CONVERTIBLE = ['qcow2', 'vmdk', 'vhdx', 'vdi'];
const METHOD = 'glance-direct';
const PERIOD_MS = 2000;

interface Task {
  readonly status: string;
  readonly message?: string;
}

export async function needsImport(making: Making, format: string): Promise<boolean> {
  if (!making.imagesInCeph || !CONVERTIBLE.includes(format)) return false;
  const info = await send<{ readonly 'import-methods': { readonly value: readonly string[] } }>(
    making,
    'image GET /info/import',
  );
  if (info['import-methods'].value.includes(METHOD)) return true;
  making.tell(`Glance does not offer the import method ${METHOD}, so a ${format} image is uploaded without conversion`);
  return false;
}

/** Imports the data that has been staged, and waits until the image is active. */
export async function importStaged(making: Making, id: string, deadlineMs: number): Promise<void> {
  const { clock, signal } = making;
  await send(making, `image POST /images/${id}/import`, { method: { name: METHOD } });
  const { name, disk_format: format } = await waitUntil<RawImage>({
    clock,
    deadlineMs,
    periodMs: PERIOD_MS,
    what: `Glance to import image ${id}`,
    hint: 'read the log of glance-api',
    ...(signal && { signal }),
    probe: async () => {
      const image = await send<RawImage>(making, `image GET /images/${id}`);
      if (image.status === 'active') return ready(image);
      // A failed conversion shows only in the task: the image stays in `importing`.
      const { tasks } = await send<{ readonly tasks: readonly Task[] }>(making, `image GET /images/${id}/tasks`);
      const failed = tasks.find(({ status }) => status === 'failure');
      if (failed === undefined) return notYet(image.status);
      throw new Error(
        `Glance could not import it (${failed.message}). Check that the file has the format ${image.disk_format} and no backing file, and that /var/lib/glance has space; the log of glance-api has the cause`,
      );
    },
  });
  if (format !== 'raw')
    making.tell(
      `image ${name} was stored as ${format}: \`hastack apply\` enables conversion in Glance for later uploads`,
    );
}
