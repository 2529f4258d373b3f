// Host state that explains failing health checks: systemd units, full file systems, links and peer reachability.
// Read-only, and needs no temporary file, so it also works on a full disk.
// Manuals: systemctl(1), proc_pid_status(5), df(1), ping(8), sysfs-class-net.
import type { Script } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';

export interface UnitFault {
  readonly unit: string;
  readonly state: 'missing' | 'stopped' | 'failed' | 'starting' | 'frozen';
  /** systemd's `Result`: `success`, `exit-code`, `oom-kill`. */
  readonly result: string;
}

export interface Vitals {
  /** systemd reported on every unit. */
  readonly complete: boolean;
  readonly units: readonly UnitFault[];
  /** systemd's recent "Failed with result" lines, oldest first. A later start attempt overwrites a unit's own result. */
  readonly failures: readonly string[];
  /** Mount points without free blocks or inodes. */
  readonly full: readonly string[];
  /** Interfaces without carrier. */
  readonly down: readonly string[];
  /** Whether each address replied. Empty where ping is not installed. */
  readonly pings: ReadonlyMap<string, boolean>;
}

export interface VitalsRequest {
  readonly units: readonly string[];
  readonly interfaces: readonly string[];
  readonly peers: readonly string[];
}

/** Less than one InnoDB autoextend step (innodb_autoextend_increment, 64 MiB). */
const FULL_KIB = 64 * 1024;
/** SD_MESSAGE_UNIT_FAILURE_RESULT in sd-messages.h. */
const UNIT_FAILED = 'MESSAGE_ID=d9b373ed55a64feb8242e02dbe79a49c';
const DIRECTORIES = ['/', '/tmp', '/var/lib', '/var/log', '/var/lib/mysql', '/var/lib/rabbitmq', '/var/lib/nova'];

export function vitalsScript({ units, interfaces, peers }: VitalsRequest): Script {
  return {
    timeout: 40,
    text: sh`for peer in ${peers}; do
  { code=0; ping -n -c 1 -w 3 "$peer" >/dev/null 2>&1 || code=$?; echo ping "$peer" "$code"; } &
done
wait
for name in ${interfaces}; do
  [ "$(cat "/sys/class/net/$name/carrier" 2>/dev/null)" = 1 ] || echo down "$name"
done
timeout -s KILL 5 df -k --output=avail,pcent,ipcent,target ${DIRECTORIES} 2>/dev/null | sed 's/^ */disk /'
grep -ls '^State:.T' /proc/[0-9]*/status | sed 's/[^0-9]//g; s/^/frozen /'
timeout 5 journalctl -q -b -n 500 --utc -o short-iso ${UNIT_FAILED} | sed 's/^/failure /'
echo
timeout 20 systemctl show -p Id,LoadState,ActiveState,SubState,Result,MainPID,FreezerState -- ${units}`,
  };
}

/** `units`: as requested. systemd answers in that order, but with the canonical name of an alias. */
export function parseVitals(output: string, units: readonly string[]): Vitals {
  const rows = (kind: string): readonly (readonly string[])[] =>
    output.split('\n').flatMap((line) => (line.startsWith(`${kind} `) ? [line.split(/ +/).slice(1)] : []));
  const frozen = new Set(rows('frozen').flat());
  const blocks = output.split('\n\n').filter((block) => /^Id=/m.test(block));
  const full = rows('disk').filter(
    ([free, used = '', inodes]) => (Number(free) < FULL_KIB && Number.parseInt(used, 10) >= 99) || inodes === '100%',
  );
  return {
    complete: blocks.length === units.length,
    units: units.flatMap((unit, index) => unitFault(unit, blocks[index] ?? '', frozen)),
    failures: rows('failure').map((words) => words.join(' ')),
    full: [...new Set(full.map((row) => row.slice(3).join(' ')))],
    down: rows('down').flat(),
    pings: new Map(
      rows('ping').flatMap(([peer = '', code]) => (Number(code) > 2 ? [] : [[peer, code === '0'] as const])),
    ),
  };
}

function unitFault(unit: string, block: string, frozen: ReadonlySet<string>): readonly UnitFault[] {
  const value = (key: string): string => new RegExp(`^${key}=(.*)$`, 'm').exec(block)?.[1] ?? '';
  const fault = (state: UnitFault['state']): readonly UnitFault[] => [{ unit, state, result: value('Result') }];
  const active = value('ActiveState');
  if (value('LoadState') === 'not-found') return fault('missing');
  if (frozen.has(value('MainPID')) || value('FreezerState').startsWith('frozen')) return fault('frozen');
  if (active === 'failed' || value('SubState').startsWith('auto-restart')) return fault('failed');
  if (active === 'activating') return fault('starting');
  return active === 'inactive' || active === 'deactivating' ? fault('stopped') : [];
}
