// The scripts of the undo timer in a real shell, below a temporary directory, with stand-ins for systemctl and sleep.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runShell } from '../../test/support/run-shell.ts';
import {
  armScript,
  confirmScript,
  GIVEN_UP,
  parseGivenUp,
  readGivenUp,
  readUnconfirmed,
  TAKEN_BACK,
  UNDO_TRIES,
  waitScript,
} from './undo-scripts.ts';

const SERVICE = 'sh /var/lib/hastack/undo/run';

/** With two armed steps: `file:a` can be rolled back, and the newer `run:b.c` does what `back` says. */
function armedHost(back: string) {
  const root = mkdtempSync(join(tmpdir(), 'hastack-undo-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  mkdirSync(join(root, 'units'));
  writeFileSync(
    join(root, 'systemctl'),
    `#!/bin/sh\necho "$*" >>${root}/calls\n[ $1 != is-enabled ] || echo enabled-runtime\n`,
    { mode: 0o755 },
  );
  writeFileSync(join(root, 'sleep'), '#!/bin/sh\n', { mode: 0o755 });
  const run = (script: string) => {
    const here = script.replaceAll('/var/lib/hastack', root).replaceAll('/etc/systemd/system', `${root}/units`);
    return runShell(`export PATH=${root}:$PATH ROOT=${root}\n${here}`);
  };
  const steps = [
    { id: 'file:a', text: `echo 'printf a >>$ROOT/log'` },
    { id: 'run:b.c', text: `echo 'printf b >>$ROOT/log; ${back}'` },
  ];
  const arm = () => expect(run(armScript(steps))).toMatchObject({ code: 0, stderr: '' });
  arm();
  return {
    run,
    arm,
    read: (name: string) => readFileSync(join(root, name), 'utf8'),
    givenUp: () => [...parseGivenUp(run(readGivenUp()).stdout)],
  };
}

test('a step that keeps failing holds up no other, and is given up for good', () => {
  const { run, read, givenUp } = armedHost('echo no NIC >&2; echo eno2; false');
  expect(run(SERVICE).code).toBe(1);
  expect(read('units/hastack-undo.service')).toContain('\nRestart=on-abnormal\n');
  expect(run(SERVICE).code).toBe(0);
  expect(read('log')).toBe(`ba${'b'.repeat(UNDO_TRIES - 1)}`);
  expect(givenUp()).toEqual([['run:b.c', 'no NIC eno2']]);
  expect(run(readUnconfirmed()).stdout).toBe('');
  expect([run(waitScript()).code, run(confirmScript()).code]).toEqual([GIVEN_UP, GIVEN_UP]);
});

test('the next change starts from the present state, and can be confirmed or rolled back', () => {
  const { run, arm, givenUp } = armedHost('[ -e $ROOT/repaired ]');
  run(SERVICE);
  expect(givenUp()).toEqual([['run:b.c', '']]);
  arm();
  expect([run(confirmScript()).code, givenUp()]).toEqual([0, []]);
  arm();
  expect([run(`touch $ROOT/repaired; ${SERVICE}`).code, run(waitScript()).code]).toEqual([0, TAKEN_BACK]);
});

test('a step that succeeds late leaves no trace', () => {
  const { run, read, givenUp } = armedHost('grep -q bbb $ROOT/log');
  expect([run(SERVICE).code, read('log'), givenUp()]).toEqual([0, 'babbb', []]);
  expect(run(confirmScript()).code).toBe(TAKEN_BACK);
});

test('a rollback that is killed between two tries goes on at the next boot', () => {
  const { run, read, givenUp } = armedHost('[ -e $ROOT/booted ]');
  run(`echo 'kill -9 $PPID' >>$ROOT/sleep; ${SERVICE}`);
  expect([run(`touch $ROOT/booted; ${SERVICE}`).code, read('log'), givenUp()]).toEqual([0, 'bab', []]);
});

test('the service is enabled for the next boot, also if it is enabled for this one', () => {
  expect(armedHost(':').read('calls')).toContain('--quiet enable hastack-undo.service\n');
});
