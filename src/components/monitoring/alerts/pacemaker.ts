// Pacemaker, where it starts the services or fences hosts.
import { usesSelfFencing } from '../../../model/self-fencing.ts';
import { UNCLEAN_ATTRIBUTE } from '../../pacemaker/cluster-state.ts';
import type { Alerts } from './alert.ts';

const UNCLEAN_REMOTES = `label_replace(ha_cluster_pacemaker_node_attributes{name=~"${UNCLEAN_ATTRIBUTE}.+"}, "node", "$1", "value", "(.*)")`;

export const pacemaker: Alerts = (ctx) =>
  ctx.members('hacluster-exporter').length === 0
    ? []
    : [
        {
          name: 'ManagerWithoutMajority',
          severity: 'critical',
          expr: 'max(ha_cluster_corosync_quorate) == 0',
          lasts: '15s',
          summary: 'the Pacemaker cluster has lost quorum',
          users: 'Failed services are not restarted, and instances are not evacuated.',
          remedy: 'hastack status shows the hosts that are missing; hastack host power on HOST.',
          firedBy: 'lab shell ctl2 -- systemctl stop pacemaker corosync, and on ctl3',
        },
        {
          name: 'HostUnclean',
          severity: 'critical',
          expr: `label_replace(max by (node) (ha_cluster_pacemaker_nodes{status="unclean"} or ${UNCLEAN_REMOTES}), "host", "$1", "node", "(.*)") == 1`,
          // Watchdog fencing takes a minute when it works.
          lasts: usesSelfFencing(ctx.cluster) ? '2m' : '1m',
          summary: 'Pacemaker cannot fence {{ $labels.node }} (STONITH), which is UNCLEAN',
          users: 'Instances of this host stay off: they might run twice.',
          remedy:
            'hastack check --hosts tests its BMC. When the host is off for certain: stonith_admin --confirm {{ $labels.node }} on a controller.',
          firedBy: 'lab power off ctl3, while the resource fence-ctl3 is stopped',
        },
      ];
