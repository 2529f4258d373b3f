// Keystone's default identity driver holds the accounts that hastack creates, and the LDAP driver is read-only.
// With per-domain drivers the Default domain may have been kept in SQL by hand, so that is only a warning.
import { configEntries } from '../config-entries.ts';
import { specRule } from './rule.ts';

export default specRule({
  id: 'spec.identity-driver',
  severity: 'critical',
  impact: 'The administrator and the services can no longer log in.',
  source: 'Keystone option [identity] driver',
  reads: ['config'],
  check: ({ spec }) => {
    const identity = configEntries(spec).filter(
      ({ file, section, twinsOnly }) => /(?:^|\/)keystone\.conf$/.test(file) && section === 'identity' && !twinsOnly,
    );
    const perDomain = identity.some(
      ({ option, value }) => option === 'domain_specific_drivers_enabled' && /^(?:true|yes|on|1)$/i.test(String(value)),
    );
    return identity
      .filter(({ option, value }) => option === 'driver' && value === 'ldap')
      .map(({ paths }) => ({
        path: paths.option,
        severity: perDomain ? 'warning' : 'critical',
        message: 'Keystone would look for admin and the service accounts in LDAP, but they are in SQL.',
        remediation: 'Remove driver: ldap. Give the directory its own domain with services.keystone.ldap.',
      }));
  },
});
