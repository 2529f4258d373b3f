// The encrypted volume type clashes with a backend, or scheduled backups cannot read its volumes.
import { encryptedType } from '../../model/key-manager.ts';
import { backendOptions } from '../../model/storage-tiers.ts';
import { volumeStore } from '../../model/volume-store.ts';
import type { Hit } from './rule.ts';
import { specRule } from './rule.ts';

const PATH = ['services', 'barbican'];

export default specRule({
  id: 'spec.encrypted-volumes',
  severity: 'critical',
  impact: 'Users would get unencrypted volumes where they expect encrypted ones.',
  source: 'https://docs.openstack.org/cinder/2025.1/configuration/block-storage/volume-encryption.html',
  reads: ['hosts', 'services', 'preset', 'backups'],
  check: ({ cluster }): readonly Hit[] => {
    const type = encryptedType(cluster);
    if (type === undefined) return [];
    const clash: Hit = {
      path: PATH,
      on: 'key',
      message: `The encrypted volume type and a backend of cinder are both named ${type}.`,
      remediation: 'Choose another name: barbican: { volumeType: luks }.',
    };
    const unsaved: Hit = {
      path: PATH,
      on: 'key',
      severity: 'warning',
      message: `Scheduled backups read encrypted volumes only from Ceph, and the store of cinder is ${volumeStore(cluster)}.`,
      impact: 'Encrypted volumes and their instances are not backed up.',
      remediation: 'Tell their owners to back them up from inside the guest. `hastack backups status` lists them.',
    };
    return [
      ...(Object.hasOwn(backendOptions(cluster), type) ? [clash] : []),
      ...(cluster.backups !== undefined && volumeStore(cluster) !== 'ceph' ? [unsaved] : []),
    ];
  },
});
