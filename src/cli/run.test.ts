// The command line as a whole, in memory: exit codes, what goes to which stream, help, suggestions, completion.
import { describe, expect, it } from 'vitest';

import { fakeWorld } from './fake-world.ts';
import { runCli } from './run.ts';
import type { World } from './world.ts';

async function hastack(line: string, overrides: Partial<World> = {}, disk: Readonly<Record<string, string>> = {}) {
  const world = fakeWorld(overrides);
  for (const [path, text] of Object.entries(disk)) world.disk.set(path, text);
  const code = await runCli(line === '' ? [] : line.split(' '), world);
  return { code, out: world.printed.out, err: world.printed.err, disk: world.disk };
}

/** The commands on a help page. */
async function namesOn(page: string): Promise<readonly string[]> {
  const { out } = await hastack(page);
  return [...out.matchAll(/^ {2}([a-z][a-z-]*) {2,}[A-Z]/gm)].map(([, name = '']) => name);
}

const terminal = { stdout: { write: () => undefined, isTTY: true, columns: 80 } };

describe('usage errors', () => {
  it.each([
    ['chek', 'unknown command `chek`; did you mean `check`?', 'hastack --help'],
    ['check --explian', 'unknown flag `--explian`; did you mean `--explain`?', 'hastack check --help'],
    ['check a.yaml b.yaml', '`b.yaml` is one argument too many', 'hastack check --help'],
    ['completion tcsh', 'SHELL `tcsh`: is not one of bash, zsh, fish', 'hastack completion --help'],
    ['completion', 'SHELL is missing', 'hastack completion --help'],
    ['init --preset', '--preset needs a value', 'hastack init --help'],
    ['check -x', 'unknown flag `-x`', 'hastack check --help'],
  ])('%s: exit 2, says what and where the help is', async (line, message, page) => {
    const { code, out, err } = await hastack(line);
    expect(code).toBe(2);
    expect(out).toBe('');
    expect(err).toContain(message);
    expect(err).toContain(page);
  });

  it('are JSON on standard output with --json, wherever the flag stands', async () => {
    for (const line of ['--json chek', 'chek --json']) {
      const { code, out, err } = await hastack(line);
      expect(code).toBe(2);
      expect(err).toBe('');
      expect(JSON.parse(out)).toMatchObject({ error: { code: 'usage', exitCode: 2 } });
    }
  });
});

describe('words of other tools', () => {
  it.each([
    ['destroy', '`hastack lab down`'],
    ['reset cluster.yaml', '`hastack lab down`'],
    ['help host add', 'under hosts in the spec'],
    ['host delete ctl1', '`hastack host remove HOST`'],
    ['apply --dry-run', '`hastack plan`'],
    ['apply --auto-approve', '--yes'],
    ['check -y', '--yes'],
    ['plan -o json', '--json'],
    ['check -f mine.yaml', '`hastack check cluster.yaml`'],
    ['status -w', '--watch'],
    ['apply --tags galera', '--limit'],
  ])('%s is answered with %s', async (line, answer) => {
    const { code, err } = await hastack(line);
    expect(code).toBe(2);
    expect(err.split('\n')[1]).toContain(answer);
    expect(err).not.toContain('did you mean');
  });

  it('work where they mean the same', async () => {
    expect(await hastack('validate nowhere.yaml')).toEqual(await hastack('check nowhere.yaml'));
    const { code, disk } = await hastack('-y init');
    expect(code).toBe(0);
    expect(disk.has('cluster.yaml')).toBe(true);
  });
});

describe('a misspelt command', () => {
  const CHANGING = ['apply', 'recover', 'restore', 'backup', 'verify', 'drill', 'rehearse'];

  it.each([...CHANGING, 'lab down', 'lab wipe', 'lab power', 'host replace', 'state pull'])(
    'is never taken for one that changes something: %s',
    async (name) => {
      const typos = [name.slice(0, -1), `${name}s`, name.replace(/^(.)(.)/, '$2$1')];
      for (const typo of typos.filter((each) => each !== 'backups')) {
        const { code, err } = await hastack(typo);
        expect(code, typo).toBe(2);
        expect(err).not.toContain('did you mean');
      }
    },
  );

  it('only gets the help of the group when it is `backups`', async () => {
    const { out, err } = await hastack('backups');
    expect(out + err).toMatch(/status.*list.*run.*prove.*restore/s);
  });

  it.each([
    ['stauts', 'status'],
    ['simulat', 'simulate'],
    ['lab statsu', 'status'],
  ])('%s is %s', async (typo, meant) => {
    expect((await hastack(typo)).err).toContain(`did you mean \`${meant}\`?`);
  });
});

describe('exit codes', () => {
  it('are 1 for every error with --detailed-exitcode, whose 2 means changes', async () => {
    expect((await hastack('plan nowhere.yaml')).code).toBe(2);
    expect((await hastack('plan nowhere.yaml --detailed-exitcode')).code).toBe(1);
    expect((await hastack('plan --detailed-exitcod')).code).toBe(2);
    const { out } = await hastack('plan nowhere.yaml --detailed-exitcode --json');
    expect(JSON.parse(out)).toMatchObject({ error: { exitCode: 1 } });
  });

  it('refuse flags that say what is acted on where they would be ignored', async () => {
    const { code, err } = await hastack('check --limit ctl1');
    expect(code).toBe(2);
    expect(err).toContain('--limit has no effect here');
  });
});

describe('help', () => {
  it('is printed for no arguments, with commands and exit codes', async () => {
    const { code, out } = await hastack('');
    expect(code).toBe(0);
    expect(out).toContain('EXIT CODES');
    expect(out).not.toContain('internal-');
  });

  it('has examples on the page of every command', async () => {
    const commands = await namesOn('--help-all');
    expect(commands).toEqual(expect.arrayContaining(['check', 'lab', 'internal-probe']));
    for (const name of commands) {
      const page = await hastack(`${name} -h`);
      expect(page.code).toBe(0);
      expect(page.out, name).toMatch(/^(EXAMPLES|COMMANDS)$/m);
    }
  });

  it('lists every command once', async () => {
    const names = await namesOn('--help');
    expect(names.length).toBeGreaterThan(15);
    expect(names).toEqual([...new Set(names)]);
  });

  it('shows flags with their values and letters', async () => {
    expect((await hastack('plan --help')).out).toMatch(/^ {6}--out FILE {2,}\S/m);
    expect((await hastack('init --help')).out).toMatch(/^ {2}-o, --output FILE {2,}\S/m);
  });

  it.each([
    ['help', '--help'],
    ['help plan', 'plan --help'],
    ['help lab cut', 'lab cut --help'],
    ['version', '--version'],
    ['-V', '--version'],
  ])('%s is %s', async (word, flag) => {
    const asked = await hastack(word);
    expect(asked).toEqual(await hastack(flag));
    expect(asked).toMatchObject({ code: 0, err: '' });
  });

  it('names the version', async () => {
    expect(await hastack('--version')).toMatchObject({ code: 0, out: '1.2.3\n' });
  });

  it('and hints write commands as the user started the program', async () => {
    const env = { HASTACK_CALLED: './hastack' };
    const { out } = await hastack('plan --help', { env });
    expect(out).toContain('\n  ./hastack plan --lab ');
    expect(out).not.toMatch(/(?<!\/)hastack /);
    expect((await hastack('aply', { env })).err).toContain('`./hastack --help`');
    expect((await hastack('check nowhere.yaml', { env })).err).toContain('./hastack init');
    expect((await hastack('aply')).err).toContain('`hastack --help`');
  });
});

describe('colour', () => {
  it.each([
    ['', {}, true],
    ['', { NO_COLOR: '1' }, false],
    ['', { TERM: 'dumb' }, false],
    [' --no-color', {}, false],
  ])('check -h%s with %j on a terminal: %s', async (flag, env, colored) => {
    let out = '';
    const stdout = { ...terminal.stdout, write: (text: string) => void (out += text) };
    await hastack(`check -h${flag}`, { env, stdout });
    expect(out.includes('\u001B[')).toBe(colored);
  });
});

describe('init', () => {
  it.each(['three-controllers', 'two-node-drbd'])('writes a spec of %s', async (name) => {
    const { code, disk } = await hastack(`init --preset ${name}`);
    expect(code).toBe(0);
    const { checkSpec } = await import('../spec/check.ts');
    const { findings } = checkSpec(disk.get('cluster.yaml') ?? '', 'cluster.yaml');
    expect(findings.filter(({ severity }) => severity === 'critical')).toEqual([]);
  });

  it('never overwrites a file', async () => {
    const { code, err, disk } = await hastack('init --yes', {}, { 'cluster.yaml': 'mine' });
    expect(code).toBe(1);
    expect(err).toContain('cluster.yaml exists');
    expect(disk.get('cluster.yaml')).toBe('mine');
  });
});

describe('completion', () => {
  const spec = { 'cluster.yaml': 'hosts:\n  ctl1: {}\n  ctl2: {}\nnetworks: { data: {} }\n' };
  const proposals = async (words: readonly string[], disk: Readonly<Record<string, string>> = spec) => {
    const world = fakeWorld();
    for (const [path, text] of Object.entries(disk)) world.disk.set(path, text);
    await runCli(['internal-complete', '--', ...words], world);
    return world.printed.out
      .split('\n')
      .filter((line) => line !== '')
      .map((line) => line.split('\t')[0]);
  };

  it('proposes commands, but not those for hastack itself', async () => {
    expect(await proposals([''])).toEqual(expect.arrayContaining(['check', 'init']));
    expect(await proposals(['int'])).toEqual([]);
  });

  it('proposes flags and shells', async () => {
    expect(await proposals(['check', '--ex'])).toEqual(['--explain']);
    expect(await proposals(['completion', 'b'])).toEqual(['bash']);
  });

  it('proposes hosts of the spec, also in a list, without those that stand there', async () => {
    expect(await proposals(['check', '--limit', 'ctl1,'])).toEqual(['ctl1,ctl2']);
  });

  it('proposes nothing, and does not fail, when the spec is broken or missing', async () => {
    expect(await proposals(['check', '--limit', ''], { 'cluster.yaml': 'hosts: [' })).toEqual([]);
    expect(await proposals(['check', '--limit', ''], {})).toEqual([]);
  });

  it.each(['bash', 'zsh', 'fish'])('prints a script for %s that asks the program', async (shell) => {
    const { code, out } = await hastack(`completion ${shell}`);
    expect(code).toBe(0);
    expect(out).toContain('internal-complete --');
  });
});
