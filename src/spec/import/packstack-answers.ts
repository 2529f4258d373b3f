// The answers of Packstack by name, with or without CONFIG_. Reading an answer does not consume it: `take` does, when
// its value goes into the spec. `report` lists the others.
import { parseIni } from '../../formats/oslo-ini-read.ts';
import type { Position } from '../../model/error.ts';
import type { Lost, Said } from './found.ts';
import { booleanOf, leftovers, problemsIn } from './leftovers.ts';

interface Answer {
  readonly key: string;
  readonly value: string;
  readonly at: Position;
  taken: boolean;
}

export class Answers {
  readonly #file: string;
  readonly #answers = new Map<string, Answer>();
  readonly #notes: Lost[];

  constructor(text: string, file: string) {
    this.#file = file;
    // A copy without its first line is read all the same. An indented answer must not become part of the one above.
    const { document, problems } = parseIni(
      `[general]\n${text.replaceAll(/^[ \t]+(?=\w+[ \t]*=|[#;]|\[general)/gm, '')}`,
      file,
    );
    this.#notes = [
      ...problemsIn(
        file,
        problems.map((problem) => ({ ...problem, line: problem.line - 1 })),
      ),
    ];
    for (const { key, value, line, column } of document.sections.flatMap(({ options }) => options)) {
      this.#add({ key: key.toUpperCase(), value: value.trim(), at: { file, line: line - 1, column }, taken: false });
    }
  }

  /** The first of several names that has an answer. */
  said(...names: readonly string[]): Said | undefined {
    const [found] = this.#given(names);
    return found === undefined ? undefined : { value: found.value, from: found.key };
  }

  list(...names: readonly string[]): readonly string[] {
    return (this.said(...names)?.value ?? '').split(/[\s,]+/).filter((item) => item !== '');
  }

  isOn(name: string): boolean {
    return booleanOf(this.said(name)?.value) === true;
  }

  isOff(name: string): boolean {
    return booleanOf(this.said(name)?.value) === false;
  }

  /** Also consumes the later names that agree with the first. */
  take(...names: readonly string[]): Said | undefined {
    const said = this.said(...names);
    for (const answer of this.#given(names)) answer.taken ||= answer.value === said?.value;
    return said;
  }

  takeIf(name: string, supported: RegExp): Said | undefined {
    return supported.test(this.said(name)?.value ?? '') ? this.take(name) : undefined;
  }

  takeSwitch(name: string): boolean | undefined {
    const on = booleanOf(this.said(name)?.value);
    if (on !== undefined) this.take(name);
    return on;
  }

  takeFirst(...names: readonly string[]): readonly string[] {
    const items = this.list(...names);
    if (items.length > 1 && this.#given(names)[0]?.taken === false) this.note(names, 'only the first item is imported');
    this.take(...names);
    return items.slice(0, 1);
  }

  /** Reports how the spec departs from an answer, or from its default. */
  note(names: readonly string[], message: string): void {
    const at = this.#given(names)[0]?.at ?? { file: this.#file };
    this.#notes.push({ at, message: `${this.take(...names)?.from ?? names[0] ?? ''}: ${message}` });
  }

  report(): readonly Lost[] {
    return [...this.#notes, ...leftovers('packstack', [...this.#answers.values()])];
  }

  #add(answer: Answer): void {
    const { key, value, at } = answer;
    if (!/^(?:CONFIG_\w+|EXCLUDE_SERVERS)$/.test(key)) {
      // Not quoted: it may be the wrapped end of a password.
      this.#notes.push({ at, message: 'expected `CONFIG_NAME=value`' });
      return;
    }
    const earlier = this.#answers.get(shortName(key));
    if (earlier !== undefined && earlier.value !== value)
      this.#notes.push({ at: earlier.at, message: `${key} stands here and in line ${at.line ?? ''}, which counts` });
    this.#answers.set(shortName(key), answer);
  }

  #given(names: readonly string[]): readonly Answer[] {
    return names.flatMap((name) => this.#answers.get(shortName(name)) ?? []).filter(({ value }) => value !== '');
  }
}

function shortName(key: string): string {
  return key.toUpperCase().replace(/^CONFIG_/, '');
}
