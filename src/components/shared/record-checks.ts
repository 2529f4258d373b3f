// Compares Nova's and Cinder's records with the hypervisors and the storage. That is too slow for a health check, so a
// timer does it, and `status`, `doctor` and the metrics collector read its result: a line `ID DESCRIPTION` per finding.
// A comparison that fails leaves no result, and so no finding. Findings are warnings: `restore` can leave them on purpose.
import type { HealthCheck, HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import { directory, file } from '../../resources/file.ts';
import { timerUnits } from './timer-units.ts';

export interface RecordCheck {
  readonly kind: 'guests' | 'volumes';
  /** Of the health check. */
  readonly name: string;
  /** Stable. */
  readonly rule: string;
  readonly finding: string;
  readonly fix: string;
}

const GUIDE = 'See "Instances and volumes that differ from their records" in docs/guide/troubleshooting.md.';

export const GUEST_RECORDS: RecordCheck = {
  kind: 'guests',
  name: 'Guests have a record in Nova',
  rule: 'live.guest-without-record',
  finding: 'guest without a record in Nova',
  fix: `Give it one with hastack instance adopt ID. ${GUIDE}`,
};

export const VOLUME_RECORDS: RecordCheck = {
  kind: 'volumes',
  name: 'Volumes match their records',
  rule: 'live.volume-record',
  finding: "volume that differs from Cinder's records",
  fix: `Without a record: hastack instance adopt --project NAME ID. With another size: extend it beyond both sizes; less than its real size truncates it. ${GUIDE}`,
};

/** Followed by the kind. */
export const RECORD_RESULTS = '/run/hastack-compare-';

/** The period is short enough to show a restore's leftovers while the operator is still there. */
const TIMER = { OnActiveSec: '2min', OnUnitInactiveSec: '5min', RandomizedDelaySec: '30s' };
/** As long as `restore` waits for the same listings. */
const LIMIT_SECONDS = 600;
const SHOWN = 20;

interface Comparison {
  /** Python sources by module name; `__main__` is run. */
  readonly modules: Readonly<Record<string, string>>;
  readonly args?: readonly string[];
}

export function comparisonTimer(ctx: HostContext, { kind }: RecordCheck, program: Comparison): readonly Resource[] {
  const path = `/usr/local/lib/hastack/compare-${kind}`;
  const result = `${RECORD_RESULTS}${kind}`;
  const run = [`timeout -k 5 ${LIMIT_SECONDS} python3 -B`, path, ...(program.args ?? [])].join(' ');
  return [
    directory({ path }),
    ...Object.entries(program.modules).map(([name, content]) => file({ path: `${path}/${name}.py`, content })),
    ...timerUnits(ctx, `hastack-compare-${kind}`, {
      description: `Compares ${kind} with their records`,
      service: {
        ExecStart: `/bin/sh -c '${run} >${result}.new && mv ${result}.new ${result} || rm -f ${result} ${result}.new'`,
        Nice: 10,
      },
      timer: TIMER,
    }),
  ];
}

export function comparisonHealth({ kind, name, finding, fix }: RecordCheck): HealthCheck {
  const script = sh`found=$(cat ${`${RECORD_RESULTS}${kind}`} 2>/dev/null) || { echo ${`not compared: see journalctl -u hastack-compare-${kind}`}; exit 0; }
[ -n "$found" ] || { echo 'no difference'; exit 0; }
list=$(printf '%s\\n' "$found" | awk -v most=${SHOWN} 'NR <= most { printf "%s%s", (NR > 1 ? ", " : ""), $0 } END { if (NR > most) printf " and %d more in %s", NR - most, file }' file=${`${RECORD_RESULTS}${kind}`} -)
printf '%s: %s. %s\\n' ${finding} "$list" ${fix}
exit 1`;
  return { name, script, advisory: true };
}
