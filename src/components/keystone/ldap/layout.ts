// Where the directory's files are on a Keystone host. The name of `domain_config_dir` holds everything that the IDs of
// users and groups are derived from, so a host's keystone.conf tells with which values role assignments were made.
import type { Ldap } from '../../../model/ldap.ts';

export const LDAP_ROOT = '/etc/keystone/hastack-ldap';
export const LDAP_SETTINGS = `${LDAP_ROOT}/settings.json`;

/** Attribute names are in lower case: LDAP ignores their case. */
export interface IdSource {
  readonly domain: string;
  readonly userId: string;
  readonly groupId: string;
}

export function idSourceOf({ domain, users, groups }: Ldap): IdSource {
  return { domain, userId: users.id.toLowerCase(), groupId: groups.id.toLowerCase() };
}

export function domainConfigDir(ldap: Ldap): string {
  const { domain, userId, groupId } = idSourceOf(ldap);
  return `${LDAP_ROOT}/${domain}+${userId}+${groupId}`;
}

/** Undefined: this keystone.conf has no directory. */
export function idSourceIn(keystoneConf: string): IdSource | undefined {
  const line = new RegExp(String.raw`^domain_config_dir = ${LDAP_ROOT}/([\w.-]+)\+([\w-]+)\+([\w-]+)$`, 'm');
  const [, domain, userId = '', groupId = ''] = line.exec(keystoneConf) ?? [];
  return domain === undefined ? undefined : { domain, userId, groupId };
}
