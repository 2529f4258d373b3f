// SSH that is limited to operators needs at least one of them.
import { specRule } from './rule.ts';

export default specRule({
  id: 'spec.ssh-without-operators',
  severity: 'critical',
  impact: 'The firewall would lock you out, so apply would roll it back and stop.',
  source: 'the spec itself',
  reads: ['ssh', 'operators', 'firewall'],
  check: ({ cluster: { ssh, operators, firewall } }) =>
    ssh.from === 'operators' && firewall === 'managed' && operators.length === 0
      ? [
          {
            path: ['ssh', 'from'],
            message: 'SSH is limited to operators, but the spec lists none.',
            remediation: 'Add the address that the hosts see you or your jump host at: operators: [10.10.1.250].',
          },
        ]
      : [],
});
