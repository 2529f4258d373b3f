// Instances that run twice, and guests or volumes that differ from their records. No other fault explains them. Pure.
import { DUPLICATE_CHECK } from '../../components/shared/duplicate-guests.ts';
import { GUEST_RECORDS, VOLUME_RECORDS } from '../../components/shared/record-checks.ts';
import { grouped } from '../../lib/grouped.ts';
import { listed } from '../../lib/text.ts';
import type { LiveCheck, LiveState, Symptom } from './problem.ts';

export function duplicateSymptoms({ checks, commands }: LiveState): readonly Symptom[] {
  const failed = checks.filter(({ name, ok }) => name === DUPLICATE_CHECK.name && !ok);
  return byDetail(failed).map(({ detail, hosts }) => ({
    rule: 'live.instance-twice',
    severity: 'critical',
    headline: detail,
    hosts,
    evidence: [],
    steps: hosts.map((host) => ({ command: commands.ssh(host, 'virsh list --uuid --name'), does: LISTS })),
  }));
}

const LISTS = 'lists the guests of libvirt there; end one of those with virsh destroy, any other with kill';

export function recordSymptoms({ checks, commands }: LiveState): readonly Symptom[] {
  return [VOLUME_RECORDS, GUEST_RECORDS].flatMap(({ name, rule, kind }) =>
    byDetail(checks.filter((check) => check.name === name && check.warning === true)).map(({ detail, hosts }) => ({
      rule,
      severity: 'warning' as const,
      headline: `${listed(hosts)}: ${detail}`,
      hosts,
      evidence: [],
      steps: hosts.map((host) => ({
        command: commands.ssh(host, `systemctl start hastack-compare-${kind}`),
        does: 'compares again, after the fix',
      })),
    })),
  );
}

/** Several hosts report the same instance or volume. */
function byDetail(checks: readonly LiveCheck[]): readonly { detail: string; hosts: readonly string[] }[] {
  return [...grouped(checks, ({ detail }) => detail)].map(([detail, same]) => ({
    detail,
    hosts: same.map(({ host }) => host),
  }));
}
