import { remembered } from '../lib/remembered.ts';

/** Keeps each keyword of a file once. Rules compare them a million times, and V8 compares the keys of objects by address. */
export function keptWords(): (word: string) => string {
  return remembered((word: string) => Object.keys({ __proto__: null, [word]: true })[0] ?? word);
}
