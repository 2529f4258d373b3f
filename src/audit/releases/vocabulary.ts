// The words that a program knows, by section and release: which there are, since when, until when, what took their
// place. The notation is described in knowledge/README.md. A vocabulary is read when it is first asked.

export interface Entry {
  readonly word: string;
  readonly sections: readonly string[];
  /** The first release that has it; absent: older than the list. */
  readonly since?: string | undefined;
  /** The first release without it. */
  readonly gone?: string | undefined;
  /** `option` or `section/option`: its name now. */
  readonly instead?: string | undefined;
  readonly values?: string | undefined;
}

const ENTRY =
  /^(?<word>[^<>=:]+)(?:=(?<instead>[^<>:]+))?(?::(?<values>[^<>]+))?(?:>(?<since>[^<]+))?(?:<(?<gone>.+))?$/;

/** The entries by the sections that have them; several sections are separated by spaces. */
type Table = Readonly<Record<string, readonly string[]>>;

export class Vocabulary {
  readonly #table: Table;
  #entries: ReadonlyMap<string, readonly Entry[]> | undefined;
  #sections: ReadonlySet<string> | undefined;

  constructor(table: Table) {
    this.#table = table;
  }

  /** What a word is there: an entry that still holds before one of old releases. */
  find(section: string, word: string): Entry | undefined {
    const all = this.matches(section, word);
    return all.find(({ gone }) => gone === undefined) ?? all[0];
  }

  has(section: string, word: string): boolean {
    return this.entries(word).some((entry) => holdsIn(entry, section));
  }

  /** All entries for that section, also those for any. */
  matches(section: string, word: string): readonly Entry[] {
    return this.entries(word).filter((entry) => holdsIn(entry, section));
  }

  entries(word: string): readonly Entry[] {
    return this.#read().get(word) ?? [];
  }

  words(): readonly string[] {
    return [...this.#read().keys()];
  }

  hasSection(name: string): boolean {
    this.#sections ??= new Set([...this.#read().values()].flat().flatMap(({ sections }) => sections));
    return this.#sections.has(name);
  }

  #read(): ReadonlyMap<string, readonly Entry[]> {
    this.#entries ??= read(this.#table);
    return this.#entries;
  }
}

function holdsIn({ sections }: Entry, section: string): boolean {
  return sections.includes(section) || sections.includes('*');
}

function read(table: Table): ReadonlyMap<string, readonly Entry[]> {
  const found = new Map<string, Entry[]>();
  for (const [header, entries] of Object.entries(table)) {
    const sections = header.split(' ');
    for (const each of entries) {
      const { word, instead, values, since, gone } = ENTRY.exec(each)?.groups ?? {};
      if (word === undefined) continue;
      const entry = { word, sections, instead, values, since, gone };
      const known = found.get(word);
      if (known === undefined) found.set(word, [entry]);
      else known.push(entry);
    }
  }
  return found;
}
