// The compiler of knowledge/, on small trees of its own.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { afterEach, beforeEach, expect, it } from 'vitest';

const { compileKnowledge } = (await import(join(import.meta.dirname, '../../scripts/knowledge/compile.mjs'))) as {
  readonly compileKnowledge: (root: string) => Promise<void>;
};

const FILE = 'knowledge/signatures/db/start.yaml';
const VALID = `shared:
  steps: [look, { destructive: erases it, do: wipe }]
signatures:
  - id: db.down
    severity: critical
    layer: database
    title: Down
    pattern: /down on (?<host>.+)/i
    hints: [down]
    says: down on {host}
    symptom: Errors
    meaning: Stopped
    now: [<<db.steps>>, start]
    prevent: Monitor it
    source: Manual
    matches: [down on a]
    nearMisses: [up on a]
`;
let root = '';
const output = (): string => join(root, 'build/knowledge/signatures.js');

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'hastack-knowledge-'));
  for (const folder of ['signatures/db', 'options']) mkdirSync(join(root, 'knowledge', folder), { recursive: true });
});
afterEach(() => rmSync(root, { recursive: true }));

async function compiled(text: string, file = FILE): Promise<string> {
  writeFileSync(join(root, file), text);
  await compileKnowledge(root);
  return readFileSync(output(), 'utf8');
}

it('splices shared steps, keeps flags and leaves the samples out', async () => {
  const text = await compiled(VALID);
  expect(text).toContain('["look","[DESTRUCTIVE: erases it] wipe","start"]');
  expect(text).toContain('/down on (?<host>.+)/i');
  expect(text).not.toContain('up on a');
});

it('compiles again only after a change', async () => {
  await compiled(VALID);
  const { ino } = statSync(output());
  await compiled(VALID);
  expect(statSync(output()).ino).toBe(ino);
  expect(await compiled(VALID.replace('Stopped', 'Crashed'))).toContain('Crashed');
  expect(await compiled('signatures: []')).not.toContain('db.down');
});

it('reads CRLF and a byte order mark', async () => {
  expect(await compiled(`\uFEFF${VALID.replaceAll('\n', '\r\n')}`)).toBe(await compiled(VALID));
});

it.each([
  ['critical', 'fatal', '5: severity: Invalid option'],
  ['title:', 'titel:', '7: titel: Unrecognized key'],
  ['    title: Down\n', '', '4: title:'],
  ['Down', 'Down: again', '7: Nested mappings'],
  ['.+)', '.+', '8: pattern: Invalid regular expression'],
  ['/i', '/g', '8: pattern: write a pattern'],
  ['[down]', '[döwn]', '9: hints: use ASCII'],
  ['{host}', '{node}', '10: says: the pattern has no group'],
  ['db.steps', 'db.step', '13: now: <<db.step>> is unknown'],
  ['start]', '{ do: wipe }]', '13: now: write a step'],
  ['[up on a]', '[]', '4: signatures: give at least one line'],
  [/$/, '    instead: [db.other]', '18: instead: no signature'],
  [/$/, '    extends: db.down', '18: extends: name a signature'],
  [/$/, '  - id: db.down', '18: id: db.down is also in'],
])('names file and line when %j becomes %j', async (before, after, message) => {
  await expect(compiled(VALID.replace(before, after))).rejects.toThrow(`${FILE}:${message}`);
});

it('refuses a malformed option', async () => {
  const text = 'vocabularies:\n  options:\n    api: port:int workers>\n';
  await expect(compiled(text, 'knowledge/options/db.yaml')).rejects.toThrow('db.yaml:3: api: write workers> as');
});

it('refuses a file that it would not read', async () => {
  await expect(compiled(VALID, 'knowledge/signatures/db/a.yml')).rejects.toThrow('a.yml: end its name in .yaml');
});
