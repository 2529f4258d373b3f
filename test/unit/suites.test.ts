// Every test file of the repository is run by `npm test` or `npm run test:full`.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, it } from 'vitest';
import { BENCH_MODULES } from '../real/support/backup-programs.ts';

interface Part {
  readonly project?: string;
  readonly env?: Readonly<Record<string, string>>;
}

const { allParts, rowsOf } = await import(join(import.meta.dirname, '../../scripts/suites/parts.mjs'));
const { readRecord } = await import(join(import.meta.dirname, '../../scripts/suites/record.mjs'));
const PARTS: readonly Part[] = allParts();
const rowsIn = (parts: readonly Part[]): readonly string[] => parts.flatMap((part): string[] => rowsOf(part));
const output = (program: string, ...words: string[]): string => execFileSync(program, words, { encoding: 'utf8' });
const text = (path: string): string => readFileSync(path, 'utf8');
const FILES = output('git', 'ls-files', '--cached', '--others', '--exclude-standard').split('\n');

it('runs every TypeScript and JavaScript test file', () => {
  const found = JSON.parse(output('node_modules/.bin/vitest', 'list', '--filesOnly', '--json')) as {
    readonly file: string;
    readonly projectName: string;
  }[];
  const named = new Set(rowsIn(PARTS).map((row) => join(process.cwd(), row)));
  const run = found
    .filter(({ file, projectName }) => named.has(file) || PARTS.some(({ project }) => project === projectName))
    .map(({ file }) => file);
  const tests = FILES.filter((path) => /\.(?:test|spec)\.[cm]?[jt]sx?$/.test(path));
  expect(run.toSorted()).toEqual(tests.map((path) => join(process.cwd(), path)).toSorted());
  expect(rowsIn(PARTS).filter((row) => row.endsWith('.test.ts') && !tests.includes(row))).toEqual([]);
});

it('runs every Python test file, from a TypeScript test of its component or with the backup programs', () => {
  const modules = FILES.filter((path) => /^(?:src|test|scripts)\/.*\.py$/.test(path)).filter(
    (path) => basename(path).startsWith('test_') || /^ +def test_/m.test(text(path)),
  );
  const isRun = (path: string): boolean => {
    const module = basename(path, '.py');
    if (path.startsWith('src/components/backups/') && BENCH_MODULES.includes(module)) return true;
    const folder = join(path, '../..');
    const mention = new RegExp(`['/]${module}(?:\\.py)?'`);
    return FILES.some((test) => test.startsWith(folder) && test.endsWith('.test.ts') && mention.test(text(test)));
  };
  expect(modules).toContain('src/components/backups/testing/test_ceph.py');
  expect(modules.filter((path) => !isRun(path))).toEqual([]);
});

it('deploys twins for every file that skips without them', () => {
  const deployed = rowsIn(PARTS.filter(({ env }) => env?.['HASTACK_DEPLOY'] !== undefined));
  const needing = FILES.filter((path) => /^test\/real\/.*\.test\.ts$/.test(path)).filter((path) =>
    text(path).includes('skipIf(TWINS === undefined'),
  );
  expect(needing).toContain('test/real/galera-quorum.test.ts');
  expect(
    needing.filter((path) => !deployed.includes(path)),
    'add them to test/real/specs/twins.json',
  ).toEqual([]);
});

it('can read the tracked record', () => {
  expect([...readRecord().keys()]).toContain('test/real/repairs.test.ts');
});
