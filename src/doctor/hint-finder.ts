// Finds many texts in one pass: the first in each line of a block, or all in one line. The automaton of Aho and
// Corasick as a table, whose rows are made when a text first leads there: few of them ever are.
//
// A regular expression with as many alternatives is fifteen times slower, and this is what a gigabyte goes through.
// A. V. Aho, M. J. Corasick: Efficient string matching, CACM 18 (1975).

/** Of a character's code; most are in no text that is searched for. */
const CODES = 65_536;

/** A cell that is not made yet holds the complement of its own offset plus this. */
const UNMADE = 2 ** 30;

/** For any usual block, so that one walker serves them all. */
const ROOM = 2 ** 20;

/** The beginning that some texts share. */
interface State {
  /** Where those texts stand among the sorted ones. */
  readonly from: number;
  readonly to: number;
  readonly length: number;
  /** The row of its longest proper suffix. */
  readonly suffix: number;
  /** Which texts end here: its own, and those of its suffixes. */
  readonly found: readonly number[];
}

export class HintFinder {
  /** States are offsets of their row; of those that end a text the complement, which is negative. */
  readonly #next: Int32Array;
  /** Column of the table for each character; 0 for those in no text, which lead back to the start. */
  readonly #column = new Uint8Array(CODES);
  readonly #width: number;
  readonly #longest: number;
  readonly #sorted: readonly { readonly text: string; readonly number: number }[];
  readonly #states: State[] = [];
  #walker: ReturnType<typeof walker> | undefined;

  /** Texts of ASCII characters without newlines. */
  constructor(texts: readonly string[]) {
    const all = texts.join('');
    const column = this.#column;
    for (let index = 0; index < all.length; index++) column[all.charCodeAt(index)] = 1;
    let width = 1;
    for (let code = column.indexOf(1); code >= 0; code = column.indexOf(1, code + 1)) column[code] = width++;
    this.#width = width;
    this.#longest = Math.max(0, ...texts.map(({ length }) => length));
    this.#sorted = texts.map((text, number) => ({ text, number })).toSorted((a, b) => (a.text < b.text ? -1 : 1));
    // Pages that are never written take no memory.
    this.#next = new Int32Array((all.length + 1) * this.#width);
    this.#add({ from: 0, to: texts.length, length: 0, suffix: 0, found: [] });
  }

  /** Offsets inside the lines that hold one of the texts: at most one per line, ascending. */
  *lines(block: string): Generator<number> {
    let end = -1;
    for (const offset of this.#ends(block)) {
      if (offset <= end) continue;
      yield offset;
      end = block.indexOf('\n', offset);
      if (end < 0) return;
    }
  }

  /**
   * Where texts end. Each step waits for the memory that the one before named, so four parts of the block are walked at
   * once; they overlap by the longest text.
   */
  #ends(block: string): Int32Array {
    if (this.#walker === undefined || this.#walker.bytes.length < block.length)
      this.#walker = walker({ next: this.#next, column: this.#column }, Math.max(2 * block.length, ROOM));
    const { bytes, starts, cells, walk } = this.#walker;
    // Bytes are read three times as fast as characters. One beyond Latin-1 may pass for another: a line too many.
    bytes.write(block, 'latin1');
    const quarter = Math.ceil(block.length / 4);
    const steps = Math.min(block.length, quarter + this.#longest);
    starts.set([0, 1, 2, 3].map((part) => Math.min(part * quarter, block.length - steps)));
    cells.fill(0);
    const found: number[] = [];
    for (let step = walk(0, steps); step < steps; step = walk(step + 1, steps))
      for (let part = 0; part < cells.length; part++)
        cells[part] = this.#noted(cells[part] ?? 0, (starts[part] ?? 0) + step, found);
    return Int32Array.from(found).toSorted();
  }

  /** The row to go on from. */
  #noted(cell: number, offset: number, found: number[]): number {
    const state = ~cell >= UNMADE ? this.#step(~cell - UNMADE) : cell;
    if (state >= 0) return state;
    found.push(offset);
    return ~state;
  }

  /** Numbers of all texts that this one holds. */
  within(text: string): ReadonlySet<number> {
    const all = new Set<number>();
    let state = 0;
    for (let index = 0; index < text.length; index++) {
      state = this.#step(state + (this.#column[text.charCodeAt(index)] ?? 0));
      if (state >= 0) continue;
      state = ~state;
      for (const found of this.#states[state / this.#width]?.found ?? []) all.add(found);
    }
    return all;
  }

  #step(offset: number): number {
    const cell = this.#next[offset] ?? 0;
    return ~cell < UNMADE ? cell : (this.#next[offset] = this.#made(offset));
  }

  /** A state without a text that goes on with this character goes where its longest proper suffix goes. */
  #made(offset: number): number {
    const column = offset % this.#width;
    const state = this.#states[(offset - column) / this.#width];
    if (state === undefined) return 0;
    const step = state.length === 0 ? 0 : this.#step(state.suffix + column);
    const [from, to] = [this.#firstFrom(state, column), this.#firstFrom(state, column + 1)];
    if (from === to) return step;
    const [length, suffix] = [state.length + 1, step < 0 ? ~step : step];
    const own: number[] = [];
    for (let at = from; at < to && this.#sorted[at]?.text.length === length; at++)
      own.push(this.#sorted[at]?.number ?? 0);
    const found = [...own, ...(this.#states[suffix / this.#width]?.found ?? [])];
    const row = this.#add({ from, to, length, suffix, found });
    return found.length === 0 ? row : ~row;
  }

  /** The first text of a state that goes on with this column or a later one. Columns are in the order of the texts. */
  #firstFrom({ from, to, length }: State, column: number): number {
    let [low, high] = [from, to];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#column[this.#sorted[middle]?.text.codePointAt(length) ?? 0] ?? 0) < column) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #add(state: State): number {
    const row = this.#states.length * this.#width;
    this.#states.push(state);
    for (let offset = row + 1; offset < row + this.#width; offset++) this.#next[offset] = ~(offset + UNMADE);
    return row;
  }
}

/**
 * Walks four parts of its bytes, each from its start and its cell. A gigabyte passes here, never out of bounds.
 * V8 takes the arrays of a closure that is made only once for constants, which halves the time.
 */
function walker(table: { readonly next: Int32Array; readonly column: Uint8Array }, size: number) {
  const { next, column } = table;
  const bytes = Buffer.alloc(size);
  const starts = new Int32Array(4);
  const cells = new Int32Array(4);
  /** Gives the step at which a part has come to a negative cell. `| 0` spares the checks for overflow. */
  const walk = (from: number, steps: number): number => {
    const { 1: second = 0, 2: third = 0, 3: fourth = 0 } = starts;
    let { 0: a = 0, 1: b = 0, 2: c = 0, 3: d = 0 } = cells;
    let step = from | 0;
    for (; step < steps; step++) {
      a = next[(a + (column[bytes[step] as number] as number)) | 0] as number;
      b = next[(b + (column[bytes[(second + step) | 0] as number] as number)) | 0] as number;
      c = next[(c + (column[bytes[(third + step) | 0] as number] as number)) | 0] as number;
      d = next[(d + (column[bytes[(fourth + step) | 0] as number] as number)) | 0] as number;
      if ((a | b | c | d) < 0) break;
    }
    cells[0] = a;
    cells[1] = b;
    cells[2] = c;
    cells[3] = d;
    return step;
  };
  return { bytes, starts, cells, walk };
}
