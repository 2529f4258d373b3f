// The portal's texts. English is the source; a text that Korean lacks does not compile.
import { EN } from './texts-en.ts';
import { KO } from './texts-ko.ts';

export type Texts = typeof EN;
export const TEXTS = { en: EN, ko: KO };
export type Language = keyof typeof TEXTS;

/** The first that we have, of tags such as `ko-KR`. */
export function languageOf(tags: readonly string[]): Language {
  return tags.map((tag) => tag.slice(0, 2)).find((code): code is Language => code in TEXTS) ?? 'en';
}
