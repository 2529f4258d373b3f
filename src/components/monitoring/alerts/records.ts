// Instances that run twice, and guests or volumes that differ from their records.
import { duplicateFix } from '../../shared/duplicate-guests.ts';
import { GUEST_RECORDS, VOLUME_RECORDS } from '../../shared/record-checks.ts';
import type { RecordCheck } from '../../shared/record-checks.ts';
import type { Alert, Alerts } from './alert.ts';

export const records: Alerts = ({ cluster }) => [
  ...('nova' in cluster.services ? [RUNS_TWICE, GUEST_WITHOUT_RECORD] : []),
  ...('cinder' in cluster.services ? [VOLUME_DIFFERS] : []),
];

/** A collector that has stopped keeps reporting guests that have left. Its file is ignored before the alert would fire. */
const PROCESSES =
  '(hastack_qemu_process and on (host) time() - node_textfile_mtime_seconds{file=~".*/hastack.prom"} < 100)';

const RUNS_TWICE: Alert = {
  name: 'InstanceRunsTwice',
  severity: 'critical',
  expr: `${PROCESSES} and on (id) count by (id) ${PROCESSES} > 1`,
  // Hosts measure every 30 s and are scraped every 15 s, so a guest that has moved appears on both for up to a minute.
  lasts: '2m',
  summary: 'instance {{ $labels.id }} runs more than once: on {{ $labels.host }} as PID {{ $labels.pid }}',
  users: 'Two guests write to the same disks, which corrupts them.',
  remedy: duplicateFix('{{ $labels.id }}'),
  firedBy: 'lab shell HOST -- qemu-system-x86_64 -S -display none -uuid ID, with the ID of an instance on another host',
};

const GUEST_WITHOUT_RECORD = mismatch(GUEST_RECORDS, 'id, host', {
  name: 'GuestWithoutRecord',
  summary: `${GUEST_RECORDS.finding} on {{ $labels.host }}: {{ $labels.id }}`,
  users: 'Its owner cannot manage it, and it is neither backed up nor evacuated.',
  firedBy: 'hastack restore, of a backup that is older than an instance',
});

// Every host of Cinder reports the volumes of Ceph or NFS.
const VOLUME_DIFFERS = mismatch(VOLUME_RECORDS, 'id', {
  name: 'VolumeDiffersFromRecord',
  summary: `${VOLUME_RECORDS.finding}: {{ $labels.id }}`,
  users: 'Without a record, its owner cannot use it. With another size, extending it can truncate it.',
  firedBy: 'lab shell ctl1 -- rbd resize --size 3G, of a volume of 1 GiB',
});

function mismatch(
  { kind, fix }: RecordCheck,
  labels: string,
  alert: Pick<Alert, 'name' | 'summary' | 'users' | 'firedBy'>,
): Alert {
  return {
    ...alert,
    severity: 'warning',
    expr: `max by (${labels}) (hastack_record_mismatch{kind="${kind}"})`,
    lasts: '1m',
    remedy: `hastack status has the details. ${fix}`,
  };
}
