// A host leaves Ceph. Its OSDs get the CRUSH weight 0 and serve until their data is elsewhere; `ceph osd out` would move
// it twice, and can leave a small cluster remapped. They are purged only when every placement group is clean and Ceph
// calls them safe to destroy, never by force.
// Manual: https://docs.ceph.com/en/reef/rados/operations/add-or-rm-osds/#removing-osds-manual, /add-or-rm-mons/
import { plural } from '../../lib/text.ts';
import type { ClusterContext } from '../../model/component.ts';
import type { Hosted } from '../../model/guard.ts';
import type { Departure, Leaving } from '../../model/departure.ts';
import type { RecoveryOptions, RecoveryVerdict } from '../../model/recovery.ts';
import { sh } from '../../remote/shell.ts';
import { DONE, asking, next } from '../shared/departure.ts';
import { copiesOf, monitorHosts } from './layout.ts';

const ASK = 'ask() { timeout 40 ceph --connect-timeout 20 "$@" </dev/null; }';
/** Ceph's default mon_osd_nearfull_ratio. Backfill stops at 0.9. */
const NEARLY_FULL = 0.85;

export const MONITOR_SEATS: Hosted = {
  noun: 'Ceph monitor',
  count: `timeout 30 ceph mon dump --format json </dev/null | python3 -c 'import json, sys
for monitor in json.load(sys.stdin)["mons"]:
    print(monitor["name"], 1)'`,
  fix: (host) => `run \`hastack host remove ${host}\``,
};

export function monitorDeparture(_ctx: ClusterContext, { host, staying: [on] }: Leaving): Departure {
  const text = `set -e\n${ASK}\n${sh`ask auth rm ${`mgr.${host}`}\nask mon rm ${host}`}`;
  const work = asking({
    id: 'ceph-mon',
    on,
    read: MONITOR_SEATS.count,
    decide: (output) =>
      output.split('\n').includes(`${host} 1`)
        ? next({ host: on, does: `remove mon.${host} from Ceph's map`, script: { text, timeout: 120 } })
        : DONE,
  });
  return {
    warning: `instances keep the addresses of Ceph's monitors from when their disks were attached, and need one of them to start`,
    tasks: [{ stage: 'leave', does: "leave the quorum of Ceph's monitors", destroys: `the key of mgr.${host}`, work }],
  };
}

export function osdDeparture({ cluster }: ClusterContext, { host, isOff, after }: Leaving): Departure {
  const [before, left] = [copiesOf(cluster).size, copiesOf(after).size];
  const on = monitorHosts(cluster).find((name) => monitorHosts(after).includes(name));
  if (left < before || on === undefined) {
    const reason = `without ${host}, Ceph could not keep ${plural(before, 'replica')} on different hosts`;
    return { objection: { reason, hint: 'add another storage host first' }, tasks: [] };
  }
  const work = (decide: (found: Osds, options: RecoveryOptions) => RecoveryVerdict) =>
    asking({
      id: 'ceph-osd',
      on,
      read: readOsds(host),
      decide: (text, options) => decide(parse(text, { host, on }), options),
    });
  return {
    tasks: [
      {
        stage: 'drain',
        does: "move the data of its OSDs to Ceph's other hosts",
        work: work((found) => drain(found, isOff)),
      },
      {
        stage: 'leave',
        does: 'purge its OSDs',
        destroys: `the ids and keys of the OSDs on ${host}: Ceph can no longer read their disks, which are not erased`,
        work: work(purge),
      },
    ],
  };
}

/** Four lines. `safe-to-destroy` fails while a placement group needs one of the OSDs, but only without --format (DaemonServer.cc). */
function readOsds(host: string): string {
  const ids = `import json, sys
print(*(osd for node in json.load(sys.stdin)["nodes"] if node["type"] == "host" and node["name"] == sys.argv[1] for osd in node["children"]))`;
  return `${ASK}
line() { said=$(ask "$@" --format json); printf '%s' "$said" | tr -d '\\n'; echo; }
tree=$(set -e; line osd df tree)
printf '%s\\n' "$tree"
line osd pool ls detail
line pg stat
ids=$(printf '%s' "$tree" | ${sh`python3 -c ${ids} ${host}`})
if [ -z "$ids" ] || ask osd safe-to-destroy $ids >/dev/null 2>&1; then echo safe; else echo needed; fi`;
}

interface Node {
  readonly id: number;
  readonly name: string;
  readonly type: string;
  readonly children?: readonly number[];
  readonly status?: string;
  readonly crush_weight?: number;
  readonly reweight?: number;
  readonly kb?: number;
  readonly kb_used?: number;
}

interface Groups {
  readonly num_pg_by_state: readonly { readonly name: string; readonly num: number }[];
}

interface Osds {
  readonly host: string;
  readonly on: string;
  /** The OSDs of each host of the CRUSH map. */
  readonly hosts: ReadonlyMap<string, readonly Node[]>;
  /** Of the pool with the most. */
  readonly replicas: number;
  /** `3 active+remapped+backfilling` */
  readonly unclean: readonly string[];
  readonly safe: boolean;
}

function parse(output: string, place: Pick<Osds, 'host' | 'on'>): Osds {
  const [tree = '', pools = '', groups = '', safe] = output.split('\n');
  const { nodes } = JSON.parse(tree) as { readonly nodes: readonly Node[] };
  const stat = JSON.parse(groups) as Groups & { readonly pg_summary?: Groups };
  const hosts = nodes.filter(({ type }) => type === 'host');
  return {
    ...place,
    hosts: new Map(hosts.map(({ name, children }) => [name, nodes.filter(({ id }) => children?.includes(id))])),
    replicas: Math.max(1, ...(JSON.parse(pools) as readonly { readonly size: number }[]).map(({ size }) => size)),
    unclean: (stat.pg_summary ?? stat).num_pg_by_state
      .filter(({ name }) => !name.startsWith('active+clean'))
      .map(({ name, num }) => `${num} ${name}`),
    safe: safe === 'safe',
  };
}

function drain(found: Osds, isOff: boolean): RecoveryVerdict {
  const { host, on, hosts } = found;
  if (!hosts.has(host) && !isOff) {
    const hint = `move its OSDs to a CRUSH bucket of the type host named ${host}`;
    return { kind: 'refuse', reason: `Ceph's CRUSH map has no host ${host}, so its OSDs cannot be drained`, hint };
  }
  const own = hosts.get(host) ?? [];
  if (own.length === 0) return DONE;
  const weighted = own.filter(({ crush_weight: weight = 0 }) => weight > 0);
  if (weighted.length === 0) return moving(found) ?? DONE;
  // The journal keeps the weights, for whoever changes their mind.
  const weights = weighted.map(({ name, crush_weight: weight = 0 }) => `${name} (${weight.toFixed(5)})`);
  const text = `${ASK}\n${sh`ask osd crush reweight-subtree ${host} 0`}`;
  return (
    noRoom(found) ??
    next({ host: on, does: `set the CRUSH weight of ${weights.join(', ')} to 0`, script: { text, timeout: 60 } })
  );
}

/** A host takes at most one replica of everything, however large it is. */
function noRoom({ host, hosts, replicas }: Osds): RecoveryVerdict | undefined {
  const takes = ({ status, crush_weight: weight = 0, reweight = 0 }: Node) => status === 'up' && weight * reweight > 0;
  const sizes = [...hosts]
    .map(([name, osds]) => (name === host ? 0 : sum(osds.filter(takes).map(({ kb = 0 }) => kb))))
    .filter((size) => size > 0);
  const hint = 'add storage, or delete data, first';
  if (sizes.length < replicas) {
    const reason = `a Ceph pool has ${replicas} replicas, and only ${plural(sizes.length, 'other host')} can take data`;
    return { kind: 'refuse', reason, hint };
  }
  const used = sum([...hosts.values()].flat().map(({ kb_used: each = 0 }) => each));
  const spill = sum(sizes.map((size) => Math.min(size * NEARLY_FULL, Math.ceil(used / replicas))));
  if (spill >= used) return undefined;
  const reason = `Ceph's ${(used / 2 ** 20).toFixed(1)} GiB would fill the hosts that stay beyond ${NEARLY_FULL * 100}%`;
  return { kind: 'refuse', reason, hint };
}

function moving({ host, unclean, safe }: Osds): RecoveryVerdict | undefined {
  if (safe && unclean.length === 0) return undefined;
  const reason = `Ceph moves data off ${host}: ${unclean.join(', ') || 'its OSDs are not yet safe to destroy'}`;
  return { kind: 'wait', reason, ...(/backfilling|recovering/.test(reason) && { getsOn: true }) };
}

function purge(found: Osds): RecoveryVerdict {
  const { host, on, hosts } = found;
  const own = hosts.get(host);
  if (own === undefined) return DONE;
  const up = own.find(({ status }) => status === 'up');
  if (up !== undefined) return { kind: 'wait', reason: `Ceph still sees ${up.name}` };
  const commands = [...own.map(({ id }) => sh`ask osd purge ${id}`), sh`ask osd crush remove ${host}`];
  const does = `remove ${[...own.map(({ name }) => name), `the host ${host}`].join(', ')} from Ceph's map`;
  const script = { text: `set -e\n${ASK}\n${commands.join('\n')}`, timeout: 45 * commands.length };
  return moving(found) ?? next({ host: on, does, script });
}

function sum(values: readonly number[]): number {
  return values.reduce((total, each) => total + each, 0);
}
