// What the first screen has room for.
import { expect, it } from 'vitest';

import { diagnose } from '../diagnose.ts';
import { scanText } from '../testing/scan-text.ts';
import { doctorText } from './terminal.ts';

function screen(...logs: readonly string[]): string {
  const stories = logs.map((text, at) => scanText(text, { path: `ctl${at}` }));
  const text = doctorText(diagnose({ stories, hostOf: (path) => path }), { color: false, verbose: false });
  return text.split('\n').slice(0, 25).join('\n');
}

it('a late event of its own kind stands before the same of many hosts', () => {
  const links = Array.from({ length: 20 }, (_, at) => `Nov 21 12:00:00 ctl${at} kernel: eno1: NIC Link is Down`);
  const text = screen(...links, '2026-11-21 12:00:09 0 [Note] WSREP: Received NON-PRIMARY.');
  expect(text).toContain('[ctl20:1]');
  expect(text).toContain('do now:');
});

it('last words behind a known cause do not stand above it', () => {
  const cause = `2026-11-21 12:00:00 0 [ERROR] mariadbd: File './binlog.000001' not found (Errcode: 2 "No such file or directory")`;
  expect(screen(`${cause}\n2026-11-21 12:00:01 0 [ERROR] Giving up`)).toMatch(/^1\. [^]*Giving up/);
  expect(screen(`${cause}\n2026-11-21 12:00:30 0 [ERROR] Giving up`)).toMatch(/^1\. [^]*Giving up/);
});

it('a script of a state transfer is told at its own time, in the zone of the server', () => {
  const script = 'WSREP_SST: [ERROR] xtrabackup_checkpoints missing (20261121 17:30:06.225)';
  expect(screen(`2026-11-21 11:59:50 0 [Note] WSREP: Waiting\n${script}`)).toContain('> 12:00:06');
});

it('a service that fails is the cause of what HAProxy sees of it, and of no other backend', () => {
  const out = (server: string) =>
    `Nov 21 12:00:00 ctl0 haproxy[1]: Server ${server} is DOWN, reason: Layer4 timeout, check\n`;
  const fails = "Nov 21 12:00:05 ctl1 glance-api[2]: ModuleNotFoundError: No module named 'rbd'";
  expect(screen(out('glance_api/ctl1'), fails)).toContain('> 12:00:05');
  expect(screen(out('galera/ctl1') + out('keystone/ctl2'), fails)).toMatch(
    /> 12:00:00.* galera\/ctl1, keystone\/ctl2 out/,
  );
});

it('what an application says as it is loaded has the time at which uWSGI started', () => {
  const start = '*** Starting uWSGI 2.0.28 (64bit) on [Sat Nov 21 12:00:07 2026] ***';
  expect(screen(`${start}\n${'  a frame\n'.repeat(100)}ModuleNotFoundError: No module named 'rbd'`)).toContain(
    '> 12:00:07',
  );
});

it('that a unit failed before is not the cause of what it says at its next start', () => {
  const failed = "Nov 21 12:00:00 ctl0 systemd[1]: glance-api.service: Failed with result 'signal'.";
  expect(screen(`${failed}\nNov 21 12:00:10 ctl0 glance-api[2]: ModuleNotFoundError: No module named 'rbd'`)).toContain(
    '> 12:00:10',
  );
});
