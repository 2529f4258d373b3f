// What `hastack check` says of files as people type, copy and save them: one finding, at the place, with its cause.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it, vi } from 'vitest';
import type { Finding } from '../model/finding.ts';
import { checkSpec, requireCluster } from '../spec/check.ts';
import { initText } from '../spec/init.ts';
import { fakeWorld } from './fake-world.ts';
import { runCli } from './run.ts';

vi.setConfig({ testTimeout: 120_000 });

const folder = mkdtempSync(join(tmpdir(), 'hastack-text-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const GOOD = initText('three-controllers', {});

async function check(text: string, ...flags: readonly string[]) {
  const file = join(folder, 'cluster.yaml');
  writeFileSync(file, text);
  const world = fakeWorld();
  const code = await runCli(['check', ...flags, file], world);
  return { code, out: world.printed.out };
}

describe('a slip is told once, where it is', () => {
  it.each<readonly [why: string, from: string | RegExp, to: string, at: string, says: string, write: string]>([
    ['a colon without its space', 'cluster: ', 'cluster:', '3:8', 'no space after the colon of cluster', '"cluster: "'],
    ['the same before a host', 'ctl2: {', 'ctl2:{', '29:7', 'no space after the colon of ctl2', '"ctl2: "'],
    ['the same in braces', '{ cidr: 10.10.10', '{ cidr:10.10.10', '13:11', 'after the colon of cidr', '"cidr: "'],
    ['a brace that nobody closes', 'interface: bond0 }', 'interface: bond0', '13:9', 'The { that opens here', '}'],
    ['a bracket that nobody closes', '[control, network]', '[control, network', '28:18', 'The [ that opens here', ']'],
    [
      'a quote that nobody closes',
      'name: cloud',
      'name: "cloud',
      '20:61',
      'The " that opens here',
      'where the text ends',
    ],
    [
      'a brace too many',
      'data: 10.10.10.12 } }',
      'data: 10.10.10.12 } } }',
      '29:130',
      'This } closes nothing',
      'Remove it',
    ],
    [
      'a brace within a line',
      'power: b }',
      'power: b',
      '29:47',
      'The { that opens here',
      'column 67, before addresses',
    ],
    ['no opening bracket', '[control, network]', 'control, network]', '28:18', 'A [ is missing', 'column 18'],
    ['no comma', '10G,', '10G', '13:42', 'A comma is missing', 'before interface'],
    ['a comma behind a host', '10.10.10.12 } }', '10.10.10.12 } },', '29:129', 'comma separates nothing', 'Remove it'],
    ['no space in a free key', 'rack: r2', 'rack:r2', '29:49', 'after the colon of rack', '"rack: "'],
    ['no space in an only key', 'ssh: { user: root }', 'ssh:\n  user:root', '47:3', 'colon of user', '"user: "'],
    ['no space after a dash', /^/, 'dns:\n  -10.0.0.1\n', '2:3', 'no space after the dash', '"- "'],
    ['a host too far left', '  ctl2:', ' ctl2:', '29:2', '2 before ctl1', 'Write 2 spaces'],
    ['a full-width colon', 'cluster: ', 'cluster\uFF1A', '3:8', 'full-width', '": "'],
    ['a merge conflict', '  ctl2:', '<<<<<<< HEAD\n  ctl2:', '29:1', 'merge conflict', 'Keep one version'],
    ['a soft hyphen', 'rack: r2', 'rack: r1\u00AD', '29:57', 'U+00AD', 'Remove it'],
    ['a mark of direction', 'rack: r2', 'rack: r1\u200E', '29:57', 'U+200E', 'Remove it'],
    ['a secret with !', /^/, 'config: { keystone.conf: { a: { b: !x7 } } }\n', '1:36', 'for a tag', 'in quotes'],
    ['a host twice', '  ctl2:', '  ctl1:', '29:3', 'ctl1 is already in line 28', 'Keep one of them'],
    [
      'a second document',
      /$/,
      '---\ncluster: b\n',
      `${GOOD.split('\n').length}:1`,
      'A second document begins here',
      'Keep one cluster',
    ],
    ['a variable', '10.10.1.10,', '${VIP},', '20:43', '${VIP} is not filled in', 'envsubst'],
    ['a fence', /^/, '```yaml\n', '1:1', 'line of ```', 'Remove it'],
    ['a reserved character', 'campus', '@campus', '3:10', 'cannot begin with @', 'in quotes'],
    ['no hosts', /^ {2}ctl.*\n/gm, '', '27:1', 'There is nothing below hosts', 'hosts: { ctl1:'],
    ['a no-break space', 'address: 10.10.1.10', 'address:\u00A010.10.1.10', '20:42', 'U+00A0', 'Type a space'],
    ['one in a name', 'rack: r2', 'rack: r1\u200B', '29:57', 'U+200B', 'Remove it'],
    [
      'curly quotes',
      'cloud.example.org',
      '\u201Ccloud.example.org\u201D',
      '20:61',
      '\u201C is not a YAML quote',
      'straight quotes',
    ],
    [
      'a misspelt network',
      '  management: {',
      '  managment: {',
      '11:3',
      'none named management',
      'Write management here',
    ],
  ])('%s', async (_why, from, to, at, says, write) => {
    const text = GOOD.replace(from, to);
    expect(text).not.toBe(GOOD);
    const { code, out } = await check(text, '--json');
    const { findings } = JSON.parse(out) as { readonly findings: readonly Finding[] };
    const critical = findings.filter(({ severity }) => severity === 'critical');
    expect(critical.map(({ message }) => message)).toEqual([expect.stringContaining(says)]);
    expect(critical[0]?.remediation).toContain(write);
    expect(`${critical[0]?.at.line}:${critical[0]?.at.column}`).toBe(at);
    expect(code).toBe(1);
  });

  it('and what could not be judged is a number', async () => {
    const { out } = await check(GOOD.replace('roles: [control', 'roles: [contrl'));
    expect(out).toMatch(/not checked without hosts without errors: \d\d more rules\n/);
  });
});

describe('what was written stays as it was written', () => {
  it('racks 1.1 and 1.10 are two', async () => {
    expect((await check(GOOD.replace('rack: r1', 'rack: 1.1').replace('rack: r2', 'rack: 1.10'))).code).toBe(0);
  });

  it('options, hosts and releases keep zeros and digits', () => {
    const options = '{ a: 6.0, b: 0012345, c: 12345678901234567890, d: 0x1F, e: 7200 }';
    const text = `${GOOD.replace('ctl3:', '0103:')}config: { nova.conf: { DEFAULT: ${options} } }\n`;
    const cluster = requireCluster(checkSpec(text, 'cluster.yaml'));
    expect(cluster.overrides.all['nova.conf']?.['DEFAULT']).toEqual({
      a: '6.0',
      b: '0012345',
      c: '12345678901234567890',
      d: '0x1F',
      e: 7200,
    });
    expect(cluster.hosts.map(({ name }) => name)).toEqual(['ctl1', 'ctl2', '0103']);
  });

  it.each([
    ['an option', `${GOOD}config: { keystone.conf: { a: { b: x7\u200B } } }\n`, 'spec.character'],
    ['a rack in quotes', GOOD.replace('rack: r2', 'rack: "r1\u200B"'), 'spec.domain-spelling'],
  ])('an invisible character in %s is a warning', async (_where, text, rule) => {
    expect(await check(text)).toEqual({ code: 0, out: expect.stringContaining(rule) });
  });

  it.each([':', ' ', '='])('an option that "%s" joins to its value is a warning, without the value', async (mark) => {
    const { code, out } = await check(`${GOOD}config: { keystone.conf: { a: { password${mark}hunter2 } } }\n`);
    expect([code, out]).toEqual([0, expect.stringMatching(/warning: There is no .* password\./)]);
    expect(out).not.toContain('hunter2');
  });

  it('text of files and comments may hold any character', async () => {
    const text = `${GOOD}# \u201Cso\u201D\u00A0\nconfig: { local_settings.py: { '': { SITE_BRANDING: Nuage\u00A0\u00AB a \u00BB } } }\n`;
    expect((await check(text)).code).toBe(0);
  });
});
