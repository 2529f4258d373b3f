// The guard in a real shell, with a function in place of the database's client.
import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import type { ClusterContext } from '../../model/component.ts';
import type { DelegatedDesired } from '../../resources/delegated.ts';
import { noOtherObjectStore } from './other-object-store.ts';

const PATH = ':8080/swift/v1/AUTH_%(tenant_id)s';
const ctx = {
  cluster: { services: { ceph: { hosts: ['a'] }, radosgw: { hosts: ['a'] } } },
  options: () => ({}),
  endpointUrl: (_type: string, vip: string) => `https://${vip}${PATH}`,
} as unknown as ClusterContext;
const guard = noOtherObjectStore(ctx)[0]?.desired as DelegatedDesired;

function run(script: string, mariadb: string) {
  const { status, stdout } = spawnSync('sh', ['-c', `mariadb() { ${mariadb}; }\n${script}`], { encoding: 'utf8' });
  return { status, stdout };
}

it.each([
  ['no store', '', false],
  ['its own, before its user exists', `RegionOne\thttps://public${PATH}\t0`, false],
  ['its own at an earlier address', `RegionOne\thttps://old${PATH}\t1`, false],
  ['a store of another region', 'Far\thttps://far/v1\t0', false],
  ["the operator's gateway", `RegionOne\thttps://theirs${PATH}\t0`, true],
  ['Swift at the same address', 'RegionOne\thttps://public:8080/v1/AUTH_%(tenant_id)s\t1', true],
])('a catalogue with %s', (_what, rows, refused) => {
  const mariadb = `printf '%s\\n' '${rows}'`;
  expect(run(guard.plan, mariadb)).toEqual({ status: 0, stdout: refused ? expect.stringMatching(/^refuse /) : '' });
  expect(run(guard.apply, mariadb).status).toBe(refused ? 1 : 0);
});

it('does not pass while the database is unreadable', () => {
  expect([run(guard.plan, 'return 1').status, run(guard.apply, 'return 1').status]).toEqual([1, 1]);
});
