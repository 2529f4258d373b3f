// Scheduled backups as text. Names come from tenants, so everything is made printable.
import { formatDuration, plural, table } from '../lib/text.ts';
import { RETENTION_HELD } from '../model/scheduled-backups.ts';
import type { BackupStatus, BackupSubject, Expiry, JobResult, ListedBackup } from '../model/scheduled-backups.ts';
import { printable } from './style.ts';

export function backupStatusText(status: BackupStatus, now: number): string {
  const { repository, running, errors, subjects, retentionHeldSince, retentionPostponed } = status;
  const age = (time: string | null, isOld: boolean): string =>
    `${time === null ? 'never' : `${formatDuration(Math.max(0, (now - Date.parse(time)) / 1000))} ago`}${isOld ? ' (old)' : ''}`;
  const rows = subjects.map((each) => [
    each.project ?? '-',
    each.name || each.id,
    each.kind,
    age(each.backedUp, each.backupIsOld),
    each.consistency ?? '-',
    each.kind === 'instance' ? age(each.proven, each.proofIsOld) : '-',
    remarksOf(each),
  ]);
  const head = ['PROJECT', 'NAME', 'KIND', 'BACKUP', 'CONSISTENCY', 'PROOF', ''];
  return lines([
    `${repository}${running ? ', a run is under way' : ''}`,
    printableTable([head, ...rows]),
    ...(status.images ? [`Also backed up: ${plural(status.images, 'image')}.`] : []),
    ...(status.lastCheck ? [`The repository was checked ${age(status.lastCheck, false)}.`] : []),
    ...errors.map((error) => printable(`FAILED ${error}`)),
    ...(retentionHeldSince ? [RETENTION_HELD] : []),
    ...(retentionPostponed ? [printable(`Retention is tried again every hour: ${retentionPostponed}`)] : []),
  ]);
}

function remarksOf({ error, proofError, notCovered, note }: BackupSubject): string {
  return [
    error && `FAILED: ${error}`,
    proofError && `proof FAILED: ${proofError}`,
    notCovered && `not covered: ${notCovered}`,
    note,
  ]
    .filter(Boolean)
    .join('; ');
}

export function backupListText(backups: readonly ListedBackup[]): string {
  if (backups.length === 0) return 'No backups were found.\n';
  const rows = backups.map(({ backup, project, name, id, kind, consistency, cloud, volumes }) => [
    backup,
    project ?? '-',
    name || id,
    kind,
    consistency ?? '-',
    cloud,
    kind === 'instance' ? volumes.map((volume) => volume.name || volume.id).join(', ') : '',
  ]);
  return lines([printableTable([['BACKUP', 'PROJECT', 'NAME', 'KIND', 'CONSISTENCY', 'CLOUD', 'VOLUMES'], ...rows])]);
}

export function expiryText({ repository, expired, layers, kept, removed }: Expiry): string {
  const what = `${plural(expired.length, 'backup')} and ${plural(layers, 'disk layer')}`;
  const summary = `${removed ? 'Removed' : 'To remove'} from ${repository}: ${what}, and unused data. Kept: ${plural(kept, 'backup')}.`;
  return `${expired.length === 0 ? '' : backupListText(expired)}${summary}\n`;
}

export function jobText({ errors, restored = [] }: JobResult): string {
  const made = restored.map(({ kind, name, id, started }) => {
    const next = kind === 'instance' && !started ? `; start it with: hastack openstack -- server start ${id}` : '';
    return `restored the ${kind} ${name} (${id})${next}`;
  });
  return lines([...made, ...errors.map((error) => `FAILED ${error}`)].map(printable));
}

function printableTable(rows: readonly (readonly string[])[]): string {
  return table(rows.map((row) => row.map(printable))).trimEnd();
}

function lines(texts: readonly string[]): string {
  return texts.map((text) => `${text}\n`).join('');
}
