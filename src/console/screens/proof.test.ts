// The tile "Last backup" and the section on backups agree with the hosts.
import { expect, it } from 'vitest';
import { subject } from '../../../test/support/backup-status.ts';
import type { Backups } from '../contract/backups.ts';
import { EN } from '../texts/en.ts';
import { backupsSection } from './backups.ts';
import { proofTiles } from './proof.ts';

const NOW = '2026-01-02T07:00:00Z';
const KNOWN: Backups = {
  state: 'known',
  why: null,
  errors: [],
  restore: null,
  retentionHeldSince: null,
  subjects: [subject({ kind: 'control-plane' })],
};
const NONE_YET = { ...KNOWN, subjects: [subject({ backedUp: null })] };

it.each([
  [null, KNOWN, /yesterday/],
  [NOW, KNOWN, /today/],
  [null, NONE_YET, /never/],
  [null, { ...KNOWN, errors: ['the repository is down'] }, /yesterday.*backups status/],
  [null, { ...KNOWN, state: 'silent' }, /unknown/],
  [null, { ...KNOWN, state: 'not-kept' }, /never.*hastack backup takes one/],
] as const)('gives the newest backup of either kind: %#', (backup, scheduled, said) => {
  const tiles = proofTiles({ backup, restore: null, drills: [], scheduled: scheduled as Backups }, NOW, EN);
  expect(JSON.stringify(tiles).split(EN.proof.restore)[0]).toMatch(said);
});

it('calls backups current only when there is one, and retention is not on hold', () => {
  const acts = { mayAct: false, ask: () => undefined, restore: () => undefined };
  const said = (known: Backups): string =>
    JSON.stringify(backupsSection({ known, now: NOW, words: '', asked: undefined, texts: EN, ...acts }));
  expect(said(KNOWN)).toContain('"current"');
  expect(said(NONE_YET)).toContain('no backup yet');
  expect(said({ ...KNOWN, retentionHeldSince: NOW })).toMatch(/1 problem.*backups release/);
});
