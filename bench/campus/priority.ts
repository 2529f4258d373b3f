// On real controllers the daemons with sub-second timers never wait for a core. Among 34 twins on two cores they do, and then
// VIPs move and HAProxy cuts the database's connections. A higher priority lasts until the daemon restarts.
import { CONTROLLERS } from './site.ts';
import type { Site } from './site.ts';

const UNITS = 'keepalived haproxy hastack-portal hastack-galera-check mariadb';
const RENICE = `for unit in ${UNITS}; do
  for pid in $(cat "/sys/fs/cgroup$(systemctl show --value -p ControlGroup $unit)/cgroup.procs"); do
    renice -n -15 -p $(ls /proc/$pid/task) >/dev/null || [ ! -e /proc/$pid ]
  done
done`;

export async function prioritiseTimers(site: Site): Promise<void> {
  await Promise.all(CONTROLLERS.map(async (host) => site.on(host, RENICE)));
}
