// Runs Debian's Tempest against a cloud: npm run tempest -- --help
// Passwords stand in files of mode 0600 in a directory that is removed afterwards.
import {
  appendFileSync,
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { parse, stringify } from 'yaml';
import { Chroot, prepareChroot } from './tempest/chroot.mjs';
import { cloudOf, cloudsInside, externalOf, hostsText, iniText, tempestConf } from './tempest/config.mjs';
import { USAGE, readOptions } from './tempest/options.mjs';
import {
  LEAST_SHARE,
  counts,
  exclusionsIn,
  exitCode,
  listed,
  ofCloud,
  outcomes,
  queueOf,
  resultsIn,
  setOf,
} from './tempest/results.mjs';

const HERE = fileURLToPath(new URL('tempest/', import.meta.url));
/** Seconds after which Tempest fails a test that hangs; its slow classes multiply this. */
const TEST_TIMEOUT = 1200;

const values = await readOptions().catch((error) => {
  console.error(`${error.message}\nsee: npm run tempest -- --help`);
  process.exit(2);
});

async function main() {
  if (values.help) {
    console.log(USAGE);
    return 0;
  }
  const spec = parse(readFileSync(values.spec, 'utf8'));
  const cloud = cloudOf(parse(readFileSync(values.clouds, 'utf8')), values.cloud);
  prepareChroot();
  const work = mkdtempSync(join(tmpdir(), 'hastack-tempest-'));
  chmodSync(work, 0o700);
  const chroot = new Chroot({ work, netns: values.netns });
  try {
    layFiles(work, { spec, cloud });
    return await runTests(chroot, spec, configure(chroot, { cloud, services: spec.services }));
  } finally {
    if (values.keep) console.log(`left in the cloud and in ${work}; remove them with: cloud.py remove`);
    else tidy(chroot);
  }
}

/** Also after a failure; what cannot be removed is said, and the files with passwords go in any case. */
function tidy(chroot) {
  try {
    chroot.output(['python3', 'cloud.py', 'remove']);
  } catch (error) {
    console.error(error.message);
    process.exitCode = 1;
  }
  rmSync(chroot.work, { recursive: true, force: true });
}

function layFiles(work, { spec, cloud }) {
  const secret = (name, text) => writeFileSync(join(work, name), text, { mode: 0o600 });
  for (const directory of ['log', 'lock']) mkdirSync(join(work, directory));
  secret('clouds.yaml', stringify(cloudsInside(cloud)));
  if (cloud.cacert !== undefined) copyFileSync(cloud.cacert, join(work, 'ca.crt'));
  writeFileSync(join(work, 'hosts'), hostsText(spec));
  for (const program of ['cloud.py', 'runner.py']) copyFileSync(join(HERE, program), join(work, program));
  const wanted = { image: values.image, memory: Number(values.memory), external: externalOf(spec) };
  if (values.guest !== undefined) {
    if (!existsSync(values.guest)) throw new Error(`there is no ${values.guest}`);
    copyFileSync(values.guest, join(work, 'guest'));
    wanted.imageFile = '/srv/work/guest';
    wanted.imageFormat = values.guest.endsWith('.raw') ? 'raw' : 'qcow2';
  }
  writeFileSync(join(work, 'wanted.json'), JSON.stringify(wanted));
}

function configure(chroot, { cloud, services }) {
  const [dashboard, amphora] = [services?.horizon !== false, Boolean(services?.octavia?.amphora)];
  const found = JSON.parse(chroot.output(['python3', 'cloud.py', 'prepare', 'wanted.json']));
  const conf = iniText(tempestConf({ cloud, found, guestUser: values.user, dashboard, amphora }));
  writeFileSync(join(chroot.work, 'tempest.conf'), conf, { mode: 0o600 });
  const env = ['env', 'TEMPEST_CONFIG_DIR=/srv/work', `OS_TEST_TIMEOUT=${TEST_TIMEOUT}`];
  return { services: found.services, runner: [...env, 'python3', '-Wignore', 'runner.py'] };
}

async function runTests(chroot, spec, { services, runner }) {
  const inSets = listed(chroot.output([...runner, 'list']), values.sets);
  const tests = ofCloud(inSets, services).filter((test) => values.only.test(test));
  if (tests.length === 0) throw new Error(`no test of ${values.set} matches ${values.only}`);
  const exclusions = [
    'exclude.txt',
    ...(values.labGuest ? ['exclude-lab-guest.txt'] : []),
    ...(spec.services?.radosgw ? ['exclude-radosgw.txt'] : []),
  ].flatMap((name) => exclusionsIn(readFileSync(join(HERE, name), 'utf8'), join(HERE, name)));
  const file = values.results ?? join(chroot.work, 'results.jsonl');
  // Ends a line that a killed run cut off. Tracebacks may hold tokens.
  appendFileSync(file, '\n', { mode: 0o600 });
  const soFar = () => outcomes(tests, resultsIn(readFileSync(file, 'utf8')), exclusions);
  const classes = queueOf(soFar(), values['retry-failed']);
  const total = classes.flat().length;
  console.log(`${tests.length} tests, ${total} to run; log: ${join(chroot.work, 'log/runner.py.log')}`);
  if (total === 0) return report(soFar());
  const seconds = values.minutes === undefined ? null : values.minutes * 60;
  writeFileSync(
    join(chroot.work, 'queue.json'),
    JSON.stringify({ classes, concurrency: Number(values.concurrency), seconds }),
  );
  let done = 0;
  const status = await chroot.lines([...runner, 'run', 'queue.json'], (line) => {
    for (const { test, result, reason } of resultsIn(line)) {
      appendFileSync(file, `${line}\n`);
      console.log(`[${++done}/${total}] ${result} ${test}`);
      if (result === 'failed') console.log(reason.trim().replaceAll(/^/gm, '    '));
    }
  });
  const verdict = report(soFar());
  if (status !== 0) throw new Error(`runner.py ended with ${status}`);
  return verdict;
}

function report(all) {
  for (const kind of ['skipped', 'excluded', 'not run', 'failed'])
    for (const { test, reason } of all.filter(({ result }) => result === kind))
      console.log(`${kind} ${test}${kind === 'failed' || reason === '' ? '' : `: ${reason}`}`);
  const summary = (some) =>
    Object.entries(counts(some))
      .map(([kind, count]) => `${count} ${kind}`)
      .join(', ');
  for (const set of new Set(all.map(({ test }) => setOf(test))))
    console.log(`${set.padEnd(14)} ${summary(all.filter(({ test }) => setOf(test) === set))}`);
  console.log(`${all.length} tests: ${summary(all)}`);
  return exitCode(all, values.set === 'smoke' ? LEAST_SHARE : 0);
}

const code = await main();
process.exitCode = process.exitCode === undefined ? code : Math.max(code, process.exitCode);
