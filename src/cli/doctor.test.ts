// hastack doctor on real files: exit codes, formats, hosts from directories, configuration beside the logs, explain.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { proseMarkup } from '../lib/markup.ts';
import { fakeWorld } from './fake-world.ts';
import { runCli } from './run.ts';

let cwd = '';
const FILES: Readonly<Record<string, string>> = {
  'dump/ctl1/var/log/mysql/error.log': '2026-11-21 12:03:04 0 [Note] WSREP: Received NON-PRIMARY.\n',
  'dump/ctl1/etc/mysql/mariadb.conf.d/60-galera.cnf':
    '[mariadbd]\nwsrep_on = ON\nwsrep_provider = /usr/lib/galera/libgalera_smm.so\nwsrep_cluster_address = gcomm://10.0.0.1,10.0.0.2\n',
  'dump/ctl2/var/log/mysql/error.log': '2026-11-21 12:03:05 0 [Note] WSREP: Received NON-PRIMARY.\n',
  'warn.log':
    'Nov 21 12:03:04 ctl1 haproxy[9]: Server nova/ctl2 is DOWN, reason: Layer4 timeout, check duration: 1001ms.\n',
  'quiet.log': '2026-11-21 12:03:04.123 9 INFO nova.compute [-] all is well\n',
  journal:
    '__CURSOR=s=1\n__REALTIME_TIMESTAMP=1795262584000000\n_HOSTNAME=ctl1\nSYSLOG_IDENTIFIER=kernel\nPRIORITY=3\nMESSAGE=Out of memory: Killed process 4711 (mariadbd) total-vm:1kB\n\n',
  'packed/logs.zip': 'PK\u0003\u0004',
  'timeless.log': 'WSREP: Received NON-PRIMARY.\nOut of memory: Killed process 4711 (mariadbd)\n',
  'odd.log': '21.XI.2026T12:03:04 <script>begun\n',
  'unknown.log': '2026-11-21 12:03:04.123 9 ERROR nova.compute [-] <script> gadget 4711 wobbles\n',
  'question.txt':
    'My haproxy.cfg:\n\n```\nlisten a\n  bind :80\n  server a 10.0.0.1:80\n```\n\nThe log:\n\n```\n[ALERT] 123/101010 (9) : Starting proxy a: cannot bind socket [0.0.0.0:80]\n```\n',
  'notes.txt': 'nothing of interest\n',
};

beforeAll(() => {
  cwd = mkdtempSync(join(tmpdir(), 'hastack-doctor-'));
  for (const [path, text] of Object.entries(FILES)) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  }
});
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

async function hastack(line: string) {
  const world = fakeWorld({ cwd });
  const code = await runCli(line.split(' '), world);
  return { code, out: world.printed.out, err: world.printed.err, disk: world.disk };
}

describe('hastack doctor', () => {
  it.each(['doctor --lab', 'doctor --hours 2', 'doctor --limit ctl1'])('%s reads ./cluster.yaml', async (line) => {
    expect(await hastack(line)).toMatchObject({ code: 2, err: expect.stringMatching(/cluster\.yaml.*does not exist/) });
  });

  it('asks for a path when there is no ./cluster.yaml', async () => {
    expect(await hastack('doctor')).toMatchObject({ code: 2, err: expect.stringContaining('PATH is missing') });
  });

  it('says why, when the only logs could not be unpacked', async () => {
    expect(await hastack('doctor packed')).toMatchObject({
      code: 2,
      err: expect.stringMatching(/logs.zip: .*unpack it first/),
    });
  });

  it.each([
    ['doctor dump', 1],
    ['doctor warn.log', 0],
    ['doctor warn.log --strict', 1],
    ['doctor quiet.log', 0],
    ['doctor notes.txt', 2],
    ['doctor nowhere', 2],
    ['doctor', 2],
    ['doctor quiet.log --zone tomorrow', 2],
    ['doctor --explain galera.nothing', 2],
    ['doctor --explain galera.non-primary', 0],
    ['doctor --schema', 0],
    ['doctor quiet.log --hours 2', 2],
    ['doctor quiet.log --lab', 2],
    ['doctor quiet.log --spec cluster.yaml', 2],
    ['doctor quiet.log cluster.yaml', 2],
    ['doctor nowhere.yaml', 2],
    ['doctor --spec cluster.yaml --hours none', 2],
  ])('%s: exit %d', async (line, code) => {
    expect((await hastack(line)).code).toBe(code);
  });

  it('prints one JSON document with the keys of the contract', async () => {
    const document = JSON.parse((await hastack('doctor dump --json')).out);
    expect(Object.keys(document)).toEqual([
      'findings',
      'undecided',
      'incidents',
      'unexplained',
      'guesses',
      'similar',
      'harmless',
      'noise',
      'configuration',
      'files',
    ]);
    expect(document.undecided).toEqual([]);
    expect(document.findings).toHaveLength(1);
    expect(document.findings[0]).toMatchObject({
      rule: 'galera.non-primary',
      severity: 'critical',
      at: { file: 'dump/ctl1/var/log/mysql/error.log', line: 1 },
      hosts: ['ctl1', 'ctl2'],
    });
    expect(document.configuration).toMatchObject([{ rule: 'DB02', host: 'ctl1' }]);
  });

  it('prints a JSON Schema that names every key', async () => {
    const schema = JSON.parse((await hastack('doctor --schema')).out);
    const document = JSON.parse((await hastack('doctor dump --json')).out);
    expect(schema.required).toEqual(Object.keys(document));
    for (const key of Object.keys(document.findings[0]))
      expect(schema.properties.findings.items.properties).toHaveProperty(key);
    for (const key of Object.keys(document.incidents[0]))
      expect(schema.properties.incidents.items.properties).toHaveProperty(key);
  });

  it('reads a journal export', async () => {
    const { out } = await hastack('doctor journal');
    expect(out).toContain('ctl1: out of memory, a process was killed: mariadbd, 2026-11-21T12:03:04.000Z');
    expect(out).toContain('[journal:6]');
  });

  it('takes times without a zone as of --zone', async () => {
    expect((await hastack('doctor warn.log --zone +01:00')).out).toContain('2026-11-21T11:03:04.000Z');
  });

  it('writes a page', async () => {
    const { disk, out } = await hastack('doctor dump --format html --output page.html');
    expect(out).toBe('');
    expect(disk.get('page.html')).toContain('Galera lost quorum here');
  });

  it.each([
    ['what it means', 'doctor dump', /means: +(.+)/],
    ['the command that helps', 'doctor dump', / hastack: (.+)/],
    ['the configuration', 'doctor dump', /60-galera\.cnf:\S+ (.+)/],
    ['what stayed unread', 'doctor warn.log odd.log', /needs (times .+)/],
    ['the zone that was taken', 'doctor warn.log --zone +01:00', /(taken as .+)/],
    ['an unknown error as it stands', 'doctor unknown.log', /(1 x .+)/],
    ['the messages in a question', 'audit question.txt', /Messages that came.+\n.+\n +(.+)/],
  ])('a page tells %s, as the terminal does', async (_what, line, pattern) => {
    const [text, page] = [(await hastack(line)).out, (await hastack(`${line} --format html`)).out];
    expect(text).toMatch(pattern);
    expect(page).toContain(proseMarkup(pattern.exec(text)?.[1] ?? ''));
    expect(page).not.toContain('<script');
  });

  it.each(['text', 'html'])('calls no event the cause where times are missing, in %s', async (format) => {
    const { out } = await hastack(`doctor timeless.log --format ${format}`);
    for (const said of ['1 critical incident', 'Galera lost quorum', 'out of memory']) expect(out).toContain(said);
    expect(out).not.toContain('probably the cause');
  });

  it('names a file that it was given beside a log and has left out', async () => {
    expect((await hastack('doctor warn.log notes.txt')).err).toMatch(/^not taken for a log: notes\.txt: .*\n$/);
  });

  it('reads standard input', async () => {
    const world = { ...fakeWorld({ cwd }), inputBytes: () => Readable.from([Buffer.from(FILES['journal'] ?? '')]) };
    expect(await runCli(['doctor', '-'], world)).toBe(1);
    expect(world.printed.out).toContain('[stdin:6]');
  });

  it('says that nothing was recognised', async () => {
    expect((await hastack('doctor notes.txt')).err).toContain('no log was recognised');
  });

  it('explains a signature, and names the one that was meant', async () => {
    expect((await hastack('doctor --explain galera.non-primary')).out).toContain(
      '# galera.non-primary: A member of Galera has no quorum',
    );
    expect((await hastack('doctor --explain galera.non-primry')).err).toContain('galera.non-primary');
  });
});
