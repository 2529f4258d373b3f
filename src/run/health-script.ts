// The health checks of a host as one script. Checks with a script of their own run side by side, each in its shell; URLs
// are all asked by one curl, and connections to brokers looked up by one program. Whatever hangs, it ends in time.
// Prints per check a line `<index> <exit status> <detail>`. Users come first: it runs with low priority.
// Manual: curl(1) --config, --parallel, --write-out
import { ANSWER_TIMEOUT } from '../model/answer-timeout.ts';
import type { AnswerCheck, ConnectedCheck, HealthCheck, ScriptCheck } from '../model/component.ts';
import { connectedScript } from '../components/oslo/connected.ts';
import { CA_FILE } from '../components/oslo/sections.ts';

/**
 * A check that hangs (a frozen service) fails after so many seconds. Where a check has a time of its own, it is ten
 * seconds or so: on a busy host, with all the others beside it, one that answers at once takes seconds to start.
 */
export const CHECK_TIMEOUT = 25;
/** Seconds that the other checks wait at most for the URLs. On a host with one CPU they would starve the services that are asked. */
const HEAD_START = 3;

type Numbered<T> = T & { readonly index: number };

export function checksScript(checks: readonly HealthCheck[]): string {
  const numbered = checks.map((check, index) => ({ ...check, index }));
  const own = numbered.filter((check) => 'script' in check);
  const jobs = [
    ...answersJob(numbered.filter((check) => 'answers' in check)),
    ...own.map(ownJob),
    ...connectedJob(numbered.filter((check) => 'connected' in check)),
  ];
  return [
    'd=$(mktemp -d)',
    'trap \'rm -rf "$d"\' EXIT',
    // At 10, eight busy processes on two cores were enough to make checks time out.
    'renice -n 5 $$ >/dev/null',
    ...jobs,
    'wait',
    `for i in ${own.map(({ index }) => index).join(' ')}; do`,
    '  code= line=',
    '  read -r code <"$d/$i.code"',
    '  IFS= read -r line <"$d/$i"',
    `  printf '%s %s %s\\n' "$i" "$code" "$line"`,
    'done 2>/dev/null',
    'cat "$d/answers" "$d/connected" 2>/dev/null || :',
  ].join('\n');
}

/** It reaches its shell on standard input: it may hold a password, and arguments can be seen by everybody. */
function ownJob({ index, script }: Numbered<ScriptCheck>): string {
  const end = `END_OF_CHECK_${index}`;
  const run = `{ timeout ${CHECK_TIMEOUT} sh -s >"$d/${index}" 2>&1; echo $? >"$d/${index}.code"; } <<'${end}' &`;
  return [run, '(', script, ') </dev/null', end].join('\n');
}

function answersJob(checks: readonly Numbered<AnswerCheck>[]): readonly string[] {
  if (checks.length === 0) return [];
  const transfers = checks.map(({ index, answers }) =>
    [
      'fail',
      `max-time = ${ANSWER_TIMEOUT}`,
      `cacert = "${CA_FILE}"`,
      `url = ${JSON.stringify(answers)}`,
      'output = "/dev/null"',
      `write-out = "${index} %{exitcode} %{http_code} %{errormsg}\\n"`,
    ].join('\n'),
  );
  const options = `parallel\nparallel-immediate\nparallel-max = ${Math.min(checks.length, 300)}\nsilent`;
  return [
    `timeout ${CHECK_TIMEOUT} curl -K - >"$d/answers" 2>/dev/null <<'END_OF_URLS' &\n${options}\n${transfers.join('\nnext\n')}\nEND_OF_URLS`,
    `timeout ${HEAD_START} tail --pid=$! -s 0.05 -f /dev/null || :`,
  ];
}

function connectedJob(checks: readonly Numbered<ConnectedCheck>[]): readonly string[] {
  if (checks.length === 0) return [];
  const ports = [...new Set(checks.flatMap(({ connected }) => connected.ports))];
  const questions = checks.map(({ index, connected: { unit } }) => ({ label: index, unit }));
  return [`timeout ${CHECK_TIMEOUT} ${connectedScript(ports, questions)} >"$d/connected" 2>/dev/null &`];
}
