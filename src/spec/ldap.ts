// `services.keystone.ldap` of a spec, with the defaults of its kind of directory filled in. Pure.
import type { Ldap } from '../model/ldap.ts';
import { given, withoutUndefined } from './lookup.ts';
import type { ClusterSpec } from './schema.ts';
import type { LdapSpec } from './schema/ldap.ts';

export const LDAP_PATH = ['services', 'keystone', 'ldap'] as const;

/** Seconds. A log-in that meets every server silent still ends well within HAProxy's 60. */
const TIMEOUT = 3;

const DEFAULTS = {
  openldap: {
    users: { objectClass: 'inetOrgPerson', id: 'uid', name: 'uid' },
    groups: { objectClass: 'groupOfNames', id: 'cn', name: 'cn' },
  },
  'active-directory': {
    users: { objectClass: 'user', id: 'sAMAccountName', name: 'sAMAccountName' },
    groups: { objectClass: 'group', id: 'sAMAccountName', name: 'sAMAccountName' },
  },
} as const;

const MEMBERS = new Map([
  ['posixgroup', 'memberUid'],
  ['groupofuniquenames', 'uniqueMember'],
]);

/** `beside` turns a path of the spec into one of this machine. */
export function resolveLdap({ services }: ClusterSpec, beside: (path: string) => string): Ldap | undefined {
  const asked =
    typeof services?.keystone === 'object' ? (services.keystone['ldap'] as LdapSpec | undefined) : undefined;
  if (asked === undefined) return undefined;
  const { domain, kind = 'openldap', servers, ca, bind, timeout = TIMEOUT } = asked;
  const users = { ...DEFAULTS[kind].users, ...withoutUndefined(asked.users) };
  const groups = { ...DEFAULTS[kind].groups, ...withoutUndefined(asked.groups) };
  const member = groups.member ?? MEMBERS.get(groups.objectClass.toLowerCase()) ?? 'member';
  return {
    domain,
    kind,
    servers,
    ...given('ca', ca === undefined ? undefined : { file: beside(ca) }),
    bind: { dn: bind.dn, passwordFile: beside(bind.password) },
    timeout,
    // In Active Directory, computers have the class user too.
    users: kind === 'openldap' ? users : { ...users, filter: `(&(!(objectClass=computer))${users.filter ?? ''})` },
    groups: { ...groups, member, membersAreIds: member.toLowerCase() === 'memberuid' },
  };
}
