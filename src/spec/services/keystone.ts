// Who may do what, and where everything is.
import { ldap } from '../schema/ldap.ts';
import * as value from '../schema/values.ts';
import { service } from './service.ts';
import { FEW_PROCESSORS, mode } from './shared.ts';
import { oidc } from '../schema/oidc.ts';

/** The account of probes and health checks. */
export const PROBE_USER = 'hastack-probe';

export default service({
  title: 'Keystone (identity)',
  openstack: { packages: 'keystone', directory: 'keystone', localDatabase: true },
  files: ['keystone.conf', 'keystone-uwsgi.ini', 'keystone.service'],
  atVip: true,
  options: {
    mode,
    region: value.reference.optional().describe('Region name in the catalogue.'),
    ldap: ldap.optional(),
    oidc: oidc.optional(),
  },
  profiles: [
    {
      for: 'twin',
      in: ['keystone.conf', 'identity'],
      // The cost of a log-in, as a power of two: with Keystone's 12 it takes a quarter of a second of CPU, which a machine
      // that boots a whole controller beside it does not have.
      set: { password_hash_rounds: 4 },
      why: FEW_PROCESSORS,
    },
    {
      for: 'twin',
      in: ['keystone-uwsgi.ini', 'uwsgi'],
      // Each process makes the whole service itself: with two of them one that is restarted beside drills served after 18 s
      // instead of 5.
      set: { processes: 1, threads: 16 },
      why: FEW_PROCESSORS,
    },
  ],
});
