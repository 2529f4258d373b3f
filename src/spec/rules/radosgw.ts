// What the RADOS Gateway needs of a spec: a Ceph that hastack deploys, Keystone, and no Swift beside it.
import { hasSwift } from '../../model/swift.ts';
import type { Hit } from './rule.ts';
import { specRule } from './rule.ts';

const AT = { path: ['services', 'radosgw'], on: 'key' } as const;

export default specRule({
  id: 'spec.radosgw',
  severity: 'critical',
  impact: 'The gateway cannot serve objects.',
  source: 'https://docs.ceph.com/en/reef/radosgw/keystone/',
  reads: ['hosts', 'services', 'preset'],
  check: ({ cluster }) => {
    if (!('radosgw' in cluster.services)) return [];
    return [
      ...('ceph' in cluster.services ? [] : [WITHOUT_CEPH]),
      ...(cluster.existingCeph === undefined ? [] : [EXTERNAL_CEPH]),
      ...('keystone' in cluster.services ? [] : [WITHOUT_KEYSTONE]),
      ...(hasSwift(cluster) ? [BESIDE_SWIFT] : []),
    ];
  },
});

const USE_SWIFT = 'use Swift on disks of its own: swift: { devices: [...] }';

const WITHOUT_CEPH: Hit = {
  ...AT,
  message: 'The RADOS Gateway keeps objects in Ceph, and the cluster has none.',
  remediation: `Add ceph: { devices: [...] }, or ${USE_SWIFT}.`,
};

const EXTERNAL_CEPH: Hit = {
  ...AT,
  message: 'hastack cannot create the pools and the user of a RADOS Gateway in an external Ceph.',
  remediation: `Remove radosgw. Run the gateway with the tools of that Ceph, or ${USE_SWIFT}.`,
};

const WITHOUT_KEYSTONE: Hit = {
  ...AT,
  message: 'The RADOS Gateway needs Keystone, which the spec leaves out.',
  remediation: 'Remove keystone: false.',
};

const BESIDE_SWIFT: Hit = {
  ...AT,
  impact: 'The catalog has one object store, and objects do not move from one to the other.',
  message: 'The spec has both Swift and the RADOS Gateway.',
  remediation: 'Keep the one that holds your objects, and remove the other.',
};
