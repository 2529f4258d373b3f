// Words that stand where HAProxy and Keepalived read keywords, and that are none there: what was probably meant, or
// where they belong. One look for all rules about such words.
import type { Place } from '../../formats/document.ts';
import type { PlacedNode } from '../../formats/keepalived-conf-read.ts';
import { editDistance, nearestAmong } from '../../lib/nearest.ts';
import { remembered } from '../../lib/remembered.ts';
import type { AuditFile, Estate } from '../estate.ts';
import { HAPROXY, KEEPALIVED } from '../releases/tables.ts';
import type { Entry, Vocabulary } from '../releases/vocabulary.ts';
import { isCommand } from './commands.ts';

/** split: in two words, or with the wrong hyphen · misspelt · elsewhere: a keyword of other sections · unknown. */
export type Kind = 'split' | 'misspelt' | 'elsewhere' | 'unknown';

export interface Stranger {
  readonly file: AuditFile<'haproxy' | 'keepalived'>;
  readonly place: Place;
  readonly word: string;
  readonly section: string;
  readonly kind: Kind;
  /** The keyword that was meant; for `elsewhere` the sections that have it. */
  readonly meant: string;
}

export function strangers(estate: Estate): readonly Stranger[] {
  return estate.view(allStrangers);
}

function allStrangers(estate: Estate): readonly Stranger[] {
  const all = [...estate.of('keepalived').flatMap(inKeepalived), ...estate.of('haproxy').flatMap(inHaproxy)];
  return all.filter(({ file, place }) => !isCommand(file, place.line));
}

/** What comes after these is a keyword too: `timeout client`. */
const FAMILIES: ReadonlySet<string> = new Set(['option', 'timeout']);
const PROXIES: ReadonlySet<string> = new Set(['defaults', 'frontend', 'listen', 'backend']);
function inHaproxy(file: AuditFile<'haproxy'>): readonly Stranger[] {
  const judge = judging(HAPROXY);
  const all: Stranger[] = [];
  for (const { keyword: section, lines } of file.document.sections) {
    for (const line of PROXIES.has(section) || section === 'global' ? lines : []) {
      const { keyword, texts } = line;
      const first = line.modifier === undefined ? 0 : 1;
      const at = section !== 'global' && FAMILIES.has(keyword) && texts.length > first + 1 ? first + 1 : first;
      const name = at === first ? keyword : `${keyword}/${texts[at] ?? ''}`;
      const found = judge(section, name, texts[at + 1] ?? '');
      if (found !== undefined) all.push({ file, place: placeOf(line.words[at] ?? line), word: name.replace('/', ' '), section, ...found }); // prettier-ignore
    }
  }
  return all;
}

function inKeepalived(file: AuditFile<'keepalived'>): readonly Stranger[] {
  const judge = judging(KEEPALIVED);
  const all: Stranger[] = [];
  const look = (nodes: readonly PlacedNode[], section: string): void => {
    for (const node of nodes) {
      const word = node.keyword;
      const found = word.startsWith('include') ? undefined : judge(section, word, node.words[1] ?? '');
      if (found !== undefined) all.push({ file, place: placeOf(node), word, section, ...found });
      if (node.block !== undefined && KEEPALIVED.hasSection(word)) look(node.block, word);
    }
  };
  look(file.document.nodes, 'top');
  return all;
}

interface Written {
  readonly section: string;
  readonly word: string;
  readonly next: string;
}

type Verdict = Pick<Stranger, 'kind' | 'meant'>;

/** The same words come again and again: each is looked up once. */
function judging(vocabulary: Vocabulary) {
  const known = new Map<string, Verdict | undefined>();
  const isKnownIn = remembered((section: string) => remembered((word: string) => vocabulary.has(section, word)));
  const guesses = remembered((section: string) =>
    nearestAmong(
      vocabulary.words().filter((word) => vocabulary.has(section, word)),
      1,
    ),
  );
  return (section: string, word: string, next: string): Verdict | undefined => {
    if (isKnownIn(section)(word)) return undefined;
    const key = `${section} ${word} ${next}`;
    if (!known.has(key)) known.set(key, judged(vocabulary, { section, word, next }, guesses(section)));
    return known.get(key);
  };
}

function judged(
  vocabulary: Vocabulary,
  { section, word, next }: Written,
  guess: (word: string) => string | undefined,
): Verdict | undefined {
  const family = word.slice(0, word.indexOf('/') + 1);
  const own = word.slice(family.length);
  if (!/^[A-Za-z][\w.-]*$/.test(own)) return undefined;
  const has = (name: string) => vocabulary.has(section, name);
  const joined = [`${own}_${next}`, `${own}-${next}`, `${own}${next}`, own.replaceAll('-', '_'), own.replaceAll('_', '-')]
    .map((name) => `${family}${name}`)
    .find((name) => name !== word && has(name)); // prettier-ignore
  if (joined !== undefined) return { kind: 'split', meant: joined.slice(family.length) };
  const elsewhere = vocabulary.entries(word).filter(isStill);
  if (elsewhere.length > 0) {
    const sections = new Set(elsewhere.flatMap(({ sections: all }) => all));
    return { kind: 'elsewhere', meant: [...sections].join(', ') };
  }
  const near = guess(word);
  const close = near !== undefined && own.length > 4 && editDistance(word, near) === 1;
  return close ? { kind: 'misspelt', meant: near.slice(family.length) } : { kind: 'unknown', meant: '' };
}

const isStill = ({ gone }: Entry): boolean => gone === undefined;

function placeOf({ line, column }: Place): Place {
  return { line, column };
}
