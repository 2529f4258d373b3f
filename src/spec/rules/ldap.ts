// Settings of a directory that match the schema and cannot work.
import type { Ldap } from '../../model/ldap.ts';
import { configEntries } from '../config-entries.ts';
import { LDAP_PATH } from '../ldap.ts';
import type { Hit, RuleInput } from './rule.ts';
import { specRule } from './rule.ts';

/** Keystone drops values that are not UTF-8. */
const BINARY = new Set(['objectguid', 'objectsid']);
/** Heat keeps the users of its stacks in one. */
export const OWN_DOMAINS = new Set(['default', 'heat']);
const OWN_OPTIONS = /^domain_(?:specific_drivers_enabled|config_dir|configurations_from_database)$/;
/** Seconds. The health check waits twice for a silent server, and has 25. */
const TIMEOUT = { least: 1, most: 10 };

export default specRule({
  id: 'spec.ldap',
  severity: 'critical',
  impact: 'Users of the directory cannot log in.',
  source: 'https://docs.openstack.org/keystone/2025.1/admin/configuration.html#integrate-identity-with-ldap',
  reads: ['services', 'config'],
  check: (input) => {
    const { ldap } = input.cluster;
    if (ldap === undefined) return [];
    const hits = [...domain(ldap), ...servers(ldap), ...timeout(ldap), ...trees(ldap), ...members(ldap)];
    return [...hits.map((hit) => ({ ...hit, path: [...LDAP_PATH, ...hit.path] })), ...overrides(input)];
  },
});

function domain({ domain: name }: Ldap): readonly Hit[] {
  if (!OWN_DOMAINS.has(name.toLowerCase())) return [];
  return [
    {
      path: ['domain'],
      message: `The domain ${name} holds the cloud's own accounts.`,
      impact: 'The services could no longer log in.',
      remediation: 'Give the directory a domain of its own, such as campus.',
    },
  ];
}

function servers({ servers: urls }: Ldap): readonly Hit[] {
  if (new Set(urls).size > 1) return [];
  return [
    {
      path: ['servers'],
      severity: 'warning',
      message: 'The directory has only one server.',
      impact: 'While it is down, its users cannot log in.',
      remediation: 'Add a replica, unless this name is a load balancer.',
    },
  ];
}

function timeout({ timeout: seconds }: Ldap): readonly Hit[] {
  if (seconds >= TIMEOUT.least && seconds <= TIMEOUT.most) return [];
  return [
    {
      path: ['timeout'],
      message: `A timeout of ${seconds} s is too ${seconds < TIMEOUT.least ? 'short for a busy server' : 'long for a failover'}.`,
      remediation: `Write ${TIMEOUT.least}s to ${TIMEOUT.most}s.`,
    },
  ];
}

function trees(ldap: Ldap): readonly Hit[] {
  return (['users', 'groups'] as const).flatMap((tree) => [
    ...(['id', 'name'] as const)
      .filter((key) => BINARY.has(ldap[tree][key].toLowerCase()))
      .map((key) => ({
        path: [tree, key],
        message: `${ldap[tree][key]} is binary, and Keystone reads only text.`,
        remediation: 'Use sAMAccountName, or another unique text attribute.',
      })),
    ...(isOneFilter(ldap[tree].filter ?? '')
      ? []
      : [
          {
            path: [tree, 'filter'],
            message: 'The parentheses of this filter do not enclose one expression.',
            remediation: String.raw`Combine conditions as (&(a=1)(b=2)). In a value, write \28 and \29 for parentheses.`,
          },
        ]),
  ]);
}

function isOneFilter(filter: string): boolean {
  const brackets = filter.match(/[()]/g) ?? [];
  let depth = 0;
  return brackets.every((bracket, index) => {
    depth += bracket === '(' ? 1 : -1;
    return index === brackets.length - 1 ? depth === 0 : depth > 0;
  });
}

function members({ users, groups }: Ldap): readonly Hit[] {
  if (!groups.membersAreIds || users.id.toLowerCase() === 'uid') return [];
  return [
    {
      path: ['users', 'id'],
      message: `Groups list their members by uid, but Keystone would look for their ${users.id}.`,
      impact: 'Users get none of the roles of their groups.',
      remediation: 'Write id: uid.',
    },
  ];
}

function overrides({ spec }: RuleInput): readonly Hit[] {
  return configEntries(spec)
    .filter(({ file }) => /(?:^|\/)keystone\.conf$/.test(file))
    .filter(({ section, option }) => section === 'ldap' || (section === 'identity' && OWN_OPTIONS.test(option)))
    .map(({ section, option, paths }) => ({
      path: paths.option,
      on: 'key',
      message: `[${section}] ${option} ${section === 'ldap' ? 'does not apply to' : 'would disconnect'} the directory's domain.`,
      impact: 'The directory does not work as the spec says.',
      remediation: `Remove it. The directory is configured under ${LDAP_PATH.join('.')}.`,
    }));
}
