// The logs of a host as a session gives them: listed, packed one by one, the too long named.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';

import { FakeTransport } from '../../remote/fake.ts';
import { hostLogs } from './host-logs.ts';

const packed = (text: string): string => gzipSync(text).toString('base64');

it('gives the journal and every log that was written lately', async () => {
  const answers: readonly (readonly [string, string])[] = [
    [
      'find /var/log',
      '+01:00\n1795262584.5 12 /var/log/mysql/error log\n1795262584 9 /var/log/huge.log\nend-of-facts\n',
    ],
    ['journalctl', packed('2026-11-21T12:03:04+0000 ctl1 cron[7]: job\n')],
    ['error log', packed('line\n')],
    ['huge.log', 'A'.repeat(7 * 1024 * 1024 + 1)],
  ];
  const transport = new FakeTransport(
    new Map([
      [
        'ctl1',
        ({ text }) => ({ code: 0, stdout: answers.find(([part]) => text.includes(part))?.[1] ?? '', stderr: '' }),
      ],
    ]),
  );
  const skipped: string[] = [];
  const logs: (readonly [string, string])[] = [];
  const session = await transport.connect('ctl1');
  for await (const { path, blocks, zone } of hostLogs(session, {
    hours: 2,
    now: 0,
    skip: ({ path: at }) => skipped.push(at),
  })) {
    let text = '';
    for await (const block of blocks) text += block;
    expect(zone).toBe('+01:00');
    logs.push([path, text]);
  }
  expect(logs).toEqual([
    ['ctl1/var/log/journal.txt', '2026-11-21T12:03:04+0000 ctl1 cron[7]: job\n'],
    ['ctl1/var/log/mysql/error log', 'line\n'],
  ]);
  expect(skipped).toEqual(['ctl1/var/log/huge.log']);
});

it('asks by scripts that every Debian runs: plain and compressed logs, no binary ones, of a long one the end', async () => {
  const root = mkdtempSync(join(tmpdir(), 'hastack-logs-'));
  try {
    mkdirSync(join(root, 'mysql'));
    writeFileSync(join(root, 'mysql/error log'), 'line\n');
    writeFileSync(join(root, 'mysql/binlog.000001'), Buffer.from([0xfe, 0x62, 0x69, 0x6e, 0, 0]));
    writeFileSync(join(root, 'syslog.1.gz'), gzipSync('older\n'));
    writeFileSync(join(root, 'long.log'), `${'x'.repeat(1023)}\n`.repeat(33 * 1024));
    // The script of the host, with another directory in the place of /var/log, and no journal.
    const run = (text: string) =>
      execFileSync('sh', ['-c', text.replaceAll('/var/log', root).replace(/^journalctl [^|]*/, 'true ')], {
        encoding: 'utf8',
        maxBuffer: 16 * 1024 * 1024,
      }).replaceAll(root, '/var/log');
    const handler = ({ text }: { readonly text: string }) => ({ code: 0, stdout: run(text), stderr: '' });
    const session = await new FakeTransport(new Map([['ctl1', handler]])).connect('ctl1');
    const skipped: string[] = [];
    const sizes: Record<string, number> = {};
    const request = {
      hours: 1,
      now: 0,
      skip: ({ path, why }: { readonly path: string; readonly why: string }) => skipped.push(`${path}: ${why}`),
    };
    for await (const { location, blocks } of hostLogs(session, request))
      for await (const block of blocks) sizes[location] = block.length;
    expect(sizes).toEqual({
      '/ctl1/var/log/journal.txt': 0,
      '/ctl1/var/log/long.log': 32 * 1024 * 1024,
      '/ctl1/var/log/mysql/error log': 5,
      '/ctl1/var/log/syslog.1': 6,
    });
    expect(skipped).toEqual(['ctl1/var/log/long.log: all but its end, some 30 MB']);
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
});
