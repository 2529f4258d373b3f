// Central logs that would not outlive a host, not fit their limit, or be open to anybody.
import { leastLogDiskMiB, logDiskMiB, logReceivers } from '../../model/central-logs.ts';
import type { Hit, RuleInput } from './rule.ts';
import { specRule } from './rule.ts';

const PATH = ['services', 'logs'];

export default specRule({
  id: 'spec.central-logs',
  severity: 'warning',
  impact: 'The logs that explain a failure may be missing.',
  source: 'journal-remote.conf(5)',
  reads: ['services', 'preset', 'hosts', 'firewall'],
  check: (input) => ('logs' in input.cluster.services ? [...receivers(input), ...disk(input), ...access(input)] : []),
});

function receivers({ cluster }: RuleInput): readonly Hit[] {
  const [only, ...others] = logReceivers(cluster);
  if (only === undefined || others.length > 0) return [];
  const second = cluster.hosts.find(({ name }) => name !== only)?.name;
  return [
    {
      path: PATH,
      on: 'key',
      message: `${only} is the only log receiver: no other host has a copy of its logs.`,
      remediation:
        second === undefined
          ? 'Add a second host and make it a receiver.'
          : `Name two receivers: logs: { hosts: [${only}, ${second}] }.`,
    },
  ];
}

function disk({ cluster }: RuleInput): readonly Hit[] {
  const least = leastLogDiskMiB(cluster);
  if (logDiskMiB(cluster) >= least) return [];
  return [
    {
      path: [...PATH, 'disk'],
      severity: 'critical',
      impact: 'The receivers could not keep to the limit.',
      message: `${logDiskMiB(cluster)}M is too little for the journal files of ${cluster.hosts.length} hosts.`,
      remediation: `Write disk: ${least}M or more.`,
    },
  ];
}

function access({ cluster }: RuleInput): readonly Hit[] {
  if (cluster.firewall === 'managed') return [];
  return [
    {
      path: PATH,
      on: 'key',
      impact: 'Whoever reaches a receiver can add false entries, and displace the real ones.',
      message: "Log receivers accept any sender: Debian's systemd-journal-remote cannot check client certificates.",
      remediation: "Write firewall: managed, or allow only the cluster's hosts on TCP port 19532 in your own firewall.",
    },
  ];
}
