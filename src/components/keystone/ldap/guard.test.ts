// Which changes of the directory are looked into. test/real/ldap.test.ts runs the queries on Keystone's database.
import { expect, it } from 'vitest';
import { SAMPLE_LDAP, clusterWithLdap } from '../../../../test/support/sample-ldap.ts';
import type { PlannedCluster } from '../../../engine/plan.ts';
import { managedHeader } from '../../../formats/managed-header.ts';
import { guardRefusals } from '../../../operations/apply/guards/components.ts';
import type { Session } from '../../../remote/transport.ts';
import { domainConfigDir } from './layout.ts';

const DEPLOYED = `${managedHeader('#')}domain_config_dir = ${domainConfigDir(clusterWithLdap().ldap ?? expect.unreachable())}\n`;

async function reasons(content: string, ldap: object | null, count?: number): Promise<readonly string[]> {
  const session = {
    run: async () => ({ code: count === undefined ? 1 : 0, stdout: `${count}\n` }),
  } as unknown as Session;
  const file = { known: true, state: { type: 'file', content } };
  const resources = new Map([['ctl1', new Map([['file:/etc/keystone/keystone.conf', file]])]]);
  const input = {
    cluster: clusterWithLdap(ldap),
    deployed: [],
    sessions: new Map([['ctl1', session]]),
    emit: () => undefined,
  };
  const refusals = await guardRefusals(input, {
    plan: { changes: [] },
    readings: { resources },
  } as unknown as PlannedCluster);
  return refusals.map(({ reason }) => reason);
}

it.each([
  [null, 'removing the directory of campus'],
  [{ users: { ...SAMPLE_LDAP.users, id: 'entryUUID' } }, 'changing ldap.users.id from uid to entryuuid'],
  [
    { kind: 'active-directory', users: { ...SAMPLE_LDAP.users, id: 'uid' } },
    'changing ldap.groups.id from cn to samaccountname',
  ],
])('refuses %j unless the database says that there are no assignments', async (ldap, change) => {
  expect(await reasons(DEPLOYED, ldap, 2)).toEqual([`${change} would orphan 2 role assignments`]);
  expect(await reasons(DEPLOYED, ldap)).toEqual([expect.stringContaining('cannot be checked')]);
  expect(await reasons(DEPLOYED, ldap, 0)).toEqual([]);
});

it.each([
  ['other servers and another case', DEPLOYED, { servers: ['ldaps://c'], users: { ...SAMPLE_LDAP.users, id: 'UID' } }],
  ['a first deployment', "# Debian's file\n", {}],
  ['a cloud without a directory', managedHeader('#'), null],
])('asks nothing for %s', async (_case, content, ldap) => {
  expect(await reasons(content, ldap)).toEqual([]);
});
