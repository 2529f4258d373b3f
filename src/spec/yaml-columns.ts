// Lines of a spec that begin in a column where nothing can stand: one space too few, a key further right than the one it
// belongs beside, a dash that the others have not. Pure; says which line it is and where it should begin.
import type { YAMLError } from 'yaml';
import { plural } from '../lib/text.ts';
import type { Mistake } from './yaml-mistakes.ts';

export interface Place {
  readonly text: string;
  readonly start: number;
  readonly error: YAMLError;
}

interface Line {
  /** Where its first character stands. */
  readonly offset: number;
  readonly indent: number;
  readonly key: string;
  /** Nothing but the key. */
  readonly open: boolean;
  /** It begins with a dash. */
  readonly item: boolean;
}

export function wrongColumn({ text, start, error }: Place): Mistake | undefined {
  if (error.code !== 'BAD_INDENT' && error.code !== 'BLOCK_AS_IMPLICIT_KEY') return undefined;
  const lines = linesOf(text);
  const at = lines.findLastIndex(({ offset, indent }) => offset - indent <= start);
  const [line, next] = [lines[at], lines[at + 1]];
  if (line === undefined) return undefined;
  const levels = levelsAbove(lines, at);
  const beside = levels.find(({ indent }) => indent === line.indent);
  if (beside !== undefined && beside.item !== line.item) return oneDash(line, beside);
  if (error.code === 'BAD_INDENT') return betweenLevels({ lines, at, levels });
  if (next === undefined || next.indent <= line.indent || line.open) return undefined;
  return {
    offset: next.offset,
    message: `${next.key} begins further right than ${line.key} above it, which has a value already.`,
    remediation: `Begin ${line.key} and ${next.key} in the same column.`,
  };
}

function oneDash(line: Line, beside: Line): Mistake {
  const [dashed, plain] = line.item ? [line, beside] : [beside, line];
  return {
    offset: dashed.offset,
    message: `There is a - before ${dashed.key}, and none before ${plain.key} beside it.`,
    remediation: `Write ${dashed.key} without it: what has a name needs none.`,
  };
}

interface Between {
  readonly lines: readonly Line[];
  readonly at: number;
  readonly levels: readonly Line[];
}

function betweenLevels({ lines, at, levels }: Between): Mistake | undefined {
  const line = lines[at];
  const below = levels.find(({ indent }) => indent < (line?.indent ?? 0));
  const above = levels.findLast(({ indent }) => indent > (line?.indent ?? 0));
  if (line === undefined || below === undefined) return undefined;
  // Its own keys tell the level: they stand where those of its neighbours do.
  const own = line.open ? indentBelow(lines, line) : undefined;
  const meant = [above, below].find(
    (each) => each !== undefined && own !== undefined && indentBelow(lines, each) === own,
  );
  const neighbour = meant ?? above ?? below;
  const before = lines[lines.indexOf(neighbour) - 1];
  if (before?.open === true && before.indent === neighbour.indent) {
    return {
      offset: neighbour.offset,
      message: `${neighbour.key} is indented like ${before.key}, not below it.`,
      remediation: `Write ${plural(line.indent, 'space')} before ${neighbour.key}, as before ${line.key}.`,
    };
  }
  const [has, wants] = [plural(line.indent, 'space'), neighbour.indent];
  return {
    offset: line.offset,
    message: `There ${line.indent === 1 ? 'is' : 'are'} ${has} before ${line.key}, and ${wants === 0 ? 'none' : wants} before ${neighbour.key}, which it stands beside.`,
    remediation: `Write ${wants === 0 ? 'none' : plural(wants, 'space')} before ${line.key}.`,
  };
}

function indentBelow(lines: readonly Line[], line: Line): number | undefined {
  const next = lines[lines.indexOf(line) + 1];
  return next === undefined || next.indent <= line.indent ? undefined : next.indent;
}

/** The last line of each level that is open there, the deepest first. */
function levelsAbove(lines: readonly Line[], at: number): readonly Line[] {
  const levels: Line[] = [];
  for (const line of lines.slice(0, at).toReversed()) {
    if (line.indent < (levels.at(-1)?.indent ?? Number.POSITIVE_INFINITY)) levels.push(line);
    if (line.indent === 0) break;
  }
  return levels;
}

function linesOf(text: string): readonly Line[] {
  return [...text.matchAll(/^( *)(- +)?([^\s#:][^\n:]*)(:?)(.*)$/gm)].map(
    ({ index, 1: spaces = '', 2: dash, 3: key = '', 4: colon, 5: rest = '' }) => ({
      offset: index + spaces.length,
      indent: spaces.length,
      key: key.trim(),
      open: colon === ':' && /^\s*(?:#.*)?$/.test(rest),
      item: dash !== undefined,
    }),
  );
}
