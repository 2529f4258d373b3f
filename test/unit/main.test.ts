// The program as a process: what only a real one can show. Built once into a temporary directory.
import { execFileSync, spawn } from 'node:child_process';
import { copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

import { afterAll, beforeAll, describe, expect, it } from 'vitest';

const REPOSITORY = resolve(import.meta.dirname, '../..');
const root = mkdtempSync(join(tmpdir(), 'hastack-main-'));
const program = join(root, 'dist/main.js');

beforeAll(() => {
  execFileSync(process.execPath, [join(REPOSITORY, 'scripts/bundle.mjs'), join(root, 'dist')]);
  for (const file of ['package.json', 'node_modules']) symlinkSync(join(REPOSITORY, file), join(root, file));
});

afterAll(() => rmSync(root, { recursive: true, force: true }));

function run(command: string) {
  return new Promise<{ code: number | null; out: string; err: string }>((done) => {
    const child = spawn('bash', ['-c', command], {
      cwd: root,
      env: { ...process.env, H: `${process.execPath} ${program}` },
    });
    let out = '';
    let err = '';
    child.stdout.on('data', (chunk: Buffer) => (out += chunk.toString()));
    child.stderr.on('data', (chunk: Buffer) => (err += chunk.toString()));
    child.on('close', (code) => done({ code, out, err }));
  });
}

/** On a terminal of its own: each answer is typed when the text before it has appeared. */
function talk(command: string, answers: readonly (readonly [string, string])[]): Promise<string> {
  return new Promise((done) => {
    const { CI: _, ...env } = process.env;
    const child = spawn('script', ['-qec', `stty cols 120 rows 50; ${command}`, '/dev/null'], {
      cwd: root,
      env: { ...env, SHELL: '/bin/bash', TERM: 'xterm', H: `${process.execPath} ${program}` },
    });
    const left = [...answers];
    let all = '';
    let seen = 0;
    child.stdout.on('data', (chunk: Buffer) => {
      all += chunk.toString();
      const [next] = left;
      const at = next === undefined ? -1 : all.indexOf(next[0], seen);
      if (next === undefined || at < 0) return;
      left.shift();
      seen = at + next[0].length;
      child.stdin.write(`${next[1]}\r`);
    });
    child.on('close', () => done(all));
  });
}

/** Rules that have something to say about a spec. */
async function foundIn(file: string): Promise<readonly string[]> {
  const { findings } = JSON.parse((await run(`$H check --json ${file}`)).out) as { findings: { rule: string }[] };
  return findings.map(({ rule }) => rule);
}

describe('the program', () => {
  it('prints the version of package.json', async () => {
    const { version } = JSON.parse(readFileSync(join(REPOSITORY, 'package.json'), 'utf8')) as { version: string };
    expect(await run('$H --version')).toEqual({ code: 0, out: `${version}\n`, err: '' });
  });

  it('says nothing when the reader goes away', async () => {
    const { code, err } = await run('$H schema | { exec <&-; sleep 1; }; echo "${PIPESTATUS[0]}" >&2');
    expect({ code, err }).toEqual({ code: 0, err: '0\n' });
  });

  it('exits 2 with position-less error and hint for a spec that is not there', async () => {
    const { code, out, err } = await run('$H check nowhere.yaml');
    expect({ code, out }).toEqual({ code: 2, out: '' });
    expect(err).toMatch(/^error: .*nowhere\.yaml.*\n {2}hint: /);
  });

  it('says that the output could not be written, without a stack', async () => {
    expect(await run('$H schema > /dev/full')).toEqual({
      code: 1,
      out: '',
      err: 'error: cannot write the output: no space left on the device\n',
    });
  });

  it('exits 130 when it is interrupted while it waits', async () => {
    const command = '$H internal-probe < <(sleep 5) & sleep 0.7; kill -INT $!; wait $!';
    expect((await run(command)).code).toBe(130);
  });

  it('goes on watching when no host answers, keeps no journal of it, and ends with 0 when it is interrupted', async () => {
    const example = readFileSync(join(REPOSITORY, 'examples/three-controllers.yaml'), 'utf8');
    const ssh = `ssh: { user: root, config: ${join(root, 'ssh_config')} }`;
    writeFileSync(join(root, 'away.yaml'), example.replace(/^ssh: .*$/m, ssh));
    // No packet leaves this machine: the way to every host ends here.
    writeFileSync(join(root, 'ssh_config'), 'Host *\n  ProxyCommand false\n');
    expect((await run('$H status away.yaml')).code).toBe(3);
    const { code, out } = await run(`$H status --watch away.yaml >said & pid=$!
      for i in $(seq 400); do grep -q '^not healthy' said && break; sleep 0.1; done
      sleep 1; kill -INT $pid; wait $pid; code=$?; cat said; find .hastack -type f; exit $code`);
    expect(out).toMatch(/^unreachable: ctl1: .*\nunreachable: ctl2: .*\nunreachable: ctl3: /m);
    expect(out).toMatch(/^not healthy\n\.hastack\/\w+\/ssh\/config\n$/m);
    expect(code).toBe(0);
  }, 90_000);

  it('does not write over a file that is there', async () => {
    writeFileSync(join(root, 'cluster.yaml'), 'mine\n');
    expect((await run('$H init --yes')).code).toBe(1);
    expect(readFileSync(join(root, 'cluster.yaml'), 'utf8')).toBe('mine\n');
  });

  it('asks on a terminal, refuses a slip at its question, and writes a spec that passes check', async () => {
    const said = await talk('$H init -o asked.yaml', [
      ['How many servers', 'three'],
      ['is not a number of servers: write 3', '\u00153'],
      ['Their names', 'one two three'],
      ['management network', '192.168.7.21/24'],
      ['Their addresses', '192.168.7.21-22'],
      ['these are 2 addresses for 3 servers', '\u0015192.168.7.21-23'],
      ['The NIC with', ''],
      ['second network', ''],
      ['BMC addresses', '192.168.7.31-33'],
      ['Which protocol', ''],
      ['BMC user', 'root'],
      ['instance disks be stored', ''],
      ['The public VIP', '192.168.7.22'],
      ['is the address of two', '\u0015192.168.7.9'],
      ['The internal VIP', ''],
      ['name in your DNS', 'cloud.example.org'],
      ['the external network', ''],
      ['external NIC of one, two and three', 'eno1'],
      ["router's address", ''],
      ['A free range there', ''],
      ['mail address for alerts', 'ops@example.org'],
      ['SMTP server', ''],
      ['nothing is not a server with its port', 'mail.example.org:587'],
      ['SMTP user', ''],
      ['for backups', 'nas:/backups'],
      ['is not a restic repository', '\u0015/srv/backups'],
      ['Limit SSH', ''],
      ['first project', ''],
      ['short name', 'attic'],
    ]);
    expect(said).toContain('wrote asked.yaml (3 hyperconverged servers)');
    expect(readFileSync(join(root, 'asked.yaml'), 'utf8')).toMatch(
      /^cluster: attic$[^]*public: .*192\.168\.7\.9, name: cloud\.example\.org[^]* two: +\{.*192\.168\.7\.22 /m,
    );
    expect(said).toContain('from eno1 to a bridge on it');
    expect(said).toContain('create backups.key');
    writeFileSync(join(root, 'backups.key'), 'sesame\n', { mode: 0o600 });
    expect(await foundIn('asked.yaml')).toEqual(['spec.no-recipients', 'spec.alerts-unheard']);
  }, 60_000);

  it('asks somebody with eight servers what they are for, and for two networks', async () => {
    const said = await talk('$H init -o eight.yaml', [
      ['How many servers', '8'],
      ['Which roles', ''],
      ['Their names', ''],
      ['management network', '10.0.0.0/22'],
      ['Their addresses', '10.0.0.31-38'],
      ['The NIC with', 'enp1s0f0'],
      ['second network', '10.0.2.0/24'],
      ['overlaps 10.0.0.0/22', '\u001510.0.8.0/24'],
      ['addresses on the data network', '10.0.8.31-38'],
      ['NIC of the data network', 'enp1s0f1'],
      ['BMC addresses', ''],
      ['every empty disk of ctl1, ctl2 and ctl3', ''],
      ['The public VIP', ''],
      ['The internal VIP', ''],
      ['name in your DNS', ''],
      ['the external network', '203.0.113.0/24'],
      ['external NIC of ctl1, ctl2 and ctl3', 'enp1s0f0.120'],
      ["router's address", ''],
      ['A free range there', '203.0.113.1-99'],
      ['203.0.113.1 is in it, the address of the router', '\u0015203.0.113.50-99'],
      ['mail address for alerts', ''],
      ['for backups', ''],
      ['Limit SSH', ''],
      ['first project', ''],
      ['short name', ''],
    ]);
    expect(said).toContain('wrote eight.yaml (3 controllers with storage, 5 compute hosts)');
    expect(await foundIn('eight.yaml')).toEqual([
      'spec.no-recipients',
      ...Array.from({ length: 3 }, () => 'spec.protection-off'),
    ]);
  }, 60_000);

  it('offers the DRBD pair for two servers', async () => {
    const known =
      '--names a,b --network 10.0.0.0/24 --addresses 10.0.0.1-2 --interface eno1 --data none --external none';
    const said = await talk(`$H init -o pair.yaml ${known} --dns-name none --mail none --project none --cluster pair`, [
      ['How many servers', '2'],
      ['as a DRBD pair', '\u001B[B'],
      ['address of a quorum device', '10.0.0.3'],
      ['BMC addresses', ''],
      ['a DRBD pair needs BMCs', '10.0.9.1-2'],
      ['Which protocol', ''],
      ['BMC user', ''],
      ['only empty disk', ''],
      ['The public VIP', ''],
      ['The internal VIP', ''],
      ['One more free address', ''],
      ['for backups', ''],
      ['Limit SSH', ''],
    ]);
    expect(said).toMatch(/wrote pair\.yaml \(2 servers as a DRBD pair[^]*hastack state bmc pair\.yaml/);
  }, 60_000);

  it('leaves nothing behind when it is stopped while it asks', async () => {
    await talk('$H init -o stopped.yaml; echo "code $?"', [
      ['How many servers', '3'],
      ['Their names', '\u0003'],
      ['nothing was written', ''],
    ]);
    expect(existsSync(join(root, 'stopped.yaml'))).toBe(false);
  });

  it('writes commands in hints as its launcher was called', async () => {
    copyFileSync(join(REPOSITORY, 'hastack'), join(root, 'hastack'));
    writeFileSync(join(root, 'dist/.built'), '');
    expect((await run('./hastack aply')).err).toContain('`./hastack --help`');
    expect((await run('PATH=$PWD:$PATH; hastack aply')).err).toContain('`hastack --help`');
    expect((await run('$H aply')).err).toContain('`hastack --help`');
  });

  it('completes in bash', async () => {
    writeFileSync(join(root, 'hastack'), `#!/bin/sh\nexec ${process.execPath} ${program} "$@"\n`, { mode: 0o755 });
    const { out } = await run(`PATH=$PWD:$PATH; source <(hastack completion bash)
      COMP_WORDS=(hastack che) COMP_CWORD=1; _hastack; printf '%s\\n' "\${COMPREPLY[@]}"`);
    expect(out).toBe('check\n');
  });
});

it('--output writes into a pipe and through a link, and leaves both what they are', async () => {
  const { out } = await run(`printf '[mysqld]\\ninnodb_doublewrite = 0\\n' > my.cnf
    mkfifo pipe; timeout 20 cat pipe > piped & $H audit my.cnf --output pipe; wait
    touch report; ln -s report link; $H audit my.cnf --output link
    test -p pipe && test -L link && grep -l DB12 piped report`);
  expect(out).toBe('piped\nreport\n');
});

describe('long inputs', () => {
  it('audit finds the fault of every section', async () => {
    const sections = Array.from(
      { length: 12_000 },
      (_, at) => `listen s${at}\n bind :${1000 + at}\n server a 10.0.0.1:80 chek\n`,
    );
    writeFileSync(join(root, 'haproxy.cfg'), sections.join(''));
    const { out, err } = await run('$H audit haproxy.cfg --verbose');
    expect(out.match(/haproxy\.cfg:\d+:23: `chek`/g)).toHaveLength(12_000);
    expect(err).toBe('');
  });

  it('doctor counts the lines of a log that is read in large pieces', async () => {
    const quiet = '2026-11-21 10:00:00.000 7 INFO nova.compute.manager [-] Grüße\n'.repeat(150_000);
    const error = '2026-11-21 10:00:01.000 7 ERROR nova.scheduler.manager [-] NoValidHost: No valid host was found.\n';
    writeFileSync(join(root, 'nova.log'), quiet + error);
    expect((await run('$H doctor nova.log')).out).toContain('nova.log:150001');
  });
});
