// npm test: set-up, static checks, unit tests, a few real tests, a rehearsal with four drills, and a small cloud in use.
// npm run test:full: every test once, on the twins it needs; takes hours. Every part runs, also after one failed, and the
// last line sums them up: `N passed, N failed`, and `, N skipped` if any were. A part that cannot run counts as failed.
// HASTACK_TWINS=SPEC uses running twins for the cloud tests; HASTACK_KEEP_TWINS=1 leaves new ones running.
//   node scripts/test.mjs                   what `npm test` runs
//   node scripts/test.mjs --full            everything
//   node scripts/test.mjs unit rehearsal    only these
import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import process from 'node:process';

const MINUTE = 60_000;
const HASTACK = './hastack';
const directory = mkdtempSync(join(tmpdir(), 'hastack-test-'));
// Not below /tmp, which may be a tmpfs: the disks of twins are created here.
const labs = mkdtempSync('/var/tmp/hastack-test-');
const bin = (name) => join('node_modules', '.bin', name);

const TWINS = Object.entries(JSON.parse(readFileSync('test/real/specs/twins.json', 'utf8')));
const QUICK = [
  'install',
  'lab',
  'lab-open-proxy',
  'lab-uptime',
  'lab-watchdog',
  'lab-yielding',
  'openssh',
  'way-in',
  'alert-rules',
  'firing-alerts',
  'console-page',
  'portal-page',
];
const CLOUDS = ['small-cloud', 'three-servers', ...TWINS.flatMap(([, { tests }]) => tests)];
const OTHERS = readdirSync('test/real')
  .flatMap((file) => /^(.+)\.test\.ts$/.exec(file)?.[1] ?? [])
  .filter((name) => !QUICK.includes(name) && !CLOUDS.includes(name));

/** report: the file from which single tests are counted, instead of the part as one. full: not in `npm test`. */
const PARTS = [
  { name: 'setup', command: ['sh', 'scripts/setup.sh'], minutes: 15 },
  { name: 'setup-full', command: ['sh', 'scripts/setup.sh', '--full'], minutes: 15, full: true },
  // Installs the npm packages, which the parts below need, and builds.
  { name: 'launcher', command: [HASTACK, '--version'], minutes: 15 },
  { name: 'gen:check', command: ['node', 'scripts/gen.mjs', '--check'], minutes: 1 },
  { name: 'typecheck', command: ['npm', 'run', '--silent', 'typecheck'], minutes: 5 },
  { name: 'lint', command: ['npm', 'run', '--silent', 'lint'], minutes: 5 },
  { name: 'programs', command: ['npm', 'run', '--silent', 'lint:programs'], minutes: 5 },
  { name: 'format', command: ['npm', 'run', '--silent', 'format:check'], minutes: 5 },
  { name: 'unused', command: ['npm', 'run', '--silent', 'unused'], minutes: 5 },
  { ...vitest('unit', ['--project', 'unit']), minutes: 30 },
  { name: 'build', command: ['npm', 'run', '--silent', 'build'], minutes: 5 },
  { ...real('real', QUICK), minutes: 30 },
  { name: 'rehearsal', command: [HASTACK, 'rehearse', 'examples/three-controllers.yaml'], minutes: 25 },
  { ...real('cloud', ['small-cloud']), minutes: 90 },
  { name: 'evacuations', command: ['npm', 'run', '--silent', 'instance-ha'], minutes: 90, full: true },
  { ...real('installed', ['install']), env: { HASTACK_REHEARSE: '1' }, minutes: 45, full: true },
  { ...real('three-servers', ['three-servers']), minutes: 240, full: true },
  ...TWINS.map(([name, { tests }]) => ({
    ...real(name, tests),
    env: { HASTACK_DEPLOY: name },
    minutes: 240,
    full: true,
  })),
  { ...real('real-all', OTHERS), minutes: 480, full: true },
];

function vitest(name, words) {
  const report = join(directory, `${name}.json`);
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
  return { name, report, command: [bin('vitest'), 'run', ...reporters, ...words] };
}

function real(name, tests) {
  const files = tests.map((test) => `test/real/${test}.test.ts`);
  return vitest(name, ['--project', 'real', '--no-file-parallelism', ...files]);
}

/** Removes the twins of a cloud test that was stopped before it could. */
function removeTwins() {
  if (process.env.HASTACK_KEEP_TWINS === '1') return;
  for (const name of readdirSync(labs)) {
    const { status } = spawnSync(HASTACK, ['lab', 'down', join(labs, name, 'cluster.yaml')], { stdio: 'inherit' });
    if (status === 0) rmSync(join(labs, name), { recursive: true });
  }
}

function summary({ passed, failed, skipped = 0 }) {
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
}

/** Exit status of a command; undefined when it could not be started or its time was up. Output goes through. */
function run({ command, minutes, env }) {
  return new Promise((resolve) => {
    // A group of its own: when the time is up, everything the part started ends with it.
    const child = spawn(command[0], command.slice(1), {
      stdio: ['ignore', 'inherit', 'inherit'],
      detached: true,
      env: { ...process.env, HASTACK_TEST_LABS: labs, ...env },
    });
    current = child;
    const end = (signal) => {
      try {
        process.kill(-child.pid, signal);
      } catch {
        // It has ended by itself.
      }
    };
    const timer = setTimeout(() => {
      console.error(`${command.join(' ')}: not finished after ${minutes} minutes, stopped`);
      end('SIGTERM');
      setTimeout(() => end('SIGKILL'), MINUTE).unref();
    }, minutes * MINUTE);
    child.on('error', (error) => {
      console.error(`${command.join(' ')}: ${error.message}`);
      clearTimeout(timer);
      resolve(undefined);
    });
    child.on('exit', (code) => {
      clearTimeout(timer);
      resolve(code ?? undefined);
    });
  });
}

/** One line for each failed test of a file, so that the end of a long log says what failed. */
function failuresOf({ name, message, assertionResults }) {
  const failed = assertionResults.filter(({ status }) => status === 'failed');
  return [message, ...failed.map(({ title, failureMessages }) => `${title}: ${failureMessages[0]}`)]
    .filter(Boolean)
    .map((text) => `  ${relative('.', name)}: ${text.replaceAll(/\s+/g, ' ').slice(0, 500)}`);
}

/** What a part adds to the sum. Tests that ran are counted; a part that broke counts as one failure more. */
function countOf(part, status) {
  const asOne = { passed: status === 0 ? 1 : 0, failed: status === 0 ? 0 : 1 };
  if (!part.report) return asOne;
  try {
    const report = JSON.parse(readFileSync(part.report, 'utf8'));
    const { numPassedTests: passed, numFailedTests: failed, numTotalTests: all } = report;
    const broke = status !== 0 || passed === 0;
    const failures = report.testResults.flatMap(failuresOf);
    return { passed, failed: broke ? Math.max(1, failed) : failed, skipped: all - passed - failed, failures };
  } catch {
    return { passed: 0, failed: 1 };
  }
}

process.on('exit', () => {
  removeTwins();
  rmSync(directory, { recursive: true, force: true });
  if (readdirSync(labs).length === 0) rmSync(labs, { recursive: true });
});

let current;
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
  process.on(signal, () => {
    if (current?.pid !== undefined) process.kill(-current.pid, signal);
    process.exit(128 + constants.signals[signal]);
  });
}

const full = process.argv.includes('--full');
const wanted = process.argv.slice(2).filter((word) => word !== '--full');
const unknown = wanted.filter((name) => !PARTS.some((part) => part.name === name));
if (unknown.length > 0) {
  console.error(`no such part: ${unknown.join(', ')}; there are ${PARTS.map((part) => part.name).join(', ')}`);
  process.exit(2);
}
const total = { passed: 0, failed: 0, skipped: 0 };
const lines = [];
const chosen = PARTS.filter((part) => full || part.full !== true);
for (const part of wanted.length === 0 ? chosen : PARTS.filter(({ name }) => wanted.includes(name))) {
  console.log(`\n== ${part.name}`);
  const started = performance.now();
  const count = countOf(part, await run(part));
  removeTwins();
  const seconds = ((performance.now() - started) / 1000).toFixed(1);
  total.passed += count.passed;
  total.failed += count.failed;
  total.skipped += count.skipped ?? 0;
  lines.push(`${part.name.padEnd(13)} ${summary(count)}, ${seconds} s`, ...(count.failures ?? []));
}
console.log(`\n${lines.join('\n')}\n\n${summary(total)}`);
process.exitCode = total.failed === 0 ? 0 : 1;
