// The dashboard of users.
import * as value from '../schema/values.ts';
import { service } from './service.ts';
import { WORKERS, mode, workers } from './shared.ts';

export default service({
  title: 'Horizon (dashboard)',
  openstack: { packages: 'openstack-dashboard', directory: 'openstack-dashboard' },
  files: ['local_settings.py', 'horizon-uwsgi.ini'],
  overrideLimit:
    'Dictionaries and sections are not supported here. Write NAME: value, with text, a number, true, false or a list.',
  forInstances: true,
  atVip: true,
  options: { mode, workers, vip: value.reference.optional().describe('VIP the dashboard is served on.') },
  profiles: WORKERS,
});
