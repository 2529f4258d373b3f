// The tracked record of `npm run test:full`: a tab-separated row for each real test file and each other check.
// A file can run in several parts, on different twins. The last column holds the latest run in each of them, newest last,
// as PART=RESULT@COMMIT/SECONDS/SKIPPED. The row says "passed" only if all of them passed at one commit.
import { existsSync, readFileSync } from 'node:fs';
import { writeAtomically } from '../write-atomically.mjs';
import { rowsOf } from './parts.mjs';

export const RECORD = 'test/real/record.tsv';
const HEADER = ['test', 'result', 'commit', 'seconds', 'skipped', 'last pass', 'runs'];
const RUN = /^(\S+)=(passed|failed)@([0-9a-f]+)\/(\d+)\/(\d+)$/;

/** A map from the row's name to `{ lastPass, runs }`. */
export function readRecord() {
  const lines = existsSync(RECORD) ? readFileSync(RECORD, 'utf8').trimEnd().split('\n').slice(1) : [];
  return new Map(lines.map((line, index) => parseRow(line, index + 2)));
}

/** Saves one run at once, so that a killed suite loses only the file that was running. */
export function addRun(parts, row, run) {
  const record = readRecord();
  const { lastPass, runs = [] } = record.get(row) ?? {};
  record.set(row, { lastPass, runs: [...runs.filter(({ part }) => part !== run.part), run] });
  const lines = tableOf(parts, record).map((cells) => `${cells.join('\t')}\n`);
  writeAtomically(RECORD, lines.join(''));
}

/** With the header. New tests get a row; deleted tests and parts lose theirs. */
export function tableOf(parts, record) {
  const rows = [...new Set(parts.flatMap(rowsOf))].toSorted((a, b) => (a < b ? -1 : 1));
  const partsOf = (row) => parts.filter((part) => rowsOf(part).includes(row)).map(({ name }) => name);
  return [HEADER, ...rows.map((row) => [row, ...cellsOf(record.get(row), partsOf(row))])];
}

function cellsOf({ lastPass = '-', runs: all = [] } = {}, parts) {
  const runs = all.filter(({ part }) => parts.includes(part));
  if (runs.length === 0) return ['never recorded', '-', '-', '-', lastPass, '-'];
  const { commit } = runs.findLast(({ result }) => result === 'failed') ?? runs.at(-1);
  const latest = runs.filter((run) => run.commit === commit);
  const complete = latest.length === parts.length ? 'passed' : 'partial';
  const result = runs.some((run) => run.result === 'failed') ? 'failed' : complete;
  const sum = (key) => String(latest.reduce((total, run) => total + run[key], 0));
  const texts = runs.map((run) => `${run.part}=${run.result}@${run.commit}/${run.seconds}/${run.skipped}`);
  return [result, commit, sum('seconds'), sum('skipped'), result === 'passed' ? commit : lastPass, texts.join(' ')];
}

function parseRow(line, number) {
  const cells = line.split('\t');
  const [lastPass, texts] = cells.slice(-2);
  const matches = texts === '-' ? [] : (texts ?? '').split(' ').map((text) => RUN.exec(text));
  if (cells.length !== HEADER.length || matches.includes(null))
    throw new Error(`${RECORD}:${number}: not a row of the record; fix or delete this line`);
  const runs = matches.map(([, part, result, commit, seconds, skipped]) => ({
    part,
    result,
    commit,
    seconds: Number(seconds),
    skipped: Number(skipped),
  }));
  return [cells[0], { lastPass, runs }];
}
