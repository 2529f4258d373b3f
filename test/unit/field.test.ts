// What audit and doctor have once found in the cases of the field stays found; `npm run field` shows all of them.
import { join, resolve } from 'node:path';

import { expect, it } from 'vitest';

import { inputText, isGood, judge, readCases } from '../../src/cli/testing/field.ts';

const DIRECTORY = resolve(import.meta.dirname, '../field');

for (const fieldCase of readCases(DIRECTORY)) {
  const { name: title, command, names, folder, first, now } = fieldCase;

  if (command === 'doctor' && names.length > 0)
    it(`${title} has an answer that its log does not say itself`, () => {
      const text = inputText(folder);
      expect(names.filter((name) => new RegExp(name, 'i').test(text))).not.toEqual(names);
    });

  if (isGood(now ?? first))
    it(`${title} is ${now ?? first}`, async () => {
      const { outcome, others, screen } = await judge(fieldCase, { withOthers: false });
      expect(outcome, `${join(folder, 'case.yaml')}\n${others.join('\n')}\n${screen}`).toBe(now ?? first);
    });
}
