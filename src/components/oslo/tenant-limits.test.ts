import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

/** With Debian's Python, which has requests and eventlet through the stock client. */
function outcomeOf(script: string, ...words: readonly string[]): unknown {
  const directory = mkdtempSync(join(tmpdir(), 'limits-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, 'hastack_python_fixes.py'), 'FIXES = {}\n');
  const env = { PATH: process.env['PATH'], PYTHONPATH: `${import.meta.dirname}:${directory}`, TMPDIR: directory };
  const argv = ['-B', join(import.meta.dirname, 'testing', script), ...words];
  return JSON.parse(execFileSync('/usr/bin/python3', argv, { env, encoding: 'utf8' }));
}

it.each(['native', 'green'])(
  "bounds the address, size and time of a tenant's URL, with %s threads",
  (threads) => {
    const internal = 'the URL leads to an internal address of the cloud';
    const large = 'the answer is too large';
    const both = { small: 5, moved: large, redirect: internal, name: internal };
    const compressed = expect.toSatisfy((size: number) => size < 2 ** 16) as unknown;
    expect(outcomeOf('fetch_urls.py', threads)).toEqual({
      get: { ...both, large, gzip: compressed },
      download: { ...both, large: 2 ** 23, gzip: compressed },
      slow: ['the server did not finish its answer within 5 seconds', true],
      reached: [],
      'own request': 'small',
      internal: ['10.0.0.11', '10.0.0.50', '::ffff:10.0.0.50', '0.0.0.0', 'fe80::1%lo'],
    });
  },
  120_000,
);

it('leaves a tenth of the disk free, counting the claims of other processes', () => {
  const [fits, refused] = [
    [true, true],
    [false, false],
  ];
  expect(outcomeOf('use_space.py')).toEqual({
    alone: [fits, refused],
    'beside another process': [fits, refused],
    'after its death': fits,
    converted: [8, 1024],
  });
}, 120_000);
