// The mirrored disks of two servers, as node exporter reads them from /proc/drbd.
import type { Alerts } from './alert.ts';

/** Only the primary is believed: servers that are apart each take the other's copy for unknown. */
const behind = (host: string, node: 'local' | 'remote'): string =>
  `node_drbd_disk_state_is_up_to_date{host="${host}",node="${node}"} == 0 and on (host) node_drbd_node_role_is_primary{node="local"} == 1`;

/** With the name of the server whose copy it is, whoever says so: its maintenance then silences the alert. */
const copyOf = (host: string, other: string): string =>
  `label_replace((${behind(host, 'local')}) or (${behind(other, 'remote')}), "host", "${host}", "", "")`;

export const mirror: Alerts = (ctx) => {
  const [one, other] = ctx.members('drbd').map(({ name }) => name);
  if (one === undefined || other === undefined) return [];
  return [
    {
      name: 'MirrorBehind',
      severity: 'critical',
      expr: `max by (host) (${copyOf(one, other)} or ${copyOf(other, one)})`,
      lasts: '30s',
      summary: 'the DRBD replica on {{ $labels.host }} is not UpToDate',
      users: 'No impact yet. If the other server or its disk fails now, the cloud stops.',
      remedy:
        'hastack status says whether it catches up, has lost its link or its disk. hastack recover says what helps.',
      firedBy: 'lab shell srv2 -- drbdadm detach mirror',
    },
  ];
};
