// npm run campaign NAME -- [--runs 20] [--spec FILE] [--resume]: the same drill again and again on the twins that are
// up, one JSON line per run in campaigns/NAME.jsonl. With --resume it goes on after any interruption, without it an
// existing file is refused. Ends with n, median and worst of every probe, and every discarded run with its reason:
// a run whose control probe was disturbed, or that could not be measured, counts for nothing and is made up for.
// `power-cut-staggered --orders` takes every order of the hosts instead, with a pause below and one above the time after
// which Galera gives a member up, cut off and shut down: 24 runs for three hosts, in campaigns/NAME-orders.jsonl.
// Those of another spec are in campaigns/SPEC/. `--together 5` makes five runs with one command, and so with the same instances;
// `--tolerant` judges as a rehearsal does, for twins of a whole cloud, which always hold the machine up.
// `--take REPORT.json` drills nothing: it adds the drills of a report, which may be different ones with the same instances.
// Runs `./hastack drill SPEC NAME --lab --strict --json --yes`; HASTACK names another program (tests use that).
import { spawnSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { parse } from 'yaml';
import { counted, figures, outcomeOf, readLines } from './campaign-results.mjs';

/** Runs that count are made up for at most so often, or a broken machine would go on for ever. */
const ATTEMPTS_PER_RUN = 3;
const USUAL_SPEC = 'examples/three-controllers.yaml';

function main() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      runs: { type: 'string', default: '20' },
      spec: { type: 'string', default: USUAL_SPEC },
      directory: { type: 'string', default: 'campaigns' },
      resume: { type: 'boolean', default: false },
      together: { type: 'string', default: '1' },
      tolerant: { type: 'boolean', default: false },
      orders: { type: 'boolean', default: false },
      take: { type: 'string' },
    },
  });
  if (values.take === undefined) repeat(values, positionals[0]);
  else take(values, JSON.parse(readFileSync(values.take, 'utf8')));
}

function repeat(values, name) {
  const cases = values.orders ? ordersOf(values.spec).map((order) => `${name}:${order}`) : [];
  const runs = values.orders ? cases.length : Number(values.runs);
  const together = values.orders ? 1 : Number(values.together);
  if (name === undefined || ![runs, together].every((each) => Number.isInteger(each) && each > 0))
    fail('usage: npm run campaign NAME -- [--runs 20 | --orders] [--together 1] [--tolerant] [--spec FILE] [--resume]');
  const file = fileOf(values, name);
  if (existsSync(file) && !values.resume) fail(`${file} exists; --resume goes on with it, or move it away`);
  const lines = readLines(file);
  while (counted(lines).length < runs && lines.length < runs * ATTEMPTS_PER_RUN) {
    const done = new Set(counted(lines).map((each) => each.case));
    const special = cases.find((each) => !done.has(each));
    const names = Array.from({ length: Math.min(together, runs - counted(lines).length) }, () => special ?? name);
    for (const result of busy(() => drilled(values, names))) {
      const line = {
        campaign: name,
        run: lines.length + 1,
        ...(special !== undefined && { case: special }),
        ...result,
      };
      appendFileSync(file, `${JSON.stringify(line)}\n`);
      lines.push(line);
      console.log(`${special ?? name} ${counted(lines).length}/${runs}: ${line.discarded ?? line.verdict}`);
    }
  }
  console.log(summary(name, lines));
  const passed = counted(lines).length >= runs && counted(lines).every((line) => line.verdict === 'pass');
  process.exitCode = passed ? 0 : 1;
}

/** All of its drills, whatever became of them; none twice. */
function take(values, report) {
  for (const drill of report.drills) {
    const file = fileOf(values, drill.name);
    const lines = readLines(file);
    if (lines.some(({ startedAt }) => startedAt === drill.startedAt)) continue;
    const line = { campaign: drill.name, run: lines.length + 1, ...resultOf(report, drill) };
    appendFileSync(file, `${JSON.stringify(line)}\n`);
  }
  for (const name of new Set(report.drills.map((drill) => drill.name)))
    console.log(summary(name, readLines(fileOf(values, name))));
}

function fileOf({ directory, spec, orders }, name) {
  const folder = join(directory, spec === USUAL_SPEC ? '' : basename(spec, '.yaml'));
  mkdirSync(folder, { recursive: true });
  return join(folder, `${name.replaceAll(':', '-')}${orders ? '-orders' : ''}.jsonl`);
}

/** Seconds; Galera gives a silent member up after 2 (evs.suspect_timeout). */
const PAUSES = [1, 5];

function ordersOf(spec) {
  const hosts = Object.keys(parse(readFileSync(spec, 'utf8')).hosts);
  const ways = PAUSES.flatMap((seconds) => [`${seconds}s`, `${seconds}s:shutdown`]);
  return permutations(hosts).flatMap((order) => ways.map((way) => `${order.join(',')}:${way}`));
}

function permutations(items) {
  if (items.length < 2) return [items];
  return items.flatMap((item) => permutations(items.filter((each) => each !== item)).map((rest) => [item, ...rest]));
}

/** Adds the part of the time in which some process waited for a processor: figures of a full machine are its own. */
function busy(run) {
  const before = [waitedMicroseconds(), performance.now()];
  const lines = run();
  const waited = (waitedMicroseconds() - before[0]) / 1000 / (performance.now() - before[1]);
  return Number.isFinite(waited)
    ? lines.map((line) => ({ ...line, waitedForProcessors: Math.round(waited * 100) / 100 }))
    : lines;
}

/** Since boot, of the whole machine; NaN where the kernel does not count it. */
function waitedMicroseconds() {
  const file = '/proc/pressure/cpu';
  return existsSync(file) ? Number(/^some .*total=(\d+)/.exec(readFileSync(file, 'utf8'))?.[1]) : Number.NaN;
}

function drilled({ spec, tolerant }, names) {
  const startedAt = new Date().toISOString();
  const program = process.env.HASTACK ?? './hastack';
  const words = ['drill', spec, ...names, '--lab', ...(tolerant ? [] : ['--strict']), '--json', '--yes'];
  const { stdout, status, error } = spawnSync(program, words, {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
    maxBuffer: 2 ** 28,
  });
  try {
    if (error !== undefined) throw error;
    const document = JSON.parse(stdout.trim().split('\n').at(-1) ?? '');
    if (document.error !== undefined) return [{ startedAt, discarded: document.error.message }];
    return document.drills.map((drill) => resultOf(document, drill));
  } catch (cause) {
    return [{ startedAt, discarded: `no result (exit ${status}): ${cause.message}` }];
  }
}

function resultOf({ runId, command, versions }, drill) {
  const result = { startedAt: drill.startedAt, runId, command, versions, ...outcomeOf(drill) };
  const unmeasured = drill.verdict === 'inconclusive' || drill.verdict === 'refused';
  return unmeasured ? { ...result, discarded: `${drill.verdict}: ${drill.reason}` } : result;
}

function summary(name, lines) {
  const good = counted(lines);
  const rows = figures(lines).map(
    ({ probe, n, median, worst }) => `  ${probe}: n ${n}, median ${median.toFixed(3)} s, worst ${worst.toFixed(3)} s`,
  );
  const failed = good
    .filter((line) => line.verdict !== 'pass')
    .map((line) => `  run ${line.run}: ${line.verdict}: ${line.reason}`);
  const discarded = lines.filter((line) => line.discarded !== undefined);
  const waited = good.flatMap((line) => line.waitedForProcessors ?? []);
  const repeated = lines.flatMap((line) =>
    (line.repeated ?? []).map((reason) => `  repeated in run ${line.run}: ${reason}`),
  );
  return [
    `${name}: ${good.length} runs, ${discarded.length} discarded, ${good.reduce((sum, line) => sum + line.lostWrites, 0)} rows lost`,
    ...rows,
    ...(waited.length > 0
      ? [`  processes waited for a processor ${Math.round(Math.max(...waited) * 100)}% of the time in the fullest run`]
      : []),
    ...failed,
    ...repeated,
    ...discarded.map((line) => `  discarded run ${line.run}: ${line.discarded}`),
  ].join('\n');
}

function fail(message) {
  console.error(message);
  process.exit(2);
}

main();
