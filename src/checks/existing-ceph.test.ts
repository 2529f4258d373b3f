// What check --hosts says of an existing Ceph, by what the hosts saw of it.
import { expect, it } from 'vitest';
import { cloudCluster } from '../../test/support/sample-cluster.ts';
import type { CephReach } from './check.ts';
import check from './existing-ceph.ts';

const POOLS = { volumes: 'fast', vms: 'vms', images: 'images', backups: 'backups' };

function said(seen: Readonly<Record<string, CephReach>>): readonly string[] {
  const users = { glance: 'glance', cinder: 'cinder', nova: 'cinder' };
  const access = { fsid: 'a', conf: {}, users };
  const cluster = cloudCluster({ existingCeph: { config: 'ceph.conf', keyrings: {}, pools: POOLS, access } });
  const existingCeph = new Map(Object.entries(seen));
  const none = { facts: new Map(), unreachable: new Map(), needs: new Map(), bmcs: new Map() };
  return check
    .check({ cluster, ...none, existingCeph })
    .map((outcome) =>
      'missing' in outcome ? `undecided: ${outcome.missing}` : `${outcome.message} → ${outcome.remediation}`,
    );
}

const opens = { user: 'cinder', state: 'opens' } as const;

it('says nothing when one host could ask and all is open', () => {
  expect(said({ ctl1: { monitors: 3, silent: [], answers: [opens] }, cmp1: { monitors: 3, silent: [] } })).toEqual([]);
});

it.each<readonly [string, CephReach, readonly unknown[]]>([
  [
    'a wrong key',
    { monitors: 3, silent: [], answers: [{ user: 'glance', state: 'refused' }] },
    [
      expect.stringMatching(
        /refuses the key of client\.glance \(tried from ctl1 and cmp1\)\. → .*ceph auth get client\.glance/,
      ),
    ],
  ],
  [
    'a pool that is not there',
    { monitors: 3, silent: [], answers: [opens, { user: 'cinder', state: 'missing', pool: 'fast' }] },
    [expect.stringMatching(/no pool fast, .* → .*osd pool create fast .*pools: \{ volumes: NAME \}/)],
  ],
  [
    'a pool of others, with the rights of all who come as this user',
    { monitors: 3, silent: [], answers: [opens, { user: 'cinder', state: 'closed', pool: 'vms' }] },
    [
      expect.stringMatching(
        /may not use the pool vms .*ceph auth caps client\.cinder .*osd 'profile rbd pool=fast, profile rbd pool=images, profile rbd pool=vms'/,
      ),
    ],
  ],
  [
    'one silent monitor',
    { monitors: 3, silent: ['10.9.0.1'], answers: [opens] },
    [expect.stringMatching(/^10\.9\.0\.1 of .* does not answer ctl1 and cmp1/)],
  ],
  [
    'no monitor',
    { monitors: 1, silent: ['10.9.0.1'] },
    [expect.stringMatching(/^No monitor of the existing Ceph answers ctl1 and cmp1/)],
  ],
  ['nothing to ask with', { monitors: 1, silent: [] }, [expect.stringMatching(/^undecided: python3-rados .*on ctl1;/)]],
])('says once what several hosts see: %s', (_name, reach, expected) => {
  expect(said({ ctl1: reach, cmp1: reach })).toEqual(expected);
});
