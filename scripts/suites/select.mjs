// Chooses the parts to run, and the files within each. The chosen files of a part still share one deployment.
import { pathOf, rowsOf } from './parts.mjs';

/** A name is a part, or else a real test file by its path or base name. */
export function named(parts, names) {
  const isPart = (name) => parts.some((part) => part.name === name);
  const paths = names.filter((name) => !isPart(name)).map((name) => (name.endsWith('.test.ts') ? name : pathOf(name)));
  const unknown = paths.filter((path) => !parts.some((part) => rowsOf(part).includes(path)));
  if (unknown.length > 0)
    throw new Error(
      `no such part or file: ${unknown.join(', ')}; the parts are ${parts.map(({ name }) => name).join(', ')}`,
    );
  return parts.flatMap((part) => (names.includes(part.name) ? [part] : narrowed(part, (row) => paths.includes(row))));
}

/**
 * Everything whose latest run is not a pass at a commit that `counts`. Parts that already failed at such a commit go
 * last, so that a resumed suite first runs what it has not reached.
 */
export function due(parts, record, counts) {
  const resultOf = (part, row) =>
    record.get(row)?.runs.find((run) => run.part === part.name && counts(run.commit))?.result;
  const open = parts.flatMap((part) => narrowed(part, (row) => resultOf(part, row) !== 'passed'));
  if (open.length === 0) return [];
  const failed = (part) => rowsOf(part).every((row) => resultOf(part, row) === 'failed');
  return [...parts.filter(({ prepares }) => prepares), ...open.toSorted((a, b) => failed(a) - failed(b))];
}

function narrowed(part, keep) {
  if (!rowsOf(part).some(keep)) return [];
  return [part.files === undefined ? part : { ...part, files: part.files.filter((file) => keep(pathOf(file))) }];
}
