import * as fc from 'fast-check';
import { expect, it } from 'vitest';

import { cases } from '../../test/support/cases.ts';
import { beginningOf, firstFound, firstMatching } from './patterns.ts';

it.each([
  [/^log\.(?:file|dir)/, 'log'],
  [/^logs?\./, 'log'],
  [/^log|file/, ''],
  [/^log[(]|file[)]/, ''],
  [/^log/i, ''],
  [/log/, ''],
])('%s begins with %j', (pattern, beginning) => {
  expect(beginningOf(pattern)).toBe(beginning);
});

it('finds the row that trying all of them finds', async () => {
  const piece = fc.constantFrom('a', 'b', 'a?', 'b*', 'a+', 'b{0,1}', '|', '|^', '(a|b)', '((a)|b)', '[(]', '[)]', '$');
  const pattern = fc.array(piece, { maxLength: 5 }).map((pieces) => new RegExp(`^${pieces.join('')}`));
  const text = fc.string({ unit: fc.constantFrom('a', 'b', '(', ')'), maxLength: 5 });
  await fc.assert(
    fc.property(fc.array(pattern, { maxLength: 3 }), text, (rows, each) => {
      expect(firstMatching(rows, (row) => row)(each)).toBe(rows.find((row) => row.test(each)));
      expect(rows.filter((row) => row.test(each) && !each.startsWith(beginningOf(row)))).toEqual([]);
    }),
    { numRuns: cases(5000) },
  );
});

it('finds in a long text what trying each pattern finds', async () => {
  const pattern = fc.constantFrom(
    /^ab/m,
    /^b|^ca$/m,
    /^cc|ba/m,
    /^((a|b)c)|bb/m,
    /^AA/im,
    /^(c)\1a/m,
    /^(b)c/m,
    /^[|(]|ac/m,
    /^a/,
  );
  await fc.assert(
    fc.property(
      fc.array(pattern, { maxLength: 30, size: 'max' }),
      fc.stringMatching(/^[abc\n]{0,6}$/),
      (patterns, end) => {
        const text = `${'x\n'.repeat(50_000)}${end}`;
        const rows = patterns.map((each, at) => [each, at] as const);
        expect(firstFound(rows, text)).toBe(rows.find(([each]) => each.test(text))?.[1]);
      },
    ),
  );
});
