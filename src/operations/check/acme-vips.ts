// ACME on a VIP that the services use among themselves: they trust only the internal CA, and would all fail.
import { COMPONENTS } from '../../components/registry.gen.ts';
import { acmeVips } from '../../model/acme.ts';
import type { Cluster } from '../../model/cluster.ts';
import type { Position } from '../../model/error.ts';
import type { Finding } from '../../model/finding.ts';
import { contributionsOf, vipOf } from '../../run/context.ts';
import { clusterComponents } from '../../run/desired.ts';

export function acmeVipFindings(
  cluster: Cluster,
  positionOf: (path: readonly string[]) => Position,
): readonly Finding[] {
  return acmeVips(cluster).flatMap(({ name }) => {
    const deployed = clusterComponents(cluster, COMPONENTS);
    const used = contributionsOf('endpoint', cluster, deployed).find(
      ({ component, vips, tls }) =>
        tls && vips.includes('internal') && vipOf({ cluster, deployed }, component, 'internal') === name,
    );
    if (used === undefined) return [];
    return [
      {
        rule: 'spec.acme',
        severity: 'critical',
        impact: 'The services would refuse the certificate.',
        message: `The services reach ${used.name} at the VIP ${name}, and trust only the internal CA there.`,
        at: positionOf(['tls', 'acme', 'vips']),
        remediation: `Remove ${name} from tls.acme.vips.`,
        source: 'docs/guide/certificates-and-keys.md',
      },
    ];
  });
}
