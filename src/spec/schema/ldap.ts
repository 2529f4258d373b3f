// `services.keystone.ldap`: the directory behind one read-only Keystone domain.
import { z } from 'zod';
import { LDAP_KINDS } from '../../model/ldap.ts';
import * as value from './values.ts';

function dn(example: string) {
  return z
    .string()
    .regex(/^[A-Za-z][\w-]*=\P{Cc}*[^\s\p{Cc}]$/u)
    .meta({ title: 'a distinguished name, in quotes', examples: [`"${example},dc=example,dc=org"`] });
}

function attribute(example: string) {
  return z
    .string()
    .regex(/^[A-Za-z][A-Za-z0-9-]{0,63}$/)
    .meta({ title: 'a name from the LDAP schema', examples: [example] });
}

function filter(example: string) {
  return z
    .string()
    .regex(/^\(\P{Cc}+\)$/u)
    .meta({ title: 'an LDAP filter in parentheses', examples: [`"${example}"`] });
}

const server = z
  .string()
  .regex(/^ldaps?:\/\/(?:[A-Za-z0-9.-]+|\[[0-9A-Fa-f:]+\])(?::\d{1,5})?$/)
  .meta({ title: 'an ldaps:// or ldap:// URL without a path', examples: ['ldaps://ldap1.example.org'] });

const bind = z
  .strictObject({
    dn: dn('cn=keystone').describe('Account with which Keystone searches. It needs read access only.'),
    password: value.path
      .describe('File with its password.')
      .meta({ title: 'the path of a file, relative to this one', examples: ['ldap.password'] }),
  })
  .meta({ title: 'the bind account', examples: ['{ dn: "cn=keystone,dc=example,dc=org", password: ldap.password }'] });

const users = z
  .strictObject({
    base: dn('ou=people').describe('Subtree with the users.'),
    filter: filter('(employeeType=student)').optional().describe('Only users that match may log in.'),
    objectClass: attribute('posixAccount').optional().describe('inetOrgPerson unless given; user in Active Directory.'),
    name: attribute('mail').optional().describe('Attribute with the login name. uid unless given; sAMAccountName in Active Directory.'),
    id: attribute('entryUUID').optional().describe('Attribute that identifies a user permanently. uid unless given; sAMAccountName in Active Directory. Cannot change while users have roles.'),
  })
  .meta({ title: 'where the users are', examples: ['{ base: "ou=people,dc=example,dc=org" }'] }); // prettier-ignore

const groups = z
  .strictObject({
    base: dn('ou=groups').describe('Subtree with the groups.'),
    filter: filter('(cn=cloud-*)').optional().describe('Only groups that match are visible.'),
    objectClass: attribute('posixGroup').optional().describe('groupOfNames unless given; group in Active Directory.'),
    name: attribute('cn').optional().describe('Attribute with the name. cn unless given; sAMAccountName in Active Directory.'),
    id: attribute('entryUUID').optional().describe('Attribute that identifies a group permanently. cn unless given; sAMAccountName in Active Directory. Cannot change while groups have roles.'),
    member: attribute('uniqueMember').optional().describe('Attribute with the members. member unless given; memberUid for posixGroup, uniqueMember for groupOfUniqueNames.'),
  })
  .meta({ title: 'where the groups are', examples: ['{ base: "ou=groups,dc=example,dc=org" }'] }); // prettier-ignore

export const ldap = z
  .strictObject({
    domain: z
      .string()
      .regex(/^[A-Za-z0-9][\w.-]{0,63}$/)
      .describe('Keystone domain of the directory, which users choose when they log in.')
      .meta({ title: 'a name of letters, digits, dots and hyphens', examples: ['campus'] }),
    kind: z.enum(LDAP_KINDS).optional().describe('Selects the default attributes. openldap unless given.'),
    servers: z
      .array(server)
      .min(1)
      .max(4)
      .describe('Replicas, in order of preference. ldap:// uses StartTLS; nothing is sent without TLS.')
      .meta({ title: 'a list of one to four URLs', examples: ['[ldaps://ldap1.example.org, ldaps://ldap2.example.org]'] }),
    ca: value.path.optional().describe("PEM file with the CA of the servers' certificates; Debian's public CAs unless given.").meta({ title: 'a path, relative to this file', examples: ['campus-ca.pem'] }),
    bind,
    timeout: value.duration.optional().describe('How long to wait for a server before the next is tried, 1s to 10s. 3s unless given.'),
    users,
    groups,
  })
  .describe('LDAP or Active Directory as a read-only domain.')
  .meta({
    title: 'a directory',
    examples: ['{ domain: campus, servers: [ldaps://ldap1.example.org], bind: { dn: "cn=keystone,dc=example,dc=org", password: ldap.password }, users: { base: "ou=people,dc=example,dc=org" }, groups: { base: "ou=groups,dc=example,dc=org" } }'],
  }); // prettier-ignore

export type LdapSpec = z.output<typeof ldap>;
