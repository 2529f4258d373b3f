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
  return flags !== '' || alternativesOf(source).length > 1 ? '' : (/^\^(\w*)(?![?*{])/.exec(source)?.[1] ?? '');
}

/** Characters. Below that, making a pattern takes longer than trying it. */
const LONG_TEXT = 100_000;
const AT_ONCE = 12;

/** What stands beside the first pattern that a text matches. A long text is not searched for its lines by each. */
export function firstFound<T>(rows: readonly (readonly [RegExp, T])[], text: string): T | undefined {
  for (let start = 0; start < rows.length; start += AT_ONCE) {
    const some = rows.slice(start, start + AT_ONCE);
    const ofLines = text.length < LONG_TEXT ? [] : some.filter(([pattern]) => beginsLine(pattern));
    const any = new RegExp(`^(?:${ofLines.map(([{ source }]) => source).join('|')})`, 'm');
    const open = any.test(text) ? some : some.filter((row) => !ofLines.includes(row));
    const found = open.find(([pattern]) => pattern.test(text));
    if (found !== undefined) return found[1];
  }
  return undefined;
}

/** Each of its alternatives does, and it means the same among others: it names and refers to no group. */
function beginsLine({ source, flags }: RegExp): boolean {
  return flags === 'm' && !/\\\d|\(\?<\w/.test(source) && alternativesOf(source).every((each) => each.startsWith('^'));
}

/** The outermost ones, with a dot for each escape, class and group. */
function alternativesOf(source: string): readonly string[] {
  let outside = source.replaceAll(/\\.|\[(?:\\.|[^\]\\])*\]/g, '.');
  while (/\([^()]*\)/.test(outside)) outside = outside.replaceAll(/\([^()]*\)/g, '.');
  return outside.split('|');
}
