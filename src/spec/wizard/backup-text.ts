// The crontab entries for the backup directory that `hastack init` was given. hastack schedules no backups itself, so
// they are a comment in the spec, where they are still found after the first apply. Manual: crontab(5)

export interface BackupJob {
  /** The words that start hastack, quoted for a shell like the paths. All are absolute: cron has a short PATH. */
  readonly program: string;
  readonly directory: string;
  readonly spec: string;
}

export function backupText({ program, directory, spec }: BackupJob): string {
  const entries = [
    `17 2 * * * ${program} backup --to ${directory} ${spec}`,
    `17 4 * * 0 ${program} backup --verify --from ${directory} ${spec}`,
  ];
  const lines = [
    'Backups of the control plane: daily, and a test restore on Sundays (docs/guide/backup.md).',
    'After the first apply, add these two lines with `crontab -e`:',
    // For cron, a bare % ends the command.
    ...entries.map((entry) => entry.replaceAll('%', String.raw`\%`)),
  ];
  return `${lines.join('\n').replaceAll(/^/gm, '# ')}\n`;
}
