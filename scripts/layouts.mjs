// npm run layouts [NAME...] [-- --anew | --page | --keep]: rehearses every layout once, each with the failure that its
// shape is about, and writes docs/reference/layouts.md. Takes hours; goes on after any interruption: without a name those
// are rehearsed that have not passed on this code. `--anew` forgets what has passed; a NAME is rehearsed in any case;
// `--page` only writes the page again; `--keep` leaves the twins up, until the next run.
// Results are in campaigns/layouts, events and twins in .hastack/layouts. Exit 1 when a layout failed.
// Runs `./hastack rehearse --json`, which needs root; HASTACK names another program (tests use that).
import { spawn, spawnSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import { machine, versions } from '../bench/lib/machine.mjs';
import { fingerprint } from './layouts/fingerprint.mjs';
import { LAYOUTS, specText } from './layouts/layouts.mjs';
import { pageText } from './layouts/page.mjs';
import { progressPrinter } from './layouts/progress.mjs';
import { resultOf } from './layouts/result.mjs';

const RESULTS = 'campaigns/layouts';
const WORK = '.hastack/layouts';
const PAGE = 'docs/reference/layouts.md';
const INTERRUPTED = 130;

const program = process.env.HASTACK ?? './hastack';
const resultFile = ({ name }) => join(RESULTS, `${name}.json`);
const specFile = ({ name }) => join(WORK, `${name}.yaml`);
const stateOf = ({ name }) => join(WORK, name);

async function main() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      anew: { type: 'boolean', default: false },
      page: { type: 'boolean', default: false },
      keep: { type: 'boolean', default: false },
    },
  });
  const unknown = positionals.filter((name) => !LAYOUTS.some((layout) => layout.name === name));
  if (unknown.length > 0) {
    console.error(`there is no layout ${unknown.join(', ')}: ${LAYOUTS.map(({ name }) => name).join(', ')}`);
    return 2;
  }
  if (values.page) {
    writePage();
    return 0;
  }
  mkdirSync(RESULTS, { recursive: true });
  mkdirSync(WORK, { recursive: true });
  if (values.anew) for (const layout of LAYOUTS) rmSync(resultFile(layout), { force: true });
  const named = LAYOUTS.filter(({ name }) => positionals.includes(name));
  const wanted = named.length > 0 ? named : LAYOUTS.filter((layout) => !hasPassed(layout));
  removeLeftTwins();
  for (const layout of wanted) {
    const result = await rehearse(layout, values.keep);
    if (result === undefined) return INTERRUPTED;
    writeFileSync(resultFile(layout), `${JSON.stringify(result, null, 2)}\n`);
    writePage();
    console.log(`${layout.name}: ${result.ok ? 'passed' : `failed: ${result.failure ?? 'it ended without a result'}`}`);
  }
  writePage();
  const passed = LAYOUTS.filter(hasPassed);
  console.log(`${passed.length} of ${LAYOUTS.length} layouts have passed on this code: ${PAGE}`);
  return wanted.every((layout) => passed.includes(layout)) ? 0 : 1;
}

function hasPassed(layout) {
  const result = resultOn(layout);
  return result?.ok === true && result.fingerprint === fingerprint(layout);
}

/** undefined: there is none, or it was cut short by a kill. */
function resultOn(layout) {
  try {
    return JSON.parse(readFileSync(resultFile(layout), 'utf8'));
  } catch {
    return undefined;
  }
}

function writePage() {
  mkdirSync(dirname(PAGE), { recursive: true });
  const results = LAYOUTS.flatMap((layout) => {
    const result = resultOn(layout);
    return result === undefined ? [] : [[layout.name, result]];
  });
  writeFileSync(PAGE, pageText(new Map(results)));
}

/** A rehearsal that was killed leaves its twins running, and the next one needs their memory. */
function removeLeftTwins() {
  for (const layout of LAYOUTS) {
    if (!existsSync(stateOf(layout))) continue;
    const argv = ['lab', 'down', '--state', stateOf(layout), specFile(layout)];
    const { status } = spawnSync(program, argv, { stdio: ['ignore', 'ignore', 'inherit'] });
    if (status !== 0) throw new Error(`what a rehearsal of ${layout.name} left cannot be removed`);
  }
}

/** undefined: somebody stopped it. */
async function rehearse(layout, keep) {
  const start = { startedAt: new Date().toISOString(), fingerprint: fingerprint(layout) };
  writeFileSync(specFile(layout), specText(layout, program));
  const log = join(WORK, `${layout.name}.jsonl`);
  writeFileSync(log, '');
  console.log(`${layout.name}: ${layout.drills.join(', ')}; events in ${log}`);
  const argv = [
    'rehearse',
    '--json',
    '--state',
    stateOf(layout),
    '--drills',
    layout.drills.join(','),
    ...(keep ? ['--keep'] : []),
    specFile(layout),
  ];
  const child = spawn(program, argv, { stdio: ['ignore', 'pipe', 'inherit'] });
  const forward = () => child.kill('SIGTERM');
  // A terminal sends Ctrl-C to both; the rehearsal puts everything in order first.
  const wait = () => undefined;
  process.on('SIGTERM', forward).on('SIGINT', wait);
  const ended = new Promise((done, fail) => child.on('close', (code) => done(code)).on('error', fail));
  const events = [];
  const printProgress = progressPrinter(layout.name);
  for await (const line of createInterface({ input: child.stdout })) {
    appendFileSync(log, `${line}\n`);
    const event = JSON.parse(line);
    events.push(event);
    printProgress(event);
  }
  const code = await ended;
  process.off('SIGTERM', forward).off('SIGINT', wait);
  if (code === null || code === INTERRUPTED) return undefined;
  return { ...start, ...resultOf(events, reportOf(events)), machine: machine(), hastack: versions() };
}

/** The events name the page for people; the same for programs is beside it. */
function reportOf(events) {
  const page = events.findLast(({ event }) => event === 'run-finished')?.report;
  return page === undefined ? undefined : JSON.parse(readFileSync(page.replace(/\.html$/, '.json'), 'utf8'));
}

process.exitCode = await main();
