// When a host tells systemd that all is well: the script in a real shell, with what the cluster and systemd would say.
import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { WATCH_SCRIPT } from './watchdog.ts';

/** Each round: whether a majority answers, and of Pacemaker's daemon its state, its start, and how often it had died. */
function told(...rounds: readonly string[]): readonly boolean[] {
  const world = `next() { read -r answers ActiveState InvocationID NRestarts || exit 0; }
timeout() { [ "$answers" = answers ]; }
systemctl() { eval "echo \\$$4"; }
sleep() { next; }
next`;
  const script = `${world}\n${WATCH_SCRIPT.replaceAll('systemd-notify', 'echo')}`;
  const said = execFileSync('sh', ['-c', script], { input: `${rounds.join('\n')}\n` }).toString();
  return said
    .trim()
    .split('\n')
    .map((line) => line.startsWith('WATCHDOG=1'));
}

it.each([
  ['that the cluster has not reached yet lives on', ['silent active a 0', 'silent active a 0'], [true, true]],
  ['that has lost it is reset', ['answers active a 0', 'silent active a 0', 'answers active a 0'], [true, false, true]],
  ['whose daemon has died is reset', ['answers active a 0', 'silent active b 1'], [true, false]],
  ['whose daemon was stopped lives on', ['answers active a 0', 'silent inactive a 0'], [true, true]],
  ['whose daemon was started anew lives on', ['answers active a 0', 'silent active b 0'], [true, true]],
])('a host %s', (_title, rounds, well) => {
  expect(told(...rounds)).toEqual(well);
});
