// hastack audit on real files: exit codes, formats, baseline, explain.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { initText } from '../spec/init.ts';
import { fakeWorld } from './fake-world.ts';
import { runCli } from './run.ts';

let cwd = '';
beforeAll(() => {
  cwd = mkdtempSync(join(tmpdir(), 'hastack-audit-'));
  writeFileSync(join(cwd, 'my.cnf'), '[mysqld]\ninnodb_doublewrite = 0\n');
  writeFileSync(join(cwd, 'slow.cnf'), '[mysqld]\nwsrep_sst_method = rsync\n');
  writeFileSync(join(cwd, 'notes.txt'), 'nothing\n');
  writeFileSync(join(cwd, 'cluster.yaml'), initText('three-controllers', {}));
});
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

async function hastack(line: string, disk: Readonly<Record<string, string>> = {}) {
  const world = fakeWorld({ cwd });
  for (const [path, text] of Object.entries(disk)) world.disk.set(path, text);
  // A spec is read from the disk, by its path from where the program was started.
  const words = line.split(' ').map((word) => (word === 'cluster.yaml' ? join(cwd, word) : word));
  const code = await runCli(words, world);
  return { code, out: world.printed.out, err: world.printed.err, disk: world.disk };
}

describe('hastack audit', () => {
  it('names a file that it was given beside others and does not know', async () => {
    writeFileSync(join(cwd, 'words.txt'), 'nothing of interest\n');
    expect((await hastack('audit . words.txt')).err).toContain('not judged: words.txt: it is no configuration');
    expect((await hastack('audit .')).err).not.toContain('words.txt');
  });

  it.each([
    ['audit my.cnf', 1],
    ['audit slow.cnf', 0],
    ['audit slow.cnf --strict', 1],
    ['audit notes.txt', 2],
    ['audit nowhere', 2],
    ['audit', 2],
    ['audit my.cnf --assume rabbit', 2],
    ['audit --explain XX99', 2],
    ['audit --explain db12', 0],
    ['audit --spec cluster.yaml', 0],
    ['audit --spec cluster.yaml --strict', 0],
    ['audit --spec cluster.yaml my.cnf', 2],
    ['audit my.cnf --hosts', 2],
    ['audit --spec cluster.yaml --lab', 2],
  ])('%s: exit %d', async (line, code) => {
    expect((await hastack(line)).code).toBe(code);
  });

  it.each([
    ['audit --hosts', {}],
    ['audit', { 'cluster.yaml': '' }],
  ])('%s reads ./cluster.yaml', async (line, disk) => {
    // The spec is loaded from the real working directory, which has none.
    expect((await hastack(line, disk)).err).toMatch(/cluster\.yaml.*does not exist/);
  });

  it('prints one JSON document with the keys of the contract', async () => {
    const { out } = await hastack('audit my.cnf --json');
    const { findings, undecided } = JSON.parse(out);
    expect(undecided).toEqual([]);
    expect(findings).toHaveLength(1);
    expect(findings[0]).toMatchObject({
      rule: 'DB12',
      severity: 'critical',
      at: { file: 'my.cnf', line: 2, column: 1 },
    });
  });

  it('prints a patch and writes nothing', async () => {
    expect((await hastack('audit my.cnf --fix')).out).toBe(
      '--- my.cnf\n+++ my.cnf\n@@ -2,1 +2,1 @@\n-innodb_doublewrite = 0\n+innodb_doublewrite = ON\n',
    );
  });

  it('writes a baseline and keeps to it', async () => {
    const { disk } = await hastack('audit my.cnf --write-baseline known.json');
    const { code, out } = await hastack('audit my.cnf --baseline known.json', {
      'known.json': disk.get('known.json') ?? '',
    });
    expect(code).toBe(0);
    expect(out).toContain('(1 set aside)');
    expect((await hastack('audit my.cnf --baseline known.json', { 'known.json': 'x' })).code).toBe(2);
  });

  it('says how a spec is audited when one is given as a file', async () => {
    expect((await hastack('audit cluster.yaml')).err).toMatch(/hastack audit --spec \S*cluster\.yaml \[--hosts\]/);
  });

  it('explains a rule', async () => {
    expect((await hastack('audit --explain DB12')).out).toContain('# DB12: Doublewrite is off');
  });
});

describe('messages that came with the configuration', () => {
  const file = '[mysqld]\nwsrep_sst_method = rsync\n';
  const message = '2026-11-20 10:00:00 0 [ERROR] WSREP: It may not be safe to bootstrap the cluster from this node.\n';

  it.each([
    ['in a file beside it', { 'a.cnf': file, 'a.log': message }, { file: 'a.log', line: 1 }],
    ['in the same text', { 'question.txt': file + message }, { file: 'question.txt', line: 3 }],
  ])('are explained, and are no finding: %s', async (_, files, at) => {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
    const line = `audit ${Object.keys(files).join(' ')}`;
    const { code, out } = await hastack(line);
    expect([code, out]).toEqual([0, expect.stringContaining(`${at.file}:${at.line}: bootstrap refused`)]);
    const report: unknown = JSON.parse((await hastack(`${line} --json`)).out);
    expect(report).toMatchObject({ messages: [{ signature: 'galera.not-safe-to-bootstrap', at }] });
  });
});
