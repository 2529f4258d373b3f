// A Ceph that was there before: the files that let its clients in, and options that only a deployed one has.
import { plural } from '../../lib/text.ts';
import { readExistingCeph } from '../existing-ceph.ts';
import { own } from '../lookup.ts';
import type { Hit, RuleInput } from './rule.ts';
import { specRule } from './rule.ts';

const PATH = ['services', 'ceph', 'existing'];
const OF_DEPLOYED = ['devices', 'monitors', 'fileSize', 'metrics', 'hosts'];

export default specRule({
  id: 'spec.existing-ceph',
  severity: 'critical',
  impact: 'Ceph rejects the services, so images, volumes and instance disks are unavailable.',
  source: 'https://docs.ceph.com/en/reef/rbd/rbd-openstack/',
  reads: ['services', 'hosts', 'preset', 'lab'],
  check: (input) =>
    input.cluster.existingCeph === undefined ? notInLab(input) : [...withoutEffect(input), ...inFiles(input)],
});

function notInLab({ spec }: RuleInput): readonly Hit[] {
  if (spec.lab?.existingCeph !== true) return [];
  return [
    {
      path: ['lab', 'existingCeph'],
      on: 'key',
      severity: 'warning',
      impact: 'The option has no effect.',
      message: 'The spec names no existing Ceph for the twins to use.',
      remediation: 'Remove the line, or write services: { ceph: { existing: { config: ceph/ceph.conf } } }.',
    },
  ];
}

function withoutEffect({ spec }: RuleInput): readonly Hit[] {
  const asked = own(spec.services, 'ceph');
  const idle = OF_DEPLOYED.filter((option) => typeof asked === 'object' && own(asked, option) !== undefined);
  if (idle.length === 0) return [];
  return [
    {
      path: ['services', 'ceph', idle[0] ?? ''],
      on: 'key',
      severity: 'warning',
      impact: 'Somebody may expect a Ceph on these hosts.',
      message: `${plural(idle.length, 'option')} without effect beside an existing Ceph: ${idle.join(', ')}.`,
      remediation: 'Leave them out; or leave `existing` out, and Ceph is deployed.',
    },
  ];
}

function inFiles({ spec, cluster, files }: RuleInput): readonly Hit[] {
  const { existingCeph } = cluster;
  if (existingCeph === undefined || files === undefined) return [];
  const { faults } = readExistingCeph(cluster, existingCeph, (path) => files.get(path));
  const asked = own(spec.services, 'ceph');
  const written = typeof asked === 'object' ? (asked['existing'] as { readonly keyrings?: object }).keyrings : {};
  return faults.map(({ about, severity, message, remediation }) => ({
    path: about === 'config' ? [...PATH, about] : [...PATH, ...(about in (written ?? {}) ? ['keyrings', about] : [])],
    on: about === 'config' || about in (written ?? {}) ? 'value' : 'key',
    severity,
    ...(severity === 'critical' ? {} : { impact: 'The service has too many or too few Ceph capabilities.' }),
    message,
    remediation,
  }));
}
