// Which applied changes a checkout lacks, and what of them is shown.
import { expect, it } from 'vitest';
import { missingChanges } from './spec-changes.ts';

const spec = (text: string, roster?: string) => ({
  text,
  files: roster === undefined ? {} : { 'a.csv': Buffer.from(roster, 'latin1').toString('base64') },
});
const missing = (base: string | undefined, applied: string, mine: string): readonly string[] =>
  missingChanges({ base: base === undefined ? base : spec(base), applied: spec(applied), mine: spec(mine) }).flatMap(
    ({ lines }) => lines,
  );

it.each([
  ['a comment', 'a: 1', 'a: 1 # why', 'a: 2', []],
  ['an addition, with edits of her own', 'a: 1', '{ a: 1, b: 1 }', '{ a: 2, b: 1, c: 1 }', []],
  ['an item, beside her own', 'a: [x]', 'a: [x, y]', 'a: [z, x, y]', []],
  ['an addition', 'a: 1', '{ a: 1, b: { c: 1 } }', 'a: 2', ['+ b.c: 1']],
  ['an empty map', 'a: 1', '{ a: 1, b: {} }', 'a: 1', ['+ b: {}']],
  ['a removal', '{ a: 1, b: 1 }', 'a: 1', '{ a: 2, b: 1 }', ['- b: 1']],
  ['another value', 'a: 1', 'a: 2', 'a: 3', ['- a: 3', '+ a: 2']],
  ['items', 'a: [x, y]', 'a: [x, z]', 'a: [x, y, w]', ['- a: "y"', '+ a: "z"']],
  ['an order', 'a: [x, y]', 'a: [y, x]', 'a: [x, y]', ['- a: ["x","y"]', '+ a: ["y","x"]']],
  ['any difference without a base', undefined, 'a: 1', '{ a: 1, b: 1 }', ['- b: 1']],
])('compares %s', (...[, base, applied, mine, lines]) => {
  expect(missing(base, applied, mine)).toEqual(lines);
});

it('compares the lines of a roster in any encoding', () => {
  const [base, applied] = [spec('', 'anna\n\u00B0\u00A1\n'), spec('', 'anna\r\n\u00B0\u00A2\r\n')];
  expect(missingChanges({ base, applied, mine: base })).toMatchObject([{ path: 'a.csv', lines: { length: 2 } }]);
  expect(missingChanges({ base, applied, mine: spec('', '\u00B0\u00A2\nben\nanna') })).toEqual([]);
});

it('shows no value that may be secret', () => {
  const applied = `config: { nova.conf: { vendor: { key: hunter2 } } }
instances: [{ name: web, userData: hunter2 }]
monitoring: { heartbeat: "https://ping.example.org/hunter2" }
apt: { mirror: "https://me:hunter2@example.org" }`;
  for (const lines of [missing('a: 1', applied, 'a: 1'), missing(applied, 'a: 1', applied)]) {
    expect(lines.join('\n')).toMatch(/config.*\n.*"web".*\n.*heartbeat.*\n.*example\.org/);
    expect(lines.join('\n')).not.toContain('hunter2');
  }
});
