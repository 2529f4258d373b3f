// A row of `hastack backups status`.
import type { BackupSubject } from '../../src/model/scheduled-backups.ts';

export function subject(given: Partial<BackupSubject>): BackupSubject {
  return {
    kind: 'instance',
    id: '6d2b1e40-0000-4000-8000-000000000001',
    name: 'web',
    project: 'shop',
    backup: '20260101T020000Z-0a1b2c',
    backedUp: '2026-01-01T02:00:00Z',
    consistency: 'frozen',
    note: null,
    error: null,
    proven: null,
    proofError: null,
    notCovered: null,
    backupIsOld: false,
    proofIsOld: false,
    ...given,
  };
}
