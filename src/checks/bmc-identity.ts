// Each BMC belongs to the host that the spec assigns it to. Fence agents never check whose power they switch.
import { identityFix } from '../model/bmc-identity.ts';
import { hostCheck } from './check.ts';
import type { Outcome } from './check.ts';

export default hostCheck({
  id: 'host.bmc-identity',
  severity: 'critical',
  impact: 'Fencing would power off the wrong server, and instances could run twice.',
  source: 'https://www.dmtf.org/standards/smbios (DSP0134, System UUID)',
  check: ({ bmcIdentities }) =>
    [...(bmcIdentities ?? [])].flatMap(([host, verdict]): readonly Outcome[] => {
      if (verdict.result === 'match') return [];
      if (verdict.result === 'unknown') return [{ missing: `the identity of the BMC of ${host}: ${verdict.reason}` }];
      const message = `The BMC of ${host} belongs to another server: ${verdict.reason}.`;
      return [{ path: ['hosts', host, 'bmc'], host, message, remediation: identityFix(host) }];
    }),
});
