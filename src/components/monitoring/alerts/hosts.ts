// Hosts: silent, full, with another time, with a bad network.
import type { ClusterContext } from '../../../model/component.ts';
import type { Alert, Alerts } from './alert.ts';

/** Seconds by which the clock of each host is ahead of the Prometheus that asks. */
const AHEAD = '(node_time_seconds - timestamp(node_time_seconds))';

export const hosts: Alerts = (ctx) => [...ALWAYS, cables(ctx)];

const ALWAYS: readonly Alert[] = [
  {
    name: 'HostSilent',
    severity: 'critical',
    expr: 'max by (host) (up) == 0',
    lasts: '15s',
    summary: '{{ $labels.host }} does not answer',
    users: 'Instances on it are down. The rest goes on, if the other hosts are well.',
    remedy: 'hastack status says what is left. hastack host power on {{ $labels.host }} switches it on.',
    firedBy: 'lab power off ctl3',
  },
  {
    name: 'DiskNearlyFull',
    severity: 'critical',
    expr: 'node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.1 and node_filesystem_readonly == 0',
    lasts: '30s',
    summary: '{{ $labels.mountpoint }} of {{ $labels.host }} has {{ $value | humanizePercentage }} left',
    users: 'Nothing yet. When it is full, the database of this host stops, and logs end.',
    remedy:
      'hastack ssh {{ $labels.host }}, then du -xh -d 2 {{ $labels.mountpoint }} | sort -h | tail shows what takes the room.',
    firedBy: 'lab shell ctl2 -- fill a small file system at /mnt',
  },
  {
    name: 'ClockApart',
    severity: 'critical',
    // Of the one that asks, too: what most hosts say counts.
    expr: `abs(${AHEAD} - scalar(quantile(0.5, ${AHEAD}))) > 1`,
    lasts: '30s',
    summary: 'the clock of {{ $labels.host }} is {{ $value | humanizeDuration }} off that of the others',
    users: 'Log-ins fail now and then: a token has ended, or is not valid yet.',
    remedy: 'hastack ssh {{ $labels.host }} -- chronyc tracking says what it follows. hastack apply sets it up anew.',
    firedBy: 'lab shell ctl3 -- date --set="+20 seconds", without chrony, on a twin with a kernel of its own',
  },
  {
    name: 'PacketsLost',
    severity: 'warning',
    expr: 'rate(node_netstat_Tcp_RetransSegs[1m]) / rate(node_netstat_Tcp_OutSegs[1m]) > 0.05',
    lasts: '30s',
    summary: '{{ $labels.host }} sends {{ $value | humanizePercentage }} of its packets again',
    users: 'Everything is slower, and some requests fail.',
    remedy: 'hastack check --hosts looks at its links. A cable, a port of the switch or a duplex setting, as a rule.',
    firedBy: 'lab loss ctl2 data 20',
  },
  {
    name: 'ServiceStopped',
    severity: 'warning',
    expr: 'hastack_unit_active == 0',
    lasts: '1m',
    summary: '{{ $labels.unit }} does not run on {{ $labels.host }}',
    users: 'Nothing, as long as it runs elsewhere.',
    remedy:
      'hastack doctor says why it ended. hastack recover starts what has failed, hastack apply what somebody stopped.',
    firedBy: 'lab shell ctl3 -- systemctl stop memcached',
  },
];

function cables({ cluster }: ClusterContext): Alert {
  const underlay = cluster.networks.filter(({ zone }) => zone === 'underlay').map(({ name }) => name);
  const used = new Set(cluster.hosts.flatMap(({ interfaces }) => underlay.flatMap((name) => interfaces[name] ?? [])));
  return {
    name: 'CableOut',
    severity: 'critical',
    expr: `node_network_carrier{device=~"${[...used].toSorted().join('|')}"} == 0`,
    lasts: '15s',
    summary: '{{ $labels.device }} of {{ $labels.host }} has no link',
    users: 'Nothing, if the others are well: they have taken over what it did.',
    remedy: 'Look at the cable and the port of the switch. hastack status says what is left.',
    firedBy: 'lab cut ctl3 management',
  };
}
