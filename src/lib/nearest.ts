// The name a user probably meant: "unknown key `hots`: did you mean `hosts`?".
//
// Edit distance with transpositions, case ignored. Gives undefined rather than a far-fetched guess: at most one
// edit per three letters, and one edit for very short words.

export function nearest(word: string, candidates: Iterable<string>, mostEdits = Infinity): string | undefined {
  // Long inputs are never typing errors of a name, and comparing them costs time.
  if (word.length === 0 || word.length > 100) return undefined;
  const wanted = word.toLowerCase();
  let best: { readonly name: string; readonly distance: number } | undefined;
  for (const name of candidates) {
    if (name === word) return name;
    const longest = Math.max(word.length, name.length);
    const allowed = Math.min(Math.max(1, Math.floor(longest / 3)), best?.distance ?? mostEdits);
    if (Math.abs(word.length - name.length) > allowed) continue;
    const distance = editDistance(wanted, name.toLowerCase(), allowed);
    // Two letters that share nothing are not a typing error of each other.
    if (distance > allowed || distance >= longest) continue;
    if (best === undefined || distance < best.distance) best = { name, distance };
  }
  return best?.name;
}

/** Each guess reads all candidates. Where more different words are unknown, they are no slips of the pen. */
const MOST_GUESSES = 500;

/** The same for many words, of which most come again and again: each is looked up once. */
export function nearestAmong(
  candidates: readonly string[],
  mostEdits = Infinity,
): (word: string) => string | undefined {
  const known = new Map<string, string | undefined>(candidates.map((name) => [name, name]));
  const most = known.size + MOST_GUESSES;
  return (word) => {
    if (!known.has(word) && known.size < most) known.set(word, nearest(word, candidates, mostEdits));
    return known.get(word);
  };
}

/** Shorter names are too often one letter from another. */
const SHORTEST = 8;
const LONG = 12;

/** For names of options: the one of which a word is a slip of the pen. Nothing for a word that is one of them. */
export function slipsOf(candidates: readonly string[]): (word: string) => string | undefined {
  const near = nearestAmong(candidates);
  return (word) => {
    const meant = word.length < SHORTEST ? undefined : near(word);
    if (meant === undefined || meant === word) return undefined;
    return editDistance(word, meant) <= (word.length < LONG ? 1 : 2) || isShortened(word, meant) ? meant : undefined;
  };
}

/** `external_net_id` for `external_network_id`, or the other way round: one of three parts or more. */
function isShortened(word: string, meant: string): boolean {
  const [parts, others] = [word.split('_'), meant.split('_')];
  const [one, ...more] = parts.flatMap((part, index) => (part === others[index] ? [] : [[part, others[index] ?? ''] as const])); // prettier-ignore
  if (parts.length < 3 || parts.length !== others.length || one === undefined || more.length > 0) return false;
  return one.every((part) => part.length > 2) && (one[0].startsWith(one[1]) || one[1].startsWith(one[0]));
}

/** Insertions, deletions, substitutions and swaps of neighbours that turn `a` into `b`; Infinity as soon as they are more than `most`. */
export function editDistance(a: string, b: string, most = Infinity): number {
  if (Math.abs(a.length - b.length) > most) return Infinity;
  const width = b.length + 1;
  // The last three rows of the table, used in turn.
  const rows = 3 * width <= ROWS.length ? ROWS : new Int32Array(3 * width);
  for (let j = 0; j < width; j++) rows[j] = j;
  for (let i = 1; i <= a.length; i++) {
    const row = (i % 3) * width;
    const previous = ((i + 2) % 3) * width;
    let least = (rows[row] = i);
    // Further from the diagonal all costs more than `most`.
    const from = Math.max(1, i - most);
    const to = Math.min(b.length, i + most);
    if (from > 1) rows[row + from - 1] = most + 1;
    if (to < b.length) rows[row + to + 1] = most + 1;
    for (let j = from; j <= to; j++) {
      const substituted = at(rows, previous + j - 1) + (a[i - 1] === b[j - 1] ? 0 : 1);
      let cost = Math.min(at(rows, previous + j) + 1, at(rows, row + j - 1) + 1, substituted);
      const swapped = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      if (swapped) cost = Math.min(cost, at(rows, ((i + 1) % 3) * width + j - 2) + 1);
      rows[row + j] = cost;
      least = Math.min(least, cost);
    }
    if (least > most) return Infinity;
  }
  const distance = at(rows, (a.length % 3) * width + b.length);
  return distance > most ? Infinity : distance;
}

const ROWS = new Int32Array(512);

function at(rows: Int32Array, index: number): number {
  return rows[index] ?? 0;
}

export function isWithinEdits(a: string, b: string, most: number): boolean {
  return editDistance(a, b, most) <= most;
}
