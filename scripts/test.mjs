// `npm test` and `npm run test:full`; suites/parts.mjs lists their parts. Every part runs, also after one has failed, and
// the last line sums them up: `N passed, N failed`, and `, N skipped` if any were. Only --full writes the record.
import process from 'node:process';
import { parseArgs } from 'node:util';
import { codeCommit, isSince, whyNotRecorded } from './suites/checkout.mjs';
import { allParts, rowsOf } from './suites/parts.mjs';
import { RECORD, addRun, readRecord, tableOf } from './suites/record.mjs';
import { runPart } from './suites/run-part.mjs';
import { due, named } from './suites/select.mjs';
import { total } from './suites/verdict.mjs';

const USAGE = `npm test                                    what CI runs
npm test -- unit cloud                      only these parts
npm run test:full                           everything that has not passed at this commit; results go to ${RECORD}
npm run test:full -- --since COMMIT         everything that has not passed at COMMIT or later
npm run test:full -- --since COMMIT --list  lists that without running it
npm run test:full -- swift backup           these parts or real test files, even if they have passed
npm run test:full -- --since HEAD swift     only those of their files that have not passed
npm run test:full -- backup -t restore      only the tests whose names match; not recorded`;

const OPTIONS = {
  full: { type: 'boolean' },
  since: { type: 'string' },
  list: { type: 'boolean' },
  filter: { type: 'string', short: 't' },
  help: { type: 'boolean', short: 'h' },
};

const request = readRequest();
if (request.help) console.log(USAGE);
else if (request.list) list(request);
else process.exitCode = await runAll(request);

function readRequest() {
  try {
    const { values, positionals: names } = parseArgs({ options: OPTIONS, allowPositionals: true });
    const parts = allParts();
    const record = values.full || values.list ? readRecord() : undefined;
    return {
      ...values,
      parts,
      record,
      commit: codeCommit('HEAD'),
      chosen: choose(parts, record, { ...values, names }),
    };
  } catch (error) {
    console.error(`${error.message}\n\n${USAGE}`);
    process.exit(2);
  }
}

function choose(parts, record, { full, since, names, filter }) {
  if (since !== undefined && !full) throw new Error('--since needs --full');
  if (!full) return names.length > 0 ? named(parts, names) : parts.filter((part) => !part.full);
  const wanted = names.length > 0 ? named(parts, names) : parts;
  // The record says nothing about uncommitted changes, so such a run cannot resume.
  if (since === undefined && (names.length > 0 || whyNotRecorded(codeCommit('HEAD'), { filter, env: process.env })))
    return wanted;
  const oldest = codeCommit(since ?? 'HEAD');
  if (oldest === undefined) throw new Error(`--since ${since}: no such commit`);
  return due(wanted, record, (commit) => isSince(commit, oldest));
}

function list({ parts, record, chosen }) {
  const wanted = new Set(chosen.flatMap(rowsOf));
  const table = tableOf(parts, record).filter(([row], index) => index === 0 || wanted.has(row));
  const padded = (cell, column) => cell.padEnd(Math.max(...table.map((cells) => cells[column].length)));
  for (const cells of table) console.log(cells.slice(0, -1).map(padded).join('  ').trimEnd());
}

async function runAll({ full, filter, parts, chosen, commit }) {
  const whyNot = () => whyNotRecorded(commit, { filter, env: process.env });
  if (full) console.log(`${new Set(chosen.flatMap(rowsOf)).size} files and checks to run`);
  const [all, lines] = [[], []];
  for (const part of chosen) {
    // Checked before the part and after each result: an edit can come at any time.
    let unrecorded = full ? whyNot() : undefined;
    console.log(`\n== ${part.name}${unrecorded ? ` (not recorded: ${unrecorded})` : ''}`);
    const save = ({ row, seconds, skipped, failures }) => {
      if (!full || part.prepares || (unrecorded ??= whyNot())) return;
      const result = failures.length === 0 ? 'passed' : 'failed';
      addRun(parts, row, { part: part.name, result, commit, seconds: Math.round(seconds), skipped });
    };
    const started = performance.now();
    const results = await runPart(part, { filter, onFile: save });
    for (const result of results) save(result);
    const seconds = ((performance.now() - started) / 1000).toFixed(1);
    lines.push(
      `${part.name.padEnd(13)} ${summary(results)}, ${seconds} s${unrecorded ? `; not recorded: ${unrecorded}` : ''}`,
      ...results.flatMap(failureLines),
    );
    all.push(...results);
  }
  console.log(`\n${lines.join('\n')}\n\n${summary(all)}`);
  return total(all).failed === 0 ? 0 : 1;
}

/** So that the end of a long log says what failed. */
function failureLines({ row, failures }) {
  return failures.map((text) => `  ${row}: ${text.replaceAll(/\s+/g, ' ').slice(0, 500)}`);
}

function summary(results) {
  const { passed, failed, skipped } = total(results);
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
}
