// Characters from web pages and chats that are taken for a space, for nothing, or for quotes. Pure.
import { listed } from '../lib/text.ts';
import { UNSEEN, unseenAs } from '../lib/unseen.ts';
import type { Mistake } from './yaml-mistakes.ts';
import { tokensOf } from './yaml-tokens.ts';

const CURLY = /^[\u2018-\u201F]|[\u2018-\u201F]$/g;
const MOST_LISTED = 1000;

export interface Stray {
  readonly offset: number;
  readonly character: string;
  /** A space between two words, as a sentence may have it. */
  readonly isBetweenWords: boolean;
}

/** In the order of the text. Not in comments and in quoted text. */
export function strayCharacters(text: string): readonly Stray[] {
  const found = tokensOf(text).flatMap(({ offset, source }) =>
    [...source.matchAll(UNSEEN), ...source.matchAll(CURLY)].map(({ index, 0: character }) => ({
      offset: offset + index,
      character,
      isBetweenWords: index > 0 && /^[^\s:]\p{Zs}\S$/u.test(source.slice(index - 1, index + 2)),
    })),
  );
  return found
    .filter(({ offset, character }) => offset > 0 || character !== '\uFEFF')
    .toSorted((a, b) => a.offset - b.offset);
}

/** The first one, and the lines of the others. */
export function strayMistake(strays: readonly Stray[], lineOf: (offset: number) => number): Mistake | undefined {
  const [first] = strays;
  if (first === undefined) return undefined;
  const { offset, character } = first;
  const [, ...lines] = new Set(strays.slice(0, MOST_LISTED).map((each) => String(lineOf(each.offset))));
  const others = lines.length === 0 ? '' : ` Also in ${lines.length === 1 ? 'line' : 'lines'} ${listed(lines)}.`;
  if (character.search(CURLY) === 0)
    return {
      offset,
      message: `${character} is not a YAML quote character.${others}`,
      remediation: 'Type straight quotes: "..."',
    };
  const { name, isSpace } = unseenAs(character);
  return {
    offset,
    message: `There is ${name} here.${others}`,
    remediation: `${isSpace ? 'Type a space' : 'Remove it'}. A text that needs it stands in quotes.`,
  };
}
