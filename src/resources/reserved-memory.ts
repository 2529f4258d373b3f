// reserved_host_memory_mb of a compute host, in an ini file of its own. Not a plain file resource, because the figure depends
// on the host: its memory, the OSDs that a disk rule has made, and its instances (model/host-memory.ts).
import { LIMIT_REASONS, reservation } from '../model/host-memory.ts';
import type { HostMemory, MemoryBudget } from '../model/host-memory.ts';
import type { Difference, Reading, Resource, ResourceId, ResourceKind } from '../model/resource.ts';
import { GUESTS_MIB } from '../remote/hypervisor.ts';
import { sh } from '../remote/shell.ts';
import { known, lineAfter, recordsByIndex, unknown, whole } from './reading.ts';
import { END_MARK } from './script.ts';

export interface ReservedMemoryDesired {
  readonly path: string;
  readonly budget: MemoryBudget;
}

export interface ReservedMemoryState extends HostMemory {
  /** Empty when the file is missing. */
  readonly configured: string;
}

export function reservedMemory(
  desired: ReservedMemoryDesired,
  notifies: readonly ResourceId[] = [],
): Resource<ReservedMemoryDesired> {
  return { id: 'reserved-memory:host', kind: 'reserved-memory', desired, notifies };
}

export const reservedMemoryKind: ResourceKind<ReservedMemoryDesired, ReservedMemoryState> = {
  kind: 'reserved-memory',
  read: (items) => ({ text: `${items.map(readItem).join('')}echo ${END_MARK}\n` }),
  parse(output, items) {
    const records = recordsByIndex(whole(output) ? output : '');
    return items.map((_item, index) => parseState(records.get(index) ?? []));
  },
  diff: diffReserved,
  apply({ path, budget }, reading) {
    if (!reading.known) return { text: sh`echo ${reading.reason} >&2; exit 1` };
    const { reservedMiB } = reservation(budget, reading.state);
    const temporary = `${path}.hastack-tmp`;
    return {
      text: sh`printf '[DEFAULT]\\nreserved_host_memory_mb = %s\\n' ${String(reservedMiB)} >${temporary}
chmod 644 ${temporary}; mv -fT -- ${temporary} ${path}
`,
    };
  },
};

function readItem({ path }: ReservedMemoryDesired, index: number): string {
  return `echo "${index} configured $(${sh`sed -n 's/^reserved_host_memory_mb = //p' ${path} 2>/dev/null`})"
echo "${index} total $(awk '/^MemTotal:/ { print int($2 / 1024) }' /proc/meminfo)"
echo "${index} osds $(ls -d /var/lib/ceph/osd/ceph-*/ready 2>/dev/null | wc -l)"
echo "${index} guests $(${GUESTS_MIB})"
`;
}

function parseState(lines: readonly string[]): Reading<ReservedMemoryState> {
  const count = (word: string): number => Number.parseInt(lineAfter(lines, `${word} `) ?? '', 10);
  const memory = { totalMiB: count('total'), osds: count('osds'), guestsMiB: count('guests') };
  if (Object.values(memory).some(Number.isNaN)) return unknown('the memory of the host could not be read');
  return known({ ...memory, configured: lineAfter(lines, 'configured ') ?? '' });
}

function diffReserved(
  { budget }: ReservedMemoryDesired,
  reading: Reading<ReservedMemoryState>,
): Difference | undefined {
  if (!reading.known) return { action: 'create', reason: reading.reason };
  const { configured, totalMiB, osds } = reading.state;
  const { neededMiB, reservedMiB, limitedBy } = reservation(budget, reading.state);
  if (configured === String(reservedMiB)) return undefined;
  const what = `${reservedMiB} of ${totalMiB} MiB reserved for the host (OSDs now: ${osds})`;
  const warning = limitedBy === undefined ? '' : `; warning: it needs ${neededMiB}, but ${LIMIT_REASONS[limitedBy]}`;
  return configured === ''
    ? { action: 'create', reason: `${what}${warning}` }
    : { action: 'update', reason: `${configured} → ${what}${warning}` };
}
