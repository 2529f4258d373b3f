import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { afterAll, expect, it } from 'vitest';

import { bytecodeFile, scriptOf } from './parts.ts';

const root = mkdtempSync(join(tmpdir(), 'hastack-parts-'));
afterAll(() => rmSync(root, { recursive: true }));

function built(name: string) {
  const part = join(root, name);
  writeFileSync(part, 'return 1');
  const { path, content } = bytecodeFile(part, scriptOf(part));
  writeFileSync(path, content);
  return { part, path, content };
}

function run(part: string) {
  const script = scriptOf(part);
  return {
    answer: (script.runInThisContext() as () => number)(),
    hasBytecode: script.cachedDataRejected !== undefined,
  };
}

it('takes bytecode only until its part is edited, also when the length stays', () => {
  const { part } = built('edited');
  expect(run(part)).toEqual({ answer: 1, hasBytecode: true });
  writeFileSync(part, 'return 2');
  expect(run(part)).toEqual({ answer: 2, hasBytecode: false });
});

it.each([
  ['empty', () => ''],
  ['cut', (content: Buffer) => content.subarray(0, 100)],
  ['partly zeros', (content: Buffer) => content.fill(0, 50, 100)],
])('compiles a part whose bytecode is %s', (name, damaged) => {
  const { part, path, content } = built(name);
  writeFileSync(path, damaged(content));
  expect(run(part)).toEqual({ answer: 1, hasBytecode: false });
});
