// For `check`: that nothing backs the cluster up. Without `backups` in the spec, the journals of runs tell.
import { join } from 'node:path';
import { backedUpSince } from '../operations/runs/flow.ts';
import type { Finding } from '../model/finding.ts';
import type { SpecCheck } from '../spec/check.ts';
import { BACKUPS_OFF } from '../spec/wizard/still-off.ts';

/** A weekly backup that ran late still counts. */
const DAYS = 8;

export function backupFindings(
  { cluster, keyPositionOf }: SpecCheck,
  stateRoot: string,
  now: number,
): readonly Finding[] {
  if (cluster?.backups !== undefined) return [];
  try {
    if (backedUpSince(join(stateRoot, 'runs'), now - DAYS * 86_400_000)) return [];
  } catch {
    // The journals may be closed to this user, and `check` has to work without them.
    return [];
  }
  return [
    {
      ...BACKUPS_OFF,
      rule: 'spec.protection-off',
      severity: 'info',
      message: `No backup was taken from this machine in the last ${DAYS} days.`,
      at: keyPositionOf(['cluster']),
      source: 'hastack runs',
    },
  ];
}
