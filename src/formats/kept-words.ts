import { remembered } from '../lib/remembered.ts';

/** Keeps each keyword of a file once. Rules compare them a million times, and V8 compares the keys of objects by address. */
export function keptWords(): (word: string) => string {
  return remembered((word: string) => Object.keys({ __proto__: null, [word]: true })[0] ?? word);
}

const SMALL_A = 97;

/** By its ends: names, addresses and numbers, of which a file has thousands, mostly have no letters there. */
export function isLikeKeyword(word: string): boolean {
  return word.charCodeAt(0) >= SMALL_A && word.charCodeAt(word.length - 1) >= SMALL_A;
}
