// Runs one part within its time limit, passes its output through, and removes the twins that it leaves behind.
// SIGINT, SIGTERM and SIGHUP end the part and this process.
import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { rowsOf } from './parts.mjs';
import { fileResult, partResults } from './verdict.mjs';

const MINUTE = 60_000;
const HASTACK = './hastack';
const REPORTER = fileURLToPath(new URL('reporter.mjs', import.meta.url));
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'];
/** Only a part may set these: left over in a shell, they would shorten tests or deploy the wrong twins. */
const UNSET = { HASTACK_CASES: undefined, HASTACK_DEPLOY: undefined };

/** Returns the part's results. `onFile` gets the result of each real test file as soon as that file ends. */
export async function runPart(part, { filter, onFile }) {
  const directory = mkdtempSync(join(tmpdir(), 'hastack-test-'));
  // Not below /tmp, which may be a tmpfs: the disks of twins are created here.
  const labs = mkdtempSync('/var/tmp/hastack-test-');
  const cleanUp = () => {
    rmSync(directory, { recursive: true });
    removeTwins(labs);
  };
  process.once('exit', cleanUp);
  const report = join(directory, 'report.jsonl');
  writeFileSync(report, '');
  const filtered = filter !== undefined;
  const reports = [];
  const collect = () => {
    for (const line of readFileSync(report, 'utf8').split('\n').slice(reports.length, -1)) {
      reports.push(JSON.parse(line));
      if (part.files && reports.at(-1).file) onFile(fileResult(part, reports.at(-1), filtered));
    }
  };
  const polling = setInterval(collect, 500);
  const started = performance.now();
  const env = { ...process.env, ...UNSET, HASTACK_TEST_LABS: labs, HASTACK_TEST_REPORT: report, ...part.env };
  const status = await run(part.command ?? vitest(part, filter), part.minutes, env);
  const seconds = (performance.now() - started) / 1000;
  clearInterval(polling);
  collect();
  process.off('exit', cleanUp);
  cleanUp();
  return partResults(part, { status, seconds, reports, filtered });
}

function vitest(part, filter) {
  const tests = part.project ? [part.project] : ['real', '--no-file-parallelism', ...rowsOf(part)];
  const options = ['--reporter=default', `--reporter=${REPORTER}`, ...(filter === undefined ? [] : ['-t', filter])];
  return ['node_modules/.bin/vitest', 'run', ...options, '--project', ...tests];
}

/** The exit status; undefined if the command could not start, was killed or ran out of time. */
async function run(command, minutes, env) {
  // A process group of its own, so that everything the part started ends with it.
  const child = spawn(command[0], command.slice(1), { stdio: ['ignore', 'inherit', 'inherit'], detached: true, env });
  const end = (signal) => {
    try {
      process.kill(-child.pid, signal);
    } catch {
      // It has already ended.
    }
  };
  const interrupt = (signal) => {
    end(signal);
    process.exit(128 + constants.signals[signal]);
  };
  for (const signal of SIGNALS) process.on(signal, interrupt);
  const timer = setTimeout(() => {
    console.error(`${command.join(' ')}: not finished after ${minutes} minutes, stopped`);
    end('SIGTERM');
    setTimeout(() => end('SIGKILL'), MINUTE).unref();
  }, minutes * MINUTE);
  const status = await new Promise((resolve) => {
    child.on('exit', (code) => resolve(code ?? undefined));
    child.on('error', (error) => {
      console.error(`${command.join(' ')}: ${error.message}`);
      resolve(undefined);
    });
  });
  clearTimeout(timer);
  for (const signal of SIGNALS) process.off(signal, interrupt);
  return status;
}

/** The twins of a cloud test that was stopped before it could remove them. */
function removeTwins(labs) {
  for (const name of process.env.HASTACK_KEEP_TWINS === '1' ? [] : readdirSync(labs)) {
    const { status } = spawnSync(HASTACK, ['lab', 'down', join(labs, name, 'cluster.yaml')], { stdio: 'inherit' });
    if (status === 0) rmSync(join(labs, name), { recursive: true });
  }
  if (readdirSync(labs).length === 0) rmSync(labs, { recursive: true });
}
