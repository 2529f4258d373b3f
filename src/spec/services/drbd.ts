// Disks mirrored between two servers.
import { devices } from '../schema/disks.ts';
import * as value from '../schema/values.ts';
import { service } from './service.ts';

export default service({
  title: 'DRBD',
  files: ['drbd.conf', 'global_common.conf'],
  overrideLimit: 'Write numbers or text (yes and no for switches), in the sections disk, net or handlers.',
  options: {
    devices: devices
      .optional()
      .describe(
        'The empty disk of each server that is mirrored: its path, or a rule that fits one disk. A host may have its own.',
      ),
    monitorSeconds: value.count
      .max(600)
      .meta({ title: 'a whole number from 1 to 600', examples: [60] })
      .optional()
      .describe("Seconds between Pacemaker's checks of each service and of the `share` address; 20 unless given."),
    share: value.address
      .optional()
      .describe(
        'A free address on the storage network. Disks of instances and volumes are then on the mirror, and all compute hosts reach them there.',
      ),
  },
  profiles: [
    { for: 'twin', set: { devices: ['/dev/ubdb'] }, why: 'a twin with a kernel of its own has one empty disk' },
  ],
});
