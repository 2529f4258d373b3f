// Settings of single sign-on that match the schema and cannot work.
import { DESKTOPS } from '../../model/desktop-edge.ts';
import { OIDC_PATH } from '../../model/oidc.ts';
import { OWN_DOMAINS } from './ldap.ts';
import type { Hit } from './rule.ts';
import { specRule } from './rule.ts';

export default specRule({
  id: 'spec.oidc',
  severity: 'critical',
  impact: 'Nobody could log in through the provider.',
  source: 'https://docs.openstack.org/keystone/2025.1/admin/federation/configure_federation.html',
  reads: ['hosts', 'services', 'preset'],
  check: ({ cluster: { oidc, ldap, services } }) => {
    if (oidc === undefined) return [];
    const hits: readonly (Hit | false)[] = [
      OWN_DOMAINS.has(oidc.domain.toLowerCase()) && {
        path: [...OIDC_PATH, 'domain'],
        message: `The domain ${oidc.domain} holds the cloud's own accounts.`,
        impact: 'admin and the services could no longer log in.',
        remediation: 'Give the provider a domain of its own, such as campus.',
      },
      oidc.issuer.includes('/.well-known/') && {
        path: [...OIDC_PATH, 'issuer'],
        message: 'This is the address of the discovery document.',
        remediation: `Write ${oidc.issuer.split('/.well-known/')[0]}.`,
      },
      ldap !== undefined && {
        path: OIDC_PATH,
        on: 'key',
        message: 'A cloud takes its users from LDAP or from OpenID Connect, not from both.',
        impact: 'One person would have two accounts, and a course could not tell whose group it follows.',
        remediation: 'Remove oidc or ldap.',
      },
      !('horizon' in services || DESKTOPS in services) && {
        path: OIDC_PATH,
        on: 'key',
        message: 'Single sign-on needs a login page, and the cluster has neither Horizon nor the desktop portal.',
        remediation: 'Deploy one of them, or remove oidc.',
      },
    ];
    return hits.filter((hit) => hit !== false);
  },
});
