// Glance: stores that take nothing, and images that are refused or cannot be deleted.
import type { Signature } from '../signature.ts';

const signatures: readonly Signature[] = [
  {
    id: 'glance.store-disabled',
    severity: 'warning',
    layer: 'service',
    title: 'A store of Glance takes no images',
    pattern:
      /Store (?<store>\w+) could not be configured correctly\. Reason: (?!Specify at least|Could not find)(?<why>[^\n]{1,100})|Adding images to (?:this )?store is disabled/,
    hints: ['could not be configured correctly', 'store is disabled'],
    says: 'store {store} of Glance is switched off: {why}',
    symptom: 'Uploads fail with 410; images stay "queued".',
    meaning:
      'The store could not be set up at the start: its directory cannot be made or written, ceph.conf or the keyring cannot be read, or an option is missing. Harmless for a store that is not used.',
    now: [
      '`grep "could not be configured" /var/log/glance/*.log` has the reason',
      'Files: `ls -ld /var/lib/glance/images`. Ceph: `sudo -u glance rbd --id glance ls images`',
      'Restart glance-api: it does not try again',
    ],
    prevent: 'Enable only stores that are used; mount their file systems before Glance starts.',
    source: 'glance_store: glance_store/exceptions.py, driver.py; glance: glance/api/v2/image_data.py',
  },
  {
    id: 'glance.no-default-backend',
    severity: 'critical',
    layer: 'service',
    title: 'Glance has stores and no default among them',
    pattern: /'default_backend' config option is not set/,
    hints: ["'default_backend' config option"],
    says: 'default_backend is not set',
    symptom: 'glance-api does not start.',
    meaning:
      '`enabled_backends` is set in `[DEFAULT]`, and `[glance_store]` has no `default_backend`; the older `default_store` does not count then.',
    now: [
      'glance-api.conf: for `enabled_backends = fs:file` write `default_backend = fs` in `[glance_store]`, and the options of the store in `[fs]`',
    ],
    prevent: 'Do not mix the two ways to name stores.',
    source: 'glance_store: glance_store/multi_backend.py',
  },
  {
    id: 'glance.store-not-writable',
    severity: 'critical',
    layer: 'service',
    title: 'Glance may not write into its store',
    pattern: /Permission to write image storage media denied|Insufficient permissions on image storage media/,
    hints: ['write image storage media denied', 'Insufficient permissions on image storage media'],
    says: 'Glance may not write images',
    symptom: 'Uploads fail with 503.',
    meaning:
      'The directory belongs to root after a disk or share was mounted on it; the user glance has another number on the NFS server; or SELinux forbids it.',
    now: [
      '`sudo -u glance test -w /var/lib/glance/images && echo yes`; `chown glance:glance /var/lib/glance/images`',
      '`ausearch -m avc -ts recent`; `restorecon -R /var/lib/glance`',
    ],
    prevent: 'One number for the user glance on all hosts.',
    source: 'glance_store: glance_store/exceptions.py; glance: glance/api/v2/image_data.py',
  },
  {
    id: 'glance.image-in-use',
    severity: 'warning',
    layer: 'service',
    title: 'An image has clones in its store',
    pattern: /cannot be deleted because it (?:is in use through the backend store|has snapshot\(s\))/,
    hints: ['cannot be deleted because it '],
    says: 'an image is still used in its store',
    symptom: 'Deleting the image fails with 409.',
    meaning: 'In Ceph, volumes and disks of instances are clones of the image and need it as long as they exist.',
    now: [
      '`rbd children images/ID@snap`; delete those, or `rbd flatten POOL/CHILD`, which takes the full size',
      'To stop new use only: `openstack image set --deactivate ID`',
    ],
    prevent: 'Hide old images and delete them when their last instance is gone.',
    source: 'glance_store: glance_store/exceptions.py, _drivers/rbd.py',
  },
  {
    id: 'glance.format-differs',
    severity: 'warning',
    layer: 'service',
    title: 'An image is not what its disk format says',
    pattern:
      /Image disk_format (?<said>\w+) does not match stream data|Image failed safety checks|Image format inspection failed/,
    hints: ['does not match stream data', 'Image failed safety checks', 'Image format inspection failed'],
    says: 'Glance refuses the content of an image {said}',
    symptom: 'The upload fails with 415.',
    meaning:
      'Glance looks into what is uploaded. `--disk-format` is not the format of the file, the file is still compressed, or it refers to another file (a backing file, extents of a VMDK).',
    now: [
      '`file FILE`; `qemu-img info FILE`',
      '`qemu-img convert -O qcow2 FILE new.qcow2` makes one whole file; upload it with `--disk-format qcow2`',
    ],
    prevent: 'Leave `require_image_format_match` on: such images can read files of the host.',
    source: 'glance: glance/location.py',
  },
  {
    id: 'glance.over-limit',
    severity: 'warning',
    layer: 'service',
    title: 'An image is larger than Glance allows',
    pattern: /Image exceeds the storage quota|The incoming image is too large/,
    hints: ['Image exceeds the storage quota', 'The incoming image is too large'],
    says: 'an image is over a limit of Glance',
    symptom: 'Uploads and snapshots of instances fail with 413.',
    meaning:
      'Quota: the images of the project together pass `user_storage_quota`. Too large: this one passes `image_size_cap`.',
    now: [
      '`grep -E "^(user_storage_quota|image_size_cap)" /etc/glance/glance-api.conf`; `openstack image list --long --private`',
      'Delete old snapshots, or raise the limit and restart glance-api',
    ],
    prevent: 'Limits that the largest root disk fits in.',
    source: 'glance: glance/api/v2/image_data.py',
  },
];

export default signatures;
