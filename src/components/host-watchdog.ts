// Compute hosts that have a watchdog reset themselves when the cluster has lost them (pacemaker/watchdog.ts).
// sbd starts and ends with pacemaker_remote, which pacemaker-remote.ts starts again for it.
import { component } from '../model/component.ts';
import type { HostContext } from '../model/component.ts';
import { watchedHosts } from '../model/remote-hosts.ts';
import type { Resource } from '../model/resource.ts';
import { configFile } from '../resources/config-file.ts';
import { file } from '../resources/file.ts';
import { unit } from '../resources/unit.ts';
import { watchdogDriver } from './pacemaker/watchdog-driver.ts';
import { SBD_DEFAULTS, WATCH_PATH, WATCH_SCRIPT, WATCH_SERVICE, WATCH_UNIT } from './pacemaker/watchdog.ts';

export default component({
  id: 'host-watchdog',
  title: 'Watchdogs of compute hosts',
  service: 'instance-ha',
  roles: [],
  placedOn: (cluster) => watchedHosts(cluster).map(({ name }) => name),
  after: ['firewall'],
  when: (cluster) => watchedHosts(cluster).length > 0,
  startedBy: 'host',
  ownKernel: true,
  packages: ['sbd', 'pacemaker-cli-utils'],
  steps: [{ on: 'each', resources }],
  health: () => [
    {
      name: 'this host resets itself when the cluster has lost it',
      script: `systemctl --quiet is-active sbd_remote || { echo 'sbd does not run'; exit 1; }
said=$(systemctl show --value --property StatusText ${WATCH_UNIT}); echo "\${said:-${WATCH_UNIT} does not run}"; [ "$said" = armed ]`,
    },
  ],
  failure: () => [],
});

function resources(ctx: HostContext): readonly Resource[] {
  const notifies = [`unit:${WATCH_UNIT}`];
  return [
    ...watchdogDriver(),
    file({ path: '/etc/default/sbd', content: SBD_DEFAULTS }),
    file({ path: WATCH_PATH, content: WATCH_SCRIPT, mode: '0755', notifies }),
    configFile(ctx, {
      path: `/etc/systemd/system/${WATCH_UNIT}.service`,
      format: 'systemd',
      tree: WATCH_SERVICE,
      notifies,
    }),
    unit(WATCH_UNIT),
  ];
}
