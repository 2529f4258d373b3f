import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { borrowedRoles } from './borrowed-roles.ts';
import { givenRights } from './given-rights.ts';
import { continuedAttempt } from './restore-attempt.ts';
import { writePrivate } from './state-directory.ts';

it.each([
  ['borrowed-roles/ab.json', borrowedRoles],
  ['cloud-rights.json', givenRights],
  ['restore.json', (root: string) => continuedAttempt(root, { backup: 'b', only: [] }, 0)],
])('names a damaged %s without quoting or changing it', (name, read) => {
  const root = mkdtempSync(join(tmpdir(), 'hastack-state-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const file = join(root, name);
  writePrivate(file, '{"key": hunter2}');
  expect(() => read(root)).toThrow(`${file} is damaged`);
  expect(() => read(root)).not.toThrow('hunter2');
  expect(readFileSync(file, 'utf8')).toBe('{"key": hunter2}');
});

it.each([
  ['borrowed-roles/ab.json', '{"pid": 1}', borrowedRoles],
  ['cloud-rights.json', '{}', givenRights],
  ['cloud-rights.json', '[null]', givenRights],
])('names a %s that holds %s', (name, text, read) => {
  const root = mkdtempSync(join(tmpdir(), 'hastack-state-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  writePrivate(join(root, name), text);
  expect(() => read(root)).toThrow(`${name} is damaged: its fields`);
});
