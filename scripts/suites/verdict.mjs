// Turns the reports of reporter.mjs and an exit status into results: `{ row, seconds, passed, skipped, failures }`.
// Whatever cannot be shown to have passed has failed. In the parts of `npm test`, so has a skipped test.
import { rowsOf } from './parts.mjs';

/** `filtered`: -t skips tests on purpose. */
export function fileResult(part, { file, seconds, passed, skipped, failures }, filtered) {
  const result = { row: file, seconds, passed, skipped: skipped.length, failures };
  if (filtered || failures.length > 0) return result;
  if (!part.full && skipped.length > 0)
    return { ...result, skipped: 0, failures: skipped.map((name) => `${name}: skipped, but npm test allows no skips`) };
  return passed > 0 ? result : { ...result, failures: ['no test ran'] };
}

/** One result for each row of a part that has ended. `status` is undefined after a timeout or a signal. */
export function partResults(part, { status, seconds, reports, filtered }) {
  const ended = status === undefined ? 'stopped before its end' : `exit status ${status}`;
  const bare = { row: part.name, seconds, passed: 0, skipped: 0, failures: [ended] };
  if (part.command) return [status === 0 ? { ...bare, passed: 1, failures: [] } : bare];
  const files = reports.filter(({ file }) => file).map((report) => fileResult(part, report, filtered));
  const missing = part.project ? [] : rowsOf(part).filter((row) => !files.some((result) => result.row === row));
  const results = [...files, ...missing.map((row) => ({ ...bare, row, failures: [`no result: ${ended}`] }))];
  // Errors that belong to no file, such as a failed teardown, count against all of them.
  const shared = reports.flatMap(({ unhandled }) => unhandled ?? []);
  const explained = missing.length > 0 || reports.some(({ failures }) => failures?.length > 0);
  if (status !== 0 && !explained && shared.length === 0) shared.push(ended);
  if (!results.some(({ passed, failures }) => passed > 0 || failures.length > 0)) shared.push('no test ran');
  if (!part.project) return results.map((result) => ({ ...result, failures: [...result.failures, ...shared] }));
  const failures = results.flatMap(({ row, failures: own }) => own.map((text) => `${row}: ${text}`));
  return [{ ...bare, ...total(results), failures: [...failures, ...shared] }];
}

export function total(results) {
  const sum = (count) => results.reduce((all, result) => all + count(result), 0);
  return {
    passed: sum(({ passed }) => passed),
    failed: sum(({ failures }) => failures.length),
    skipped: sum(({ skipped }) => skipped),
  };
}
