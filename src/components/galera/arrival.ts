// How far a member is that is being taken in. A full copy takes as long as it takes: a hundred gigabytes are hours on a slow
// network. So nothing here has a deadline; what counts is that the server lives and that something is still written.
// Source: wsrep_sst_mariabackup, which receives into `.sst` of the data directory, makes that ready, and moves it up.

import { startUnitScript } from '../../resources/unit-scripts.ts';

/** A donor that ends its backup, and redo logs that are only read, write nothing for a while. */
const STUCK_SECONDS = 600;

/** Who is merely behind serves by then. */
const START_SECONDS = 60;

export interface Arrival {
  /** Seconds since anything was written, or since the server started if that is less. */
  readonly idle: number;
  /** KiB of the full copy that are there; absent: none is taken. */
  readonly copied?: number;
}

/**
 * Prints `arrival 2 1048576` while MariaDB starts and its server lives. What the running cluster writes meanwhile goes to
 * the cache, also when the copy is stuck: that does not count.
 */
export const TELL_ARRIVAL = `
pid=$(pgrep -o -x mariadbd)
if [ "$(systemctl show -P ActiveState mariadb.service 2>/dev/null)" = activating ] && [ -n "$pid" ]; then
  last=$(find /var/lib/mysql -type f ! -name galera.cache ! -name 'gcache.page.*' -printf '%Ts\\n' 2>/dev/null | sort -n | tail -n 1)
  idle=$(($(date +%s) - \${last:-0}))
  runs=$(ps -o etimes= -p "$pid" || echo 0)
  [ "$idle" -lt "$((runs))" ] || idle=$((runs))
  printf 'arrival %s %s\\n' "$idle" "$(du -sk /var/lib/mysql/.sst 2>/dev/null | cut -f1)"
fi
`;

/** Starts MariaDB. Who then takes a full copy is left to it; `otherwise` is for a start that failed. */
export function startMember(otherwise: string): string {
  return `said=$(mktemp); trap 'rm -f "$said"' EXIT
if ! (${startUnitScript({ name: 'mariadb', startTimeout: START_SECONDS })}
) 2>"$said"; then
  # After an error, galera-rejoin may already be trying again.
  grep -q '^Job for .* exited with error code' "$said" ||
    case $(systemctl show -P ActiveState mariadb.service) in activating | active) exit 0 ;; esac
  cat "$said" >&2
  ${otherwise}
  exit 1
fi`;
}

export function parseArrival(lines: readonly string[]): Arrival | undefined {
  const [, idle, copied] = lines.find((line) => line.startsWith('arrival '))?.split(' ') ?? [];
  if (idle === undefined) return undefined;
  return { idle: Number(idle), ...(copied === undefined || copied === '' ? {} : { copied: Number(copied) }) };
}

export function getsOn(arrival: Arrival | undefined): boolean {
  return arrival !== undefined && arrival.idle < STUCK_SECONDS;
}

/** `takes a full copy: 12.3 of 95.0 GiB`; `ofKiB`: what the others have. */
export function describeArrival({ idle, copied }: Arrival, ofKiB?: number): string {
  const gib = (kib: number): string => (kib / 1024 / 1024).toFixed(1);
  const still = idle < 30 ? '' : `; nothing was written for ${idle} s`;
  if (copied === undefined) return `is joining${still}`;
  return `receives a state transfer (SST): ${gib(copied)} ${ofKiB === undefined ? '' : `of ${gib(ofKiB)} `}GiB${still}`;
}
