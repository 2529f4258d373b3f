// `backups` of a spec, and what the hosts answer about them (components/backups/programs/report.py).

/** The keys of `backups` that name a file. Each becomes the secret `backups/KEY`. */
export const BACKUP_FILES = ['key', 'credentials', 'ca', 'identity', 'knownHosts'] as const;
export type BackupFile = (typeof BACKUP_FILES)[number];

export interface ScheduledBackups {
  /** As restic writes it. */
  readonly repository: string;
  readonly files: Readonly<Partial<Record<BackupFile, string>>>;
  /** `02:00`, in UTC. */
  readonly times: readonly string[];
  /** restic's `--keep-PERIOD`; `hours` is its `--keep-within`. */
  readonly keep: Readonly<Record<string, number>>;
  /** Names, ids or patterns. */
  readonly projects: readonly string[];
  /** Whether their Glance images are backed up too. */
  readonly images: boolean;
  /** Instances that are restored and booted after each run; `auto`: each one in four weeks. */
  readonly proofs: number | 'auto';
  /** The hosts cannot delete, and leave retention to `hastack backups expire`. */
  readonly appendOnly: boolean;
  /** Days in which the daily checks read all data; 0 for none. */
  readonly checkDays: number;
  /** Compute hosts that are read at a time. */
  readonly parallel: number;
  /** Mbit/s to and from the repository. */
  readonly bandwidth?: number | undefined;
}

export const RETENTION_HELD =
  'Retention of scheduled backups is on hold after the restore of the control plane. When you have checked the instances and volumes, run `hastack backups release`.';

export function backupSecret(file: BackupFile): string {
  return `backups/${file}`;
}

export type BackupKind = 'control-plane' | 'instance' | 'volume';
export type Consistency = 'frozen' | 'crash' | 'stopped';

export interface BackupSubject {
  readonly kind: BackupKind;
  readonly id: string;
  readonly name: string;
  readonly project: string | null;
  /** The id of its newest backup. */
  readonly backup: string | null;
  readonly backedUp: string | null;
  readonly consistency: Consistency | null;
  /** Why it was not frozen, although it has a guest agent. */
  readonly note: string | null;
  /** Of the last attempt. */
  readonly error: string | null;
  readonly proven: string | null;
  readonly proofError: string | null;
  readonly notCovered: string | null;
  readonly backupIsOld: boolean;
  readonly proofIsOld: boolean;
}

export interface BackupStatus {
  readonly repository: string;
  readonly running: boolean;
  readonly lastRun: string | null;
  /** When `restic check` last ended. Damage is among `errors`. Absent from hosts that run 0.2.0. */
  readonly lastCheck?: string | null;
  /** The number of images that had a backup after the last run. Their failures are among `errors`. */
  readonly images?: number | null;
  /** When a restore of the control plane put retention on hold. Absent from hosts that run 0.2.0. */
  readonly retentionHeldSince?: string | null;
  /** Why the last run postponed retention. */
  readonly retentionPostponed?: string | null;
  /** Of the last run as a whole. */
  readonly errors: readonly string[];
  readonly subjects: readonly BackupSubject[];
}

export interface ListedBackup extends Pick<BackupSubject, 'id' | 'name' | 'project' | 'consistency'> {
  readonly kind: BackupKind | 'image';
  readonly backup: string;
  readonly takenAt: string;
  /** The deployment that took it. */
  readonly cloud: string;
  readonly volumes: readonly { readonly id: string; readonly name: string }[];
}

export interface RestoreRequest {
  readonly kind: 'instance' | 'volume' | 'image' | 'project';
  readonly wanted: string;
  /** Seconds since the epoch. */
  readonly before?: number | undefined;
  readonly into?: string | undefined;
  readonly name?: string | undefined;
}

export interface Restored {
  readonly kind: 'instance' | 'volume' | 'image';
  readonly id: string;
  readonly name: string;
  /** Its id. */
  readonly project: string;
  readonly backup: string;
  readonly started: boolean;
}

export interface JobResult {
  readonly errors: readonly string[];
  readonly restored?: readonly Restored[];
}

export interface Expiry {
  readonly repository: string;
  readonly expired: readonly ListedBackup[];
  /** The number of disk layers that no other backup uses. */
  readonly layers: number;
  /** The number of this cloud's backups that stay. */
  readonly kept: number;
  /** False in a dry run. */
  readonly removed: boolean;
}

export function needsAttention({ error, proofError, backupIsOld, proofIsOld }: BackupSubject): boolean {
  return error !== null || proofError !== null || backupIsOld || proofIsOld;
}
