// The words that a program knows, by section and release: which there are, since when, until when, what took their
// place. Facts only, kept as text that people can read and search:
//
//   [vrrp_instance vrrp_sync_group]     words of these sections; [*] of any
//   interface version>1.2.19            there since 1.2.19
//   plugin_dir<1.2.19                   gone since 1.2.19
//   auth_uri=www_authenticate_uri<train the old name of another option, taken until then
//   ssl_mode:off|on                     one of these values; :int, :bool, :float, :port are kinds
//
// A vocabulary is read when it is first asked.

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

export class Vocabulary {
  readonly #text: string;
  #entries: ReadonlyMap<string, readonly Entry[]> | undefined;
  #sections: ReadonlySet<string> | undefined;

  constructor(text: string) {
    this.#text = text;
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
    this.#entries ??= read(this.#text);
    return this.#entries;
  }
}

function holdsIn({ sections }: Entry, section: string): boolean {
  return sections.includes(section) || sections.includes('*');
}

function read(text: string): ReadonlyMap<string, readonly Entry[]> {
  const found = new Map<string, Entry[]>();
  let sections: readonly string[] = [];
  for (const line of text.split('\n')) {
    const header = /^\[(.*)\]$/.exec(line)?.[1];
    if (header !== undefined) {
      sections = header.split(' ');
      continue;
    }
    for (const each of line.split(' ')) {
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
