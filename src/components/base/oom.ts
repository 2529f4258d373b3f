// Makes quorum services the OOM killer's last choice: losing one affects the whole cloud, while an API worker restarts
// unnoticed. Running services are adjusted in place, without a restart.
// Manual: systemd.exec(5) OOMScoreAdjust, proc_pid_oom_score_adj(5)
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import { configFile } from '../../resources/config-file.ts';
import { runOnce } from '../../resources/run.ts';

/** As Debian's Open vSwitch. With -1000 the kernel could not end a leak in one of these services. */
const SCORE = -900;

const OVN = ['ovn-ovsdb-server-nb', 'ovn-ovsdb-server-sb'];
const UNITS_BY_COMPONENT: Readonly<Record<string, readonly string[]>> = {
  galera: ['mariadb', 'hastack-galera-check'],
  mariadb: ['mariadb'],
  rabbitmq: ['rabbitmq-server'],
  'rabbitmq-mirrored': ['rabbitmq-server'],
  etcd: ['etcd'],
  'ovn-central': OVN,
  'ovn-mirrored': OVN,
  'ceph-mon': ['ceph-mon@'],
  pacemaker: ['corosync', 'pacemaker'],
  'pacemaker-remote': ['pacemaker_remote'],
  qdevice: ['corosync-qnetd'],
  'qdevice-client': ['corosync-qdevice'],
};

export function oomProtection(ctx: HostContext): readonly Resource[] {
  const units = Object.entries(UNITS_BY_COMPONENT)
    .filter(([component]) => ctx.members(component).some(({ name }) => name === ctx.host.name))
    .flatMap(([, names]) => names);
  if (units.length === 0) return [];
  const instances = units.map((name) => (name.endsWith('@') ? `${name}${ctx.host.name}` : name));
  return [
    ...units.map((name) =>
      configFile(ctx, {
        // Sorts before hastack.conf, so an override in the spec wins.
        path: `/etc/systemd/system/${name}.service.d/hastack-oom.conf`,
        format: 'systemd',
        tree: { Service: { OOMScoreAdjust: String(SCORE) } },
      }),
    ),
    runOnce({ name: 'oom-scores', stamp: `${SCORE} ${units.join(' ')}`, script: adjustRunning(instances) }),
  ];
}

/** A write fails if the process has just ended, or without CAP_SYS_RESOURCE, which systemd tolerates too. */
function adjustRunning(units: readonly string[]): string {
  return `systemctl daemon-reload
for unit in ${sh`${units}`}; do
  group=$(systemctl show -P ControlGroup "$unit.service")
  [ -n "$group" ] || continue
  score=$(systemctl show -P OOMScoreAdjust "$unit.service")
  for pid in $(cat "/sys/fs/cgroup$group/cgroup.procs"); do echo "$score" >"/proc/$pid/oom_score_adj" || :; done
done`;
}
