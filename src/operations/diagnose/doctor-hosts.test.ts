// The logs of a live cluster, over the fake transport, to their diagnosis: one incident over the hosts that answer.
import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';

import { diagnose } from '../../doctor/diagnose.ts';
import { LogIntake } from '../../doctor/intake.ts';
import { Matcher } from '../../doctor/matcher.ts';
import { SIGNATURES } from '#knowledge/signatures';
import { FakeTransport } from '../../remote/fake.ts';
import type { FakeHandler } from '../../remote/fake.ts';
import { hostsOf } from '../../sources/hosts-of.ts';
import { fetchLogs } from './doctor-hosts.ts';

const NOW = Date.UTC(2026, 10, 21, 13);
const LISTING = `+00:00\n${NOW / 1000 - 60} 90 /var/log/mysql/error.log\nend-of-facts\n`;

const host =
  (log: string): FakeHandler =>
  ({ text }) => {
    if (text.includes('find /var/log')) return { code: 0, stdout: LISTING, stderr: '' };
    const answer = text.includes('error.log') ? log : '2026-11-21T12:00:00+0000 ctl1 cron[7]: job\n';
    return { code: 0, stdout: gzipSync(answer).toString('base64'), stderr: '' };
  };

it('finds what went wrong on the hosts that answer and names the one that does not', async () => {
  const transport = new FakeTransport(
    new Map([
      ['ctl1', host('2026-11-21 12:03:04 0 [Note] WSREP: Received NON-PRIMARY.\n')],
      ['ctl2', host('2026-11-21 12:03:05 0 [Note] WSREP: Received NON-PRIMARY.\n')],
      ['ctl3', host('')],
    ]),
  );
  transport.cut('ctl3');
  const unreachable: string[] = [];
  const intake = new LogIntake({ matcher: new Matcher(SIGNATURES), zoneMinutes: 0 });
  const request = {
    hosts: ['ctl1', 'ctl2', 'ctl3'],
    hours: 2,
    now: NOW,
    skip: () => undefined,
    unreachable: (name: string) => unreachable.push(name),
  };
  for await (const file of fetchLogs(transport, request)) {
    const reading = intake.begin(file);
    for await (const block of file.blocks) reading.feed(block);
    reading.end();
  }
  const { stories, locations } = intake.end();
  const names = hostsOf([...locations.values()]);
  const byPath = new Map([...locations.keys()].map((path, index) => [path, names[index]]));
  const { findings } = diagnose({ stories, hostOf: (path) => byPath.get(path), undecided: [], configuration: [] });
  expect(unreachable).toEqual(['ctl3']);
  expect(findings).toMatchObject([
    { rule: 'galera.non-primary', hosts: ['ctl1', 'ctl2'], at: { file: 'ctl1/var/log/mysql/error.log', line: 1 } },
  ]);
});
