// Stops what hastack once started on a host and the spec no longer gives it. A unit is hastack's when it has a stamp
// (model/unit.ts), also from an earlier release, and a component declares it. Stopped units are held, so that nothing starts them again; `apply` releases
// them when they return to the spec. No data, configuration file or package is removed.
import program from '#programs/run/retired-units.sh';
import { MARK_DIRECTORY } from '../engine/marks.ts';
import type { Resource, Script } from '../model/resource.ts';
import { HELD_DIRECTORY, STAMP_DIRECTORY } from '../model/unit.ts';
import { sh } from '../remote/shell.ts';
import { delegated } from '../resources/delegated.ts';
import type { DelegatedDesired } from '../resources/delegated.ts';
import { HOLD_FUNCTION } from '../resources/unit-hold.ts';
import { TLS_DIRECTORY } from '../components/oslo/sections.ts';
import { SBD_MEMBER } from '../components/pacemaker/self-fencing.ts';

/** Shell patterns of the units that keep a host reachable and its file systems mounted. Nothing here ever stops them. */
export const HOST_UNITS: readonly string[] = [
  'chrony',
  'systemd-*',
  'ssh*',
  'networking',
  'hastack-firewall',
  'openvswitch-switch',
  'ovs*',
  'iscsid',
  '*.mount',
];

/** Those that running instances, stored data or fencing depend on. Only `host remove` stops them, after it has drained the host. */
const DATA_UNITS: readonly string[] = [
  'mariadb',
  'libvirt*',
  'ovn-controller',
  'ovn-host',
  'ceph-mon@*',
  'ceph-mgr@*',
  'ceph-osd*',
  'drbd',
  'hastack-mirror-*',
  'nfs-server',
  'tgt',
  'corosync*',
  'pacemaker*',
  'sbd*',
  'hastack-fence-monitor',
  'hastack-cluster-watch',
];

/** On a host that `host remove` has drained and begun to stop. */
export const REMOVED_MARK = '/var/lib/hastack/removed';

/** A database may take a quarter of an hour to stop. */
const STOP_SECONDS = 1000;

/** The firewall would close Corosync's ports, and every member that loses quorum resets with its instances. */
const STILL_ARMED = sh`if [ -e ${SBD_MEMBER} ] && systemctl --quiet is-active sbd; then
  exec printf 'refuse %s\\nhint %s\\n' ${'the spec takes Pacemaker from this host, which still resets itself when it loses quorum'} ${'Turn watchdog fencing off first: replace instance-ha with `pacemaker: true`, and run apply twice. To retire one controller, use `hastack host remove`.'}
fi`;

export interface HostUnits {
  readonly host: string;
  /** All that the spec gives the host, in any state. */
  readonly wanted: readonly string[];
  /** Units of quorums on other hosts: stopping a former member here could cost them their majority. */
  readonly quorums: readonly string[];
  /** Patterns of all units that this release deploys anywhere. */
  readonly known: readonly string[];
  /** Under `--limit`, Pacemaker and the other hosts go on using the units. */
  readonly limited: boolean;
  /** Those that the host no longer needs, each with the units that read it. */
  readonly certificates: ReadonlyMap<string, readonly string[]>;
}

export function retiredUnits(units: HostUnits): Resource<DelegatedDesired> {
  const { host, wanted, quorums, known, limited, certificates } = units;
  const lines = [...certificates].map(([name, readers]) => [name, ...readers].join(' '));
  const prelude = `${PRELUDE}
${sh`wanted=${words(wanted)} kept=${words([...HOST_UNITS, ...DATA_UNITS, ...quorums])}
known=${words(known)} limited=${limited ? 'yes' : ''} certificates=${lines.join('\n')}`}`;
  const reason = '`hastack host remove` has taken this host out of the cluster, but the spec still names it';
  const hint = `Finish \`hastack host remove ${host}\` if it was interrupted, then delete ${host} from the spec. To use the server again, reinstall it.`;
  return delegated('units:retired', {
    plan: `${sh`[ ! -e ${REMOVED_MARK} ] || exec printf 'refuse %s\\nhint %s\\n' ${reason} ${hint}`}
${wanted.includes('corosync') ? '' : STILL_ARMED}
${prelude}
retired_plan`,
    apply: `${prelude}\nretired_apply`,
    untilReadable: 'stops services that are no longer in the spec',
    timeout: 300,
  });
}

function words(units: readonly string[]): string {
  return units.map((name) => name.replace(/\.service$/, '')).join(' ');
}

/** Stops and holds these, whatever they are. */
export function stopUnits(units: readonly string[]): Script {
  return { text: `set -e\n${PRELUDE}\n${sh`stop_units ${units}`}\n`, timeout: STOP_SECONDS };
}

const PRELUDE = `${HOLD_FUNCTION}\n${program}\n${sh`stamps=${STAMP_DIRECTORY} marks=${MARK_DIRECTORY} held=${HELD_DIRECTORY} tls=${TLS_DIRECTORY}`}`;
