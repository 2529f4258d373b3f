// What the monitors and the blank host know of the OSDs of a lost host: those in the map, those whose disks are in the new
// host, and what Ceph says to taking them out.
import { isRule } from '../../model/disks.ts';
import type { DiskChoice, DiskRule } from '../../model/disks.ts';
import { sh } from '../../remote/shell.ts';
import { LABEL } from '../../resources/ceph-label.ts';
import { JUDGE_GROUPS, parseGroups } from './group-states.ts';
import type { GroupState } from './group-states.ts';

export interface OsdMap {
  /** A monitor answered. */
  readonly answers: boolean;
  /** OSDs that the map has on the lost host. */
  readonly kept: readonly { readonly id: string; readonly up: boolean; readonly uuid: string }[];
  /** OSDs that are on the new host already: an earlier run made them. */
  readonly held: readonly string[];
  /** OSDs on disks of the new host, by uuid; `named`: the spec names the disk. */
  readonly disks: readonly { readonly device: string; readonly uuid: string; readonly named: boolean }[];
  /** None while no manager answers. */
  readonly groups: readonly GroupState[];
  /** What Ceph has against taking out those that are kept. */
  readonly objection?: string;
}

/** `answers`, then `kept 3 down <uuid>`. */
const KEPT = `import json, sys
tree, dump = (json.loads(part) for part in sys.stdin.read().split("\\0"))
uuids = {osd["osd"]: osd["uuid"] for osd in dump["osds"]}
nodes = {node["id"]: node for node in tree["nodes"]}
print("answers")
for node in tree["nodes"]:
    if node["type"] == "host" and node["name"] == sys.argv[1]:
        for osd in node["children"]:
            print("kept", osd, nodes[osd]["status"], uuids.get(osd, "-"))`;

/** `srv1 4` for each host of the CRUSH map. */
export const COUNT_OSDS = `timeout 30 ceph osd tree --format json </dev/null | python3 -c 'import json, sys
for node in json.load(sys.stdin)["nodes"]:
    if node["type"] == "host":
        print(node["name"], len(node["children"]))'`;

/** `held 3`, `disk /dev/sdb <uuid> named`. A rule names all disks but those that it excepts. */
export function readDisks(devices: DiskChoice): string {
  return `${LABEL}
for data in /var/lib/ceph/osd/ceph-*; do
  [ ! -d "$data" ] || echo "held \${data##*-}"
done
disks() { for disk in "$@"; do
  [ -e "$disk" ] || continue
  found=$(label "$disk")
  [ -z "$found" ] || echo "disk $disk \${found##* } $named"
done; }
all=$(lsblk -d -n -r -p -o NAME)
${isRule(devices) ? byRule(devices) : byName(devices)}`;
}

function byName(devices: readonly string[]): string {
  return `named=named; ${sh`disks ${devices}`}
named=other; disks $all`;
}

function byRule({ except = [] }: DiskRule): string {
  return `kept=$(for each in ${sh`${except}`}; do readlink -f -- "$each" || :; done)
for each in $all; do
  named=named; ! printf '%s\n' "$kept" | grep -qxF -- "$each" || named=other
  disks "$each"
done`;
}

/**
 * `judge ID...` prints what both judges say of these OSDs. `ceph` ends with the number of the error: 11, EAGAIN, is no
 * conclusion.
 */
export const JUDGE = `ask() { timeout 20 ceph --connect-timeout 10 "$@" </dev/null; }
judge() {
  groups=$(ask pg stat --format json 2>/dev/null) && printf '%s' "$groups" | ${JUDGE_GROUPS} || return 1
  code=0; said=$(ask osd safe-to-destroy "$@" 2>&1) || code=$?
  case $code in 0 | 11) ;; *) printf 'objection %s\n' "$said" | head -n 1 ;; esac
}`;

export function readMap(lost: string): string {
  return `${JUDGE}
tree=$(ask osd tree --format json 2>/dev/null) && dump=$(ask osd dump --format json 2>/dev/null) || exit 0
kept=$(printf '%s\\0%s' "$tree" "$dump" | ${sh`python3 -c ${KEPT} ${lost}`})
printf '%s\n' "$kept"
ids=$(printf '%s\n' "$kept" | sed -n 's/^kept \\([0-9]*\\) down .*/\\1/p')
[ -z "$ids" ] || judge $ids || :`;
}

export function parseMap(output: string): OsdMap {
  const words = output.split('\n').map((line) => line.split(' '));
  const objection = /^objection (.*)$/m.exec(output)?.[1];
  return {
    answers: words.some(([head]) => head === 'answers'),
    kept: words.flatMap(([head, id = '', state, uuid = '']) =>
      head === 'kept' ? [{ id, up: state === 'up', uuid }] : [],
    ),
    held: words.flatMap(([head, id = '']) => (head === 'held' ? [id] : [])),
    disks: words.flatMap(([head, device = '', uuid = '', named]) =>
      head === 'disk' ? [{ device, uuid, named: named === 'named' }] : [],
    ),
    groups: parseGroups(output),
    ...(objection === undefined ? {} : { objection }),
  };
}
