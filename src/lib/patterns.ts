// Short cuts for patterns that are tried on many texts and match few of them.
import { remembered } from './remembered.ts';

/** Finds the first row whose pattern a text matches. */
export function firstMatching<T>(rows: readonly T[], patternOf: (row: T) => RegExp): (text: string) => T | undefined {
  const all = rows.map((row) => ({ row, pattern: patternOf(row), initial: beginningOf(patternOf(row))[0] }));
  const open = remembered((letter: string | undefined) => all.filter(({ initial = letter }) => initial === letter));
  return (text) => open(text[0]).find(({ pattern }) => pattern.test(text))?.row;
}

/** The letters with which every match begins, as far as a first look tells: `log` of /^log\.(?:file|dir)/, else ''. */
export function beginningOf({ source, flags }: RegExp): string {
  const outside = source.replaceAll(/\\.|\[(?:\\.|[^\]\\])*\]/g, '.').replaceAll(/\([^()]*\)/g, '.');
  return flags !== '' || outside.includes('|') ? '' : (/^\^(\w*)(?![?*{])/.exec(source)?.[1] ?? '');
}
