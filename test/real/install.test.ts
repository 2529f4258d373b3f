// The package: what `npm pack` puts into it, and that the program runs when it was installed from the packed file and
// from a git URL. Done on a copy of this working tree, in whose examples/ somebody has rehearsed and deployed.
// Needs npm; packages come from its cache when they are there.
// HASTACK_REHEARSE=1 also runs a rehearsal on twins with each installation.
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { linkedFiles } from '../support/links.js';

const REPOSITORY = resolve(import.meta.dirname, '../..');
const SECRETS = ['examples/.hastack/campus/identity.txt', 'examples/our-cloud.yaml', 'docs/.hastack/campus/openrc'];
const root = mkdtempSync(join(tmpdir(), 'hastack-install-'));
const copy = join(root, 'copy');
const elsewhere = join(root, 'elsewhere');

const run = (program: string, words: readonly string[], cwd = copy): string =>
  execFileSync(program, words, { cwd, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });

/** A repository with one commit: the files of this working tree, as they are now. */
beforeAll(() => {
  mkdirSync(elsewhere, { recursive: true });
  const listed = run('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], REPOSITORY).split('\0');
  for (const file of listed.filter((name) => name !== '' && name !== 'node_modules')) {
    if (existsSync(join(REPOSITORY, file))) cpSync(join(REPOSITORY, file), join(copy, file));
  }
  run('git', ['init', '--quiet']);
  run('git', ['add', '--all']);
  run('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.org', 'commit', '--quiet', '-m', 'test']);
});

afterAll(() => rmSync(root, { recursive: true, force: true }));

describe('the package', () => {
  let packed: readonly string[] = [];
  let file = '';

  beforeAll(() => {
    // Only for building: the packages of this working tree will do.
    symlinkSync(join(REPOSITORY, 'node_modules'), join(copy, 'node_modules'));
    for (const secret of SECRETS) {
      mkdirSync(dirname(join(copy, secret)), { recursive: true });
      writeFileSync(join(copy, secret), 'AGE-SECRET-KEY-1');
    }
    file = join(root, run('npm', ['pack', '--silent', '--pack-destination', root]).trim());
    packed = run('tar', ['tzf', file])
      .split('\n')
      .map((path) => path.replace(/^package\//, ''));
  });

  it('has the program, and nothing of what a cluster left beside the examples', () => {
    expect(packed).toEqual(expect.arrayContaining(['dist/main.js', 'scripts/setup.sh', 'LICENSE']));
    expect(packed.filter((path) => SECRETS.includes(path) || path.includes('.hastack'))).toEqual([]);
  });

  it('has the pages of rules and signatures, which are not tracked', () => {
    const pages = ['rules/README', 'rules/DB12', 'signatures/README', 'signatures/galera.non-primary'];
    expect(packed).toEqual(expect.arrayContaining(pages.map((page) => `docs/reference/${page}.md`)));
  });

  it('has every example', () => {
    const examples = run('git', ['ls-files', 'examples']).trim().split('\n');
    expect(examples.length).toBeGreaterThan(5);
    expect(packed).toEqual(expect.arrayContaining(examples));
  });

  it('has every page that its pages link to', () => {
    const pages = packed.filter((path) => path.endsWith('.md'));
    const links = pages.flatMap((page) =>
      linkedFiles(page, readFileSync(join(copy, page), 'utf8')).map((target) => ({ page, target })),
    );
    expect(links.length).toBeGreaterThan(20);
    const there = (target: string) => packed.some((path) => path === target || path.startsWith(`${target}/`));
    expect(links.filter(({ target }) => !there(target))).toEqual([]);
  });

  it('runs when it is installed from the packed file', () => {
    runsFrom('packed', file);
  });
});

it('runs when it is installed from a git URL', () => {
  runsFrom('git', `git+file://${copy}`);
});

/** Installs it, and uses it from a directory that has nothing to do with it. */
function runsFrom(name: string, source: string): void {
  const prefix = join(root, name);
  run('npm', ['install', '--prefix', prefix, '--prefer-offline', '--no-audit', '--no-fund', source], elsewhere);
  const hastack = (...words: readonly string[]) =>
    spawnSync(join(prefix, 'node_modules/.bin/hastack'), words, { cwd: elsewhere, encoding: 'utf8' });
  const spec = join(prefix, 'node_modules/hastack/examples/three-controllers.yaml');
  expect(hastack('check', spec)).toMatchObject({ status: 0, stderr: '' });
  expect(hastack('simulate', spec).stdout).toContain('Single points of failure');
  expect(hastack('audit', '--spec', spec)).toMatchObject({ status: 0, stderr: '' });
  writeFileSync(join(elsewhere, 'my.cnf'), '[mysqld]\nmax_conections = 100\n');
  expect(hastack('audit', 'my.cnf').stdout).toContain('max_connections');
  writeFileSync(join(elsewhere, 'db.log'), '2026-11-21 12:03:04 0 [ERROR] WSREP: failed to reach primary view\n');
  expect(hastack('doctor', 'db.log').stdout).toContain('galera.no-primary-view');
  expect(hastack('doctor', '--explain', 'galera.no-primary-view')).toMatchObject({ status: 0, stderr: '' });
  // As far as it goes without making anything: this machine is asked for the programs of the lab, and has none.
  const program = join(prefix, 'node_modules/hastack/dist/main.js');
  const rehearsal = spawnSync(process.execPath, [program, 'rehearse', '--state', join(root, 'state'), spec], {
    cwd: elsewhere,
    env: { PATH: '/nowhere' },
    encoding: 'utf8',
  });
  expect(`${rehearsal.stdout}${rehearsal.stderr}`).toContain('apt-get install -y --no-install-recommends');
  if (process.env['HASTACK_REHEARSE'] !== '1') return;
  cpSync(spec, join(elsewhere, 'cluster.yaml'));
  const { status, stdout, stderr } = hastack('rehearse', '--drills', 'vip-holder-off');
  expect(status, `${stdout}${stderr}`).toBe(0);
}
