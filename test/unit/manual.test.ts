// Every command line and spec fragment in the README and the guide is one that hastack accepts.
// Program output goes into a code block of the language `text`.
import { spawnSync } from 'node:child_process';
import { readFileSync, readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { examplesOf, problemsOf } from '../support/manual-examples.ts';

const GUIDE = readdirSync('docs/guide', { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.md'))
  .map((name) => `docs/guide/${name}`);
const REFERENCE = ['diagnosis', 'formats', 'measurements', 'support'].map((name) => `docs/reference/${name}.md`);
const PAGES = ['README.md', 'CHANGELOG.md', 'CONTRIBUTING.md', ...REFERENCE, ...GUIDE];

async function problems(markdown: string): Promise<readonly string[]> {
  const all = examplesOf(markdown).map(async (example) =>
    (await problemsOf(example)).map((problem) => `${example.text} => ${problem}`),
  );
  return (await Promise.all(all)).flat();
}

const block = (language: string, code: string): string => `\`\`\`${language}\n${code}\n\`\`\``;

describe('the examples of the manual', () => {
  it.each(PAGES)('parse in %s', async (page) => {
    expect(await problems(readFileSync(page, 'utf8'))).toEqual([]);
  });

  it('are found', () => {
    const kinds = PAGES.flatMap((page) => examplesOf(readFileSync(page, 'utf8'))).map(({ kind }) => kind);
    expect(kinds.filter((kind) => kind === 'command').length).toBeGreaterThan(200);
    expect(kinds.filter((kind) => kind === 'spec').length).toBeGreaterThan(30);
  });
});

it.each(['bench/table.mjs', 'scripts/campaign-pages.mjs'])('the tables of %s match the recorded results', (script) => {
  expect(spawnSync(process.execPath, [script, '--check'], { encoding: 'utf8' })).toMatchObject({
    status: 0,
    stderr: '',
  });
});

describe('negative control', () => {
  it.each([
    [block('sh', './hastack deploy'), 'unknown command'],
    [block('', 'hastack status --wach    follows an outage'), 'unknown flag'],
    [block('sh', 'hastack lab up && hastack host add ctl4'), 'unknown command'],
    [block('sh', 'journalctl | hastack doctor \\\n  --houres 2'), 'unknown flag'],
    [block('sh', 'hastack lab cut ctl1'), 'is missing'],
    [block('sh', 'hastack simulate --failures 3'), 'failures `3`'],
    [block('sh', 'hastack simulate --lab'), 'no effect'],
    [block('sh', 'hastack drill haproxy-kiled'), 'no drill named'],
    [block('sh', 'hastack rehearse examples/six-servers.yaml'), 'no file'],
    [block('ini', 'ExecStart=/usr/local/bin/hastack serve --prot 1'), 'unknown flag'],
    [block('sh', 'npm run dem'), 'no script'],
    ['| a |\n|---|\n| `recover --withot ctl3` |', 'unknown flag'],
    [block('yaml', 'services:\n  ceph: { disks: [/dev/sdb] }'), 'no key'],
    [block('yaml', 'hosts:\n  ctl1: { bmc: { kind: ilo, address: 10.10.9.11 } }'), 'redfish'],
    [block('yaml', 'courses:\n  algo: { pupils: 4 }'), 'no key'],
    ['- Set `instance-ha: { parallel: 3 }`.', 'no key'],
    ['Set `config: { nova.cnf: { DEFAULT: { debug: true } } }`.', 'no file named'],
  ])('rejects %j', async (markdown, reason) => {
    expect((await problems(markdown)).join('\n')).toContain(reason);
  });
});
