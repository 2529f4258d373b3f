// `system` tells the systems of a Redfish board apart. IPMI knows one host for each address.
import { entriesOf } from '../lookup.ts';
import { specRule } from './rule.ts';

export default specRule({
  id: 'spec.bmc-system',
  severity: 'warning',
  impact: 'The power of another server behind the same BMC may be cut.',
  source: 'IPMI 2.0, 28.3 (Chassis Control)',
  reads: ['hosts'],
  check: ({ spec }) =>
    entriesOf(spec.hosts).flatMap(([host, { bmc }]) =>
      bmc?.kind !== 'ipmi' || bmc.system === undefined
        ? []
        : [
            {
              path: ['hosts', host, 'bmc', 'system'],
              host,
              message: `${host} names a system of its BMC, which IPMI cannot tell apart.`,
              remediation: 'Write kind: redfish, or the address that is this host alone, without system.',
            },
          ],
    ),
});
