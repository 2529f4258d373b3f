// sbd on compute hosts that have a watchdog: it resets a host that the cluster has lost (pacemaker/watchdog.ts).
// It starts and ends with pacemaker_remote, which pacemaker-remote.ts starts again for it.
import { component } from '../model/component.ts';
import { file } from '../resources/file.ts';
import { SBD_DEFAULTS, watchedHosts } from './pacemaker/watchdog.ts';

export default component({
  id: 'host-watchdog',
  title: 'Watchdogs of compute hosts',
  service: 'instance-ha',
  roles: [],
  placedOn: (cluster) => watchedHosts(cluster).map(({ name }) => name),
  after: ['firewall'],
  when: (cluster) => 'instance-ha' in cluster.services && watchedHosts(cluster).length > 0,
  startedBy: 'host',
  ownKernel: true,
  packages: ['sbd', 'pacemaker-cli-utils'],
  steps: [{ on: 'each', resources: () => [file({ path: '/etc/default/sbd', content: SBD_DEFAULTS })] }],
  health: () => [
    {
      name: 'this host resets itself when the cluster has lost it',
      script: `systemctl is-active sbd_remote`,
    },
  ],
  failure: () => [],
});
