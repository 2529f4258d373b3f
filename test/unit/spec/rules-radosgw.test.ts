// The rule about the RADOS Gateway: a spec that breaks it in each way.
import { describe, it } from 'vitest';
import { expectFound, expectMended } from '../../support/spec-rules.ts';
import type { RuleCase } from '../../support/spec-rules.ts';

const SERVICES = 'services:\n';
const GATEWAY = '  radosgw: true\n';
const CEPH = '  ceph: { devices: [/dev/sdb] }\n';
const SWIFT = '  swift: { devices: [/dev/sdc] }\n';

function broken(why: string, beside: string, says: RegExp, follow: readonly [string, string]): RuleCase {
  const edits = [[SERVICES, SERVICES + GATEWAY + beside]] as const;
  return { rule: 'radosgw', why, edits, line: 'radosgw:', says, follow: [follow] };
}

const CASES: readonly RuleCase[] = [
  broken('no Ceph', '', /the cluster has none/, [GATEWAY, SWIFT]),
  broken('an external Ceph', '  ceph: { existing: { config: ceph.conf } }\n', /external Ceph/, [GATEWAY, '']),
  broken('Swift too', CEPH + SWIFT, /both Swift and/, [SWIFT, '']),
];

describe.each(CASES)('$why', (test) => {
  it('is found', () => expectFound(test));
  it('goes when the remedy is followed', () => expectMended(test));
});
