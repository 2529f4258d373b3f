// scripts/test.mjs with real Git and vitest, in a scratch repository whose "real" tests take milliseconds.
// Its twins `east` and `west` are only names: the global set-up logs each deployment.
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';

const { due } = await import(join(import.meta.dirname, '../../scripts/suites/select.mjs'));
const { partResults } = await import(join(import.meta.dirname, '../../scripts/suites/verdict.mjs'));

const RECORD = 'test/real/record.tsv';
const PASSES = "it('works', () => {});";
const PROJECT = {
  '.gitignore': 'node_modules\n*.log\n',
  'package.json': '{ "type": "module" }',
  'vitest.config.js': `export default { test: { globals: true, name: 'real', globalSetup: ['deploy.js'] } };`,
  'deploy.js': `import { appendFileSync } from 'node:fs';
    export const setup = () => appendFileSync('deployed.log', process.env.HASTACK_DEPLOY + ' ');`,
  'test/real/specs/twins.json': JSON.stringify({ east: { tests: ['one', 'both'] }, west: { tests: ['both'] } }),
  'test/real/one.test.ts': PASSES,
  'test/real/both.test.ts': PASSES,
  'test/real/alone.test.ts': `${PASSES} it('other', () => {});`,
};
const ENV = { PATH: process.env['PATH'] };
let root: string;

describe('the runner', () => {
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'hastack-runner-'));
    for (const path of ['scripts/test.mjs', 'scripts/suites', 'scripts/write-atomically.mjs'])
      cpSync(path, join(root, path), { recursive: true });
    symlinkSync(realpathSync('node_modules'), join(root, 'node_modules'));
    git('init', '-q');
    commit(PROJECT);
  });
  afterEach(() => rmSync(root, { recursive: true }));

  it('records a file as passed once it has passed on all its twins, and does not repeat it', () => {
    const first = commit({});
    expect(open()).toEqual(['alone', 'both', 'one']);
    expect(runner('--full', 'east').status).toBe(0);
    expect(row('one')).toEqual(['passed', first, expect.stringMatching(/^\d+$/), '0', first, expect.any(String)]);
    expect([row('both')[0], row('alone')[0]]).toEqual(['partial', 'never recorded']);
    commit({});
    expect(open()).toEqual(['alone', 'both']);
    expect(runner('--full', '--since', 'HEAD', 'one', 'test/real/both.test.ts').stdout).toMatch(
      /\n1 passed, 0 failed\n$/,
    );
    expect([read('deployed.log'), ...row('both').slice(0, 2)]).toEqual(['east west ', 'passed', first]);

    const second = commit({ 'test/real/one.test.ts': "it('works', () => expect(1).toBe(2));" });
    expect([open(), open('--since', first)]).toEqual([['alone', 'both', 'one'], ['alone']]);
    expect(runner('--full', 'one')).toMatchObject({ status: 1, stdout: expect.stringContaining('works: expected 1') });
    expect(row('one')).toEqual(['failed', second, expect.any(String), '0', first, expect.any(String)]);
    expect(open('--since', first)).toEqual(['alone', 'one']);
  });

  it('keeps the files that passed before it was killed', async () => {
    // Whichever file runs second waits for the runner to die.
    const waits = `import { appendFileSync, readFileSync } from 'node:fs';
      it('works', { timeout: 60_000 }, async () => {
        appendFileSync('started.log', '.');
        while (readFileSync('started.log', 'utf8') === '..') await new Promise((done) => setTimeout(done, 50));
      });`;
    commit({ 'test/real/one.test.ts': waits, 'test/real/both.test.ts': waits, [RECORD]: '' });
    const child = spawn('node', ['scripts/test.mjs', '--full', 'east'], { cwd: root, env: ENV, stdio: 'ignore' });
    const ended = once(child, 'exit');
    await expect.poll(() => read(RECORD), { timeout: 60_000 }).toContain('east=passed');
    child.kill('SIGTERM');
    expect(await ended).toEqual([143, null]);
    expect(read(RECORD).match(/east=\w+/g)).toEqual(['east=passed']);
  });

  it.each<[string, string[], Record<string, string>]>([
    ['-t runs only some tests', ['-t', 'works'], {}],
    ['there are uncommitted changes', [], { 'new.ts': '' }],
  ])('records nothing if %s', (reason, words, files) => {
    write(files);
    const { status, stdout } = runner('--full', 'alone', ...words);
    expect([status, stdout]).toEqual([0, expect.stringContaining(`not recorded: ${reason}`)]);
    expect(() => read(RECORD)).toThrow('ENOENT');
  });

  it('records nothing if the checkout moves during a test', () => {
    const moves = 'git -c user.name=test -c user.email=test@example.org commit -qam moved';
    commit({
      'test/real/alone.test.ts': `import { execSync } from 'node:child_process';
        it('works', () => void execSync('echo >>deploy.js; ${moves}'));`,
    });
    expect(runner('--full', 'alone').stdout).toContain('not recorded: the checkout has moved');
    expect(() => read(RECORD)).toThrow('ENOENT');
  });

  it('fails a skip in a part of npm test, and leaves the checkout clean', () => {
    commit({ 'test/real/small-cloud.test.ts': `${PASSES} it.skip('later', () => {});` });
    const { status, stdout } = runner('cloud');
    expect([status, git('status', '--porcelain')]).toEqual([1, '']);
    expect(stdout).toMatch(/later: skipped.*\n\n1 passed, 1 failed\n$/);
  });

  it('counts skips in the long parts, but fails files that run nothing, break in a hook or do not load', () => {
    const files = {
      some: `${PASSES} it.skip('later', () => {});`,
      none: "it.skip('later', () => {});",
      hook: `describe('a', () => { afterAll(() => { throw new Error('left behind'); }); ${PASSES} });`,
      broken: "import './missing.ts';",
    };
    const names = Object.keys(files);
    commit({
      ...Object.fromEntries(Object.entries(files).map(([name, text]) => [`test/real/${name}.test.ts`, text])),
      'test/real/specs/twins.json': JSON.stringify({ east: { tests: names } }),
    });
    expect(runner('--full', 'east').status).toBe(1);
    expect(names.map((name) => row(name)[0])).toEqual(['passed', 'failed', 'failed', 'failed']);
    expect(row('some')[3]).toBe('1');
  });

  it.each([
    [['--full', 'onee'], 'no such part or file: test/real/onee.test.ts'],
    [['--full', '--since', 'nowhere'], '--since nowhere: no such commit'],
    [['--since', 'HEAD'], '--since needs --full'],
    [['--fll'], "Unknown option '--fll'"],
  ])('refuses %j', (words, message) => {
    expect(runner(...words)).toMatchObject({ status: 2, stderr: expect.stringContaining(message) });
  });

  it('names the line of a damaged record', () => {
    write({ [RECORD]: 'header\n<<<<<<< HEAD\n' });
    expect(runner('--full', '--list')).toMatchObject({ status: 2, stderr: expect.stringContaining(`${RECORD}:2: `) });
  });
});

it('resumes with the set-up, then what it has not reached, then what failed', () => {
  const parts = [{ name: 'setup', prepares: true }, { name: 'failed' }, { name: 'passed' }, { name: 'new' }];
  const record = new Map(['failed', 'passed'].map((part) => [part, { runs: [{ part, result: part, commit: 'a' }] }]));
  expect(due(parts, record, () => true)).toEqual([parts[0], parts[3], parts[1]]);
  expect(due(parts, record, () => false)).toEqual(parts);
  expect(due([parts[0], parts[2]], record, () => true)).toEqual([]);
});

describe('the results of a part', () => {
  const passed = (file: string) => ({
    file: `test/real/${file}.test.ts`,
    seconds: 1,
    passed: 1,
    skipped: [],
    failures: [],
  });
  const [twins, unit] = [
    { name: 'east', files: ['a', 'b'], full: true },
    { name: 'unit', project: 'unit' },
  ];

  it.each<[string, object, number | undefined, object[], boolean[]]>([
    ['the deployment fails', twins, 1, [], [false, false]],
    ['time runs out in the second file', twins, undefined, [passed('a')], [true, false]],
    ['the teardown fails', twins, 1, [passed('a'), passed('b')], [false, false]],
    ['an error is unhandled', twins, 1, [passed('a'), { ...passed('b'), failures: ['x'] }, { unhandled: 'y' }], [false, false]],
    ['a project passes', unit, 0, [passed('a'), passed('b')], [true]],
    ['a project skips a test', unit, 0, [passed('a'), { ...passed('b'), skipped: ['x'] }], [false]],
    ['a project is cut short', unit, undefined, [passed('a')], [false]],
    ['a project has no tests', unit, 0, [], [false]],
    ['a command succeeds', { name: 'lint', command: ['true'] }, 0, [], [true]],
    ['a command cannot start', { name: 'lint', command: ['missing'] }, undefined, [], [false]],
  ])('when %s', (_, part, status, reports, expected) => {
    const results: { failures: string[] }[] = partResults(part, { status, seconds: 1, reports, filtered: false });
    expect(results.map(({ failures }) => failures.length === 0)).toEqual(expected);
  }); // prettier-ignore
});

function runner(...words: string[]) {
  return spawnSync('node', ['scripts/test.mjs', ...words], { cwd: root, env: ENV, encoding: 'utf8' });
}

/** The scratch repository's own files that `--list` shows. */
function open(...words: string[]): readonly string[] {
  return runner('--full', '--list', ...words).stdout.match(/(?<=^test\/real\/)(?:alone|both|one)\b/gm) ?? [];
}

/** Result, commit, seconds, skipped, last pass, runs. */
function row(name: string): readonly string[] {
  const line = read(RECORD)
    .split('\n')
    .find((each) => each.startsWith(`test/real/${name}.test.ts\t`));
  return line?.split('\t').slice(1) ?? [];
}

/** Commits every change, and returns the id of HEAD. */
function commit(files: Readonly<Record<string, string>>): string {
  write(files);
  git('add', '--all');
  if (git('status', '--porcelain') !== '')
    git('-c', 'user.name=test', '-c', 'user.email=test@example.org', 'commit', '-qm', 'change');
  return git('rev-parse', '--short=10', 'HEAD');
}

function write(files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
}

function read(path: string): string {
  return readFileSync(join(root, path), 'utf8');
}

function git(...words: string[]): string {
  return execFileSync('git', words, { cwd: root, env: ENV, encoding: 'utf8' }).trim();
}
