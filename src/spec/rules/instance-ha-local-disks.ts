// Instance HA preserves an instance only if another host can open its disks.
// A warning: such a cloud deploys and works, and instances that boot from a shared volume are protected.
import { listed } from '../../lib/text.ts';
import { localDiskHosts, rebuildsLocalDisks, sharedStorageAdvice } from '../../model/evacuation.ts';
import { volumeStore } from '../../model/volume-store.ts';
import { own } from '../lookup.ts';
import { specRule } from './rule.ts';
import { sentence } from './wording.ts';

const NAMED_HOSTS = 5;

export default specRule({
  id: 'spec.instance-ha-local-disks',
  severity: 'warning',
  impact: 'Instances with a local root or ephemeral disk stay down until their host returns.',
  source: 'Nova administration guide, "Evacuate instances"',
  reads: ['hosts', 'services', 'preset', 'config'],
  check: ({ spec, cluster }) => {
    if (!('instance-ha' in cluster.services) || rebuildsLocalDisks(cluster)) return [];
    const hosts = localDiskHosts(cluster);
    if (hosts.length === 0) return [];
    const names = hosts.length > NAMED_HOSTS ? `${hosts.length} compute hosts` : listed(hosts);
    const store = volumeStore(cluster);
    const volume = store === 'lvm' ? 'an LVM volume on another host' : 'a volume';
    const which = store === undefined ? 'none of their instances' : `only instances that boot from ${volume}`;
    return [
      {
        path: own(spec.services, 'instance-ha') === undefined ? ['preset'] : ['services', 'instance-ha'],
        on: 'key',
        message: `Instance disks are local on ${names}: instance HA can restart ${which}.`,
        remediation: `${sentence(sharedStorageAdvice(cluster))}.`,
      },
    ];
  },
});
