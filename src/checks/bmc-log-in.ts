// The log-in to every baseboard management controller works, and its user may switch the power: power control and fencing
// depend on both. The right is read, never tried: where a board does not show it, that is said.
import { hostCheck } from './check.ts';
import type { Outcome } from './check.ts';

export default hostCheck({
  id: 'host.bmc-log-in',
  severity: 'critical',
  impact: 'A host that hangs cannot be switched off: nothing may take over its instances and disks.',
  source: 'https://www.dmtf.org/standards/redfish (DSP0266)',
  check: ({ bmcs }) =>
    [...bmcs].flatMap(([host, bmc]): readonly Outcome[] => {
      if (bmc.state === 'untried') return [{ missing: bmc.missing }];
      const path = ['hosts', host, 'bmc'];
      if (bmc.state === 'fails') return [{ path, host, message: `${bmc.message}.`, remediation: bmc.remediation }];
      const { granted, why } = bmc.right ?? { granted: 'yes', why: '' };
      if (granted === 'yes') return [];
      if (granted === 'unproved')
        return [{ missing: `proof that the user of the BMC of ${host} may switch the power: ${why}` }];
      return [
        {
          path,
          host,
          message: `The user of the BMC of ${host} may log in, and not switch the power: ${why}.`,
          remediation: 'Give the user the role of an operator on the BMC, or write another one into bmc.user.',
        },
      ];
    }),
});
