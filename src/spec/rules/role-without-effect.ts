// A role that nothing of the cluster follows: whoever gave it to a host expects something there.
import { listed } from '../../lib/text.ts';
import type { Role } from '../../model/cluster.ts';
import { swiftStorageHosts } from '../../model/swift.ts';
import { ENOUGH, moreMembers } from '../../lib/more-members.ts';
import { own } from '../lookup.ts';
import type { ServiceName } from '../services.ts';
import type { Hit, RuleInput } from './rule.ts';
import { membersOf, specRule } from './rule.ts';

export default specRule({
  id: 'spec.role-without-effect',
  severity: 'warning',
  impact: 'No service is deployed for this role.',
  source: 'the presets: hastack init --preset',
  reads: ['hosts', 'services', 'preset'],
  check: (input) => ROLES.flatMap((role) => judge(input, role)),
});

/** Services that run where the role is. Control, compute and network always bring something. */
const SERVED_BY = {
  storage: 'ceph',
  balancer: 'haproxy',
  database: 'galera',
  messaging: 'rabbitmq',
} as const satisfies Partial<Record<Role, ServiceName>>;
/** What else may bring a host something to do. */
const ALSO: Partial<Record<Role, ServiceName>> = { storage: 'drbd', arbiter: 'qdevice' };
const ROLES = ['storage', 'balancer', 'database', 'messaging', 'arbiter', 'deploy'] as const;

function judge(input: RuleInput, role: (typeof ROLES)[number]): readonly Hit[] {
  const { cluster } = input;
  const idle = cluster.hosts
    .filter(({ name, roles }) => roles.includes(role) && !isNamed(input, name))
    .map(({ name }) => name);
  const service = role === 'arbiter' || role === 'deploy' ? undefined : SERVED_BY[role];
  const members = service === undefined ? undefined : membersOf(cluster, service);
  const also = ALSO[role];
  const busy = [
    ...(members ?? []),
    ...((also && membersOf(cluster, also)) ?? []),
    ...(role === 'storage' ? swiftStorageHosts(cluster) : []),
  ];
  const without = idle.filter((name) => !busy.includes(name));
  const [first] = without;
  if (first === undefined) return [];
  const message = `The role ${role} of ${listed(without)} has no effect: `;
  return [{ path: ['hosts', first, 'roles'], ...reason(input, { role, service, members }), host: first }].map(
    ({ why, ...hit }) => ({ ...hit, message: `${message}${why}.` }),
  );
}

/** A service that names the host by itself brings it something to do. */
function isNamed({ spec }: RuleInput, host: string): boolean {
  return Object.values(spec.services ?? {}).some((options) => {
    const lists = typeof options === 'object' ? [own(options, 'hosts'), own(options, 'monitors')] : [];
    return lists.some((list) => Array.isArray(list) && list.includes(host));
  });
}

interface Idle {
  readonly role: (typeof ROLES)[number];
  readonly service: ServiceName | undefined;
  readonly members: readonly string[] | undefined;
}

function reason(
  { cluster }: RuleInput,
  { role, service, members }: Idle,
): Pick<Hit, 'remediation' | 'severity'> & { readonly why: string } {
  if (role === 'deploy') {
    return { severity: 'info', why: 'hastack runs where you start it', remediation: 'Take the role away.' };
  }
  if (service === undefined) {
    if ((membersOf(cluster, 'pacemaker')?.length ?? 1) % 2 === 0 && !('qdevice' in cluster.services)) {
      return { why: 'the spec names no quorum device', remediation: 'Write services: { qdevice: true }.' };
    }
    const voters = membersOf(cluster, 'galera') ?? [];
    return {
      why: 'nothing asks a host without data for its vote',
      remediation:
        voters.length < ENOUGH
          ? `Let it hold data: ${moreMembers(cluster, { ids: ['galera', 'rabbitmq'], members: voters })}.`
          : `${voters.length} members need no arbiter: take the host out of the spec, or give it another role.`,
    };
  }
  if (service === 'ceph' && cluster.existingCeph !== undefined) {
    return { why: 'data is kept in an existing Ceph', remediation: 'Take the role away.' };
  }
  if (members !== undefined) {
    return {
      why: `services: { ${service}: { hosts: [...] } } names other hosts`,
      remediation: `Add them to that list, or take the role away.`,
    };
  }
  if (service === 'ceph') {
    return {
      why: 'the spec names no Ceph',
      remediation: 'Name it with the disks it may take: services: { ceph: { devices: [...] }, etcd: true }.',
    };
  }
  return { why: `the spec leaves out ${service}`, remediation: `Remove ${service}: false, or take the role away.` };
}
