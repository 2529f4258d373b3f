// Only releases of model/release.ts, a preview only on request, and an archive only where the release has one.
import { listed } from '../../lib/text.ts';
import { DEFAULT_RELEASE, RELEASES } from '../../model/release.ts';
import { own } from '../lookup.ts';
import { OPENSTACK_SERVICES } from '../services.ts';
import type { Hit, RuleInput } from './rule.ts';
import { membersOf, specRule } from './rule.ts';

export default specRule({
  id: 'spec.unknown-release',
  severity: 'critical',
  impact: 'There are no packages to install.',
  source: 'Debian 13 (trixie) archive',
  reads: ['release', 'preview', 'apt', 'hosts', 'services'],
  check: (input) => {
    const { spec, cluster } = input;
    const release = own(RELEASES, cluster.release);
    if (release === undefined) {
      const message = `The release ${spec.release ?? ''} is not one that hastack deploys.`;
      const remediation = `Write ${DEFAULT_RELEASE} (OpenStack 2025.1, the release of Debian 13).`;
      return [{ path: ['release'], message, remediation }];
    }
    const preview = {
      path: ['release'],
      impact: 'It has not been tested with the packages that users get.',
      message: `The release ${cluster.release} (OpenStack ${release.version}) is a preview.`,
      remediation: `Read docs/guide/upgrade-openstack.md. Then add preview: true, or write ${DEFAULT_RELEASE}.`,
    };
    return [...(release.preview === true && spec.preview !== true ? [preview] : []), ...exceptions(input)];
  },
});

/** One service cannot stay on two releases: it has one schema. */
function exceptions({ cluster }: RuleInput): readonly Hit[] {
  const except = cluster.apt.openstack?.except ?? [];
  return except.flatMap((host, index): readonly Hit[] => {
    const path = ['apt', 'openstack', 'except', index];
    const roles = cluster.hosts.find(({ name }) => name === host)?.roles;
    if (roles === undefined)
      return [{ path, message: `There is no host ${host}.`, remediation: 'Name a host of the spec.' }];
    const shared = OPENSTACK_SERVICES.map(({ name }) => name).filter((name) => {
      const members = membersOf(cluster, name) ?? [];
      const hasPart = members.includes(host) || (roles.includes('compute') && ['nova', 'neutron'].includes(name));
      return hasPart && members.some((each) => !except.includes(each));
    });
    if (shared.length === 0) return [];
    const message = `${host} would keep Debian's packages, but shares ${listed(shared)} with hosts that do not.`;
    return [
      {
        path,
        impact: 'Its services would not work with the new schemas.',
        message,
        remediation: 'Remove it from this list.',
      },
    ];
  });
}
