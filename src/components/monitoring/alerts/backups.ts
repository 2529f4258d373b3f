// Scheduled backups. Every control host reports the same numbers, from the database (backups/programs/report.py).
import type { Alert, Alerts } from './alert.ts';

export const backups: Alerts = ({ cluster }) => (cluster.backups === undefined ? [] : ALERTS);

/** Of hosts whose numbers are fresh: one that has lost the database keeps its last ones. */
function counted(state: string): string {
  return `max(hastack_backups{state="${state}"} and on (host) (time() - hastack_backups_checked_seconds < 300)) > 0`;
}

const COMMON = { severity: 'warning', lasts: '15s', remedy: 'hastack backups status shows which, and why.' } as const;

const ALERTS: readonly Alert[] = [
  {
    ...COMMON,
    name: 'BackupFailed',
    expr: counted('failed'),
    summary: 'the last run of backups had {{ $value }} errors',
    users: 'No impact. What failed is tried again every hour.',
    firedBy: 'a repository that is down',
  },
  {
    ...COMMON,
    name: 'InstanceBackupOld',
    severity: 'critical',
    expr: counted('old'),
    summary: '{{ $value }} backups are older than 36 hours',
    users: 'No impact. If a disk is lost, so are all changes since its last backup.',
    firedBy: 'a repository that is down for two days',
  },
  {
    ...COMMON,
    name: 'BackupProofFailed',
    expr: counted('proof_failed'),
    summary: 'the backups of {{ $value }} instances could not be restored and booted',
    users: 'No impact. A restore of these instances may fail.',
    firedBy: 'the proof of an instance without an operating system',
  },
  {
    ...COMMON,
    name: 'BackupProofOld',
    expr: counted('proof_old'),
    summary: 'no backup of {{ $value }} instances has been proven for 35 days',
    users: 'No impact. A broken backup would go unnoticed until it is needed.',
    remedy: 'Raise backups.proofs, or run hastack backups prove.',
    firedBy: 'more instances than the proofs of 35 days',
  },
  {
    ...COMMON,
    name: 'BackupsNotScheduled',
    expr: 'time() - max(hastack_backups_checked_seconds) > 900',
    summary: 'no host has looked for due backups for {{ $value | humanizeDuration }}',
    users: 'No impact. No backups are taken.',
    remedy: 'See journalctl -u hastack-backups-tick on a control host. It needs the database.',
    firedBy: 'systemctl stop hastack-backups-tick.timer, on every controller',
  },
];
