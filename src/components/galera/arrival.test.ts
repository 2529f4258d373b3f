// What a host tells of a member that is being taken in, by the real programs on a scratch directory.
import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { runShell } from '../../../test/support/run-shell.ts';
import { TELL_ARRIVAL, parseArrival, startMember } from './arrival.ts';

let data: string;

beforeEach(() => {
  data = mkdtempSync(join(tmpdir(), 'hastack-arrival-'));
});

afterEach(() => rmSync(data, { recursive: true }));

/** Last written so many seconds ago. */
function put(name: string, ago: number): void {
  const path = join(data, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, 'x'.repeat(300_000));
  const then = Date.now() / 1000 - ago;
  utimesSync(path, then, then);
}

function tell({ state = 'activating', runs = 90_000 }): ReturnType<typeof parseArrival> {
  const fakes = `systemctl() { echo ${state}; }\npgrep() { echo 4711; }\nps() { echo ' ${runs}'; }\n`;
  const { stdout, stderr } = runShell(fakes + TELL_ARRIVAL.replaceAll('/var/lib/mysql', data));
  expect(stderr).toBe('');
  return parseArrival(stdout.split('\n'));
}

describe('a member that is being taken in', () => {
  it('tells when something was last written, and how much of the full copy is there', () => {
    put('ibdata1', 50_000);
    put('.sst/nova/instances.ibd', 700);
    // The running cluster writes on, and that is kept for the member, also when its copy is stuck.
    put('galera.cache', 0);
    put('gcache.page.000001', 0);
    const arrival = tell({});
    expect(arrival?.idle).toBeGreaterThanOrEqual(700);
    expect(arrival?.idle).toBeLessThan(760);
    expect(arrival?.copied).toBeGreaterThan(290);
  });

  it('is not idle for longer than it runs', () => {
    put('ibdata1', 50_000);
    expect(tell({ runs: 4 })).toEqual({ idle: 4 });
  });

  it('tells nothing once it serves', () => {
    expect(tell({ state: 'active' })).toBeUndefined();
  });
});

describe('a start', () => {
  const start = (state: string, ends = 'return 124') =>
    runShell(`systemctl() { case "$*" in *ActiveState\\ mariadb*) echo ${state} ;; esac; }
journalctl() { :; }
timeout() { ${ends}; }
${startMember('echo stopped')}`);

  it('that takes long is left to the member', () => {
    expect(start('activating')).toMatchObject({ code: 0, stdout: '' });
  });

  it('that finishes just after the wait has succeeded', () => {
    expect(start('active')).toMatchObject({ code: 0, stdout: '' });
  });

  it('that failed is reported although the next attempt has begun', () => {
    const fails =
      'echo Job for mariadb.service failed because the control process exited with error code. >&2; return 1';
    expect(start('activating', fails)).toMatchObject({ code: 1, stdout: 'stopped\n' });
  });

  it('that failed is cleaned up after, and says why', () => {
    expect(start('failed')).toMatchObject({ code: 1, stdout: 'stopped\n', stderr: expect.stringContaining('did not') });
  });
});
