// What the rules about the words of HAProxy's lines share: reading options with their values, and doubt about pastes.
import type { Estate } from '../estate.ts';
import { hit } from '../rule.ts';
import type { Hit } from '../rule.ts';
import type { Fault, Statement, Wording } from './haproxy-statements.ts';
import { worded } from './haproxy-statements.ts';

interface Options {
  readonly from: number;
  /** `name`, or `name:N` where N values follow. */
  readonly known: string;
  /** What the message calls the line. */
  readonly name: string;
  /** A condition may follow. */
  readonly takesCondition?: true;
}

const MOST_NAMED = 10;

/** What somebody wrote behind a line when showing it, or in the place of a word. */
export function isRemark(word: string): boolean {
  return /^(?:<|←|\(|\/\/|--|\*\*|[xX*]{3,}|\[)/.test(word);
}

/** Like `faults`. A copy may have lost words or had its lines joined, so there it is at most a warning. */
export function refusals(
  all: readonly Statement[],
  judge: (statement: Statement) => Fault | undefined,
): readonly Hit[] {
  const hits: Hit[] = [];
  for (const statement of all) {
    const fault = judge(statement);
    if (fault === undefined) continue;
    const [{ file, line, words }, [index, message]] = [statement, fault];
    if (file.isCopy && isRemark(words[index] ?? '')) continue;
    hits.push(hit(file, line.words[index] ?? line, file.isCopy ? { message, isUnsure: true } : message));
  }
  return hits;
}

const COUNTS = new Map<string, ReadonlyMap<string, number>>();

/** How many values each option takes. The few lists are asked for on every line. */
function countsOf(known: string): ReadonlyMap<string, number> {
  const counts = COUNTS.get(known) ?? new Map(known.split(' ').map((each) => [each.replace(/:\d$/, ''), Number(each.split(':')[1] ?? 0)])); // prettier-ignore
  COUNTS.set(known, counts);
  return counts;
}

/** The first word that is none of the options, or whose values are missing. */
export function walk(words: readonly string[], { from, known, name, takesCondition }: Options): Fault | undefined {
  const counts = countsOf(known);
  for (let index = from; index < words.length; index++) {
    const word = words[index] ?? '';
    if (takesCondition === true && (word === 'if' || word === 'unless')) return undefined;
    const count = counts.get(word);
    if (count === undefined) {
      const hasComma = word.includes(',') && counts.has(word.split(',', 1).join(''));
      if (hasComma) return [index, `the words of ${name} are parted by spaces, not by commas`];
      if (words[index - 1]?.endsWith(',') === true) return [index, `the space before \`${word}\` ends the list`];
      return [index, `\`${word}\` is no word of ${name}; there are ${[...counts.keys()].slice(0, MOST_NAMED).join(', ')}`]; // prettier-ignore
    }
    if (index + count >= words.length) return [index, `\`${word}\` takes ${count === 1 ? 'a value' : 'a name and a value'}`]; // prettier-ignore
    index += count;
  }
  return undefined;
}

/** `refusals` for a judge that needs only the wording. */
export function wordRefusals(
  estate: Estate,
  keywords: readonly string[],
  judge: (wording: Wording) => Fault | undefined,
): readonly Hit[] {
  return refusals(
    worded(estate, keywords, (each) => judge(each) !== undefined),
    judge,
  );
}
