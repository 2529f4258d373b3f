// The two lists of the state directory that operators share through the controllers' copy: host keys, and the rights that
// the spec has given (given-rights.ts). Both are read as sorted sets of lines.
import { existsSync, readFileSync } from 'node:fs';
import { givenRights, keepRights } from './given-rights.ts';
import type { Right } from './given-rights.ts';
import { writePrivate } from './state-directory.ts';

export interface SharedLists {
  readonly knownHosts: readonly string[];
  /** Each as JSON. */
  readonly rights: readonly string[];
}

export function readLists(stateRoot: string, knownHosts: string): SharedLists {
  return {
    knownHosts: linesOf(existsSync(knownHosts) ? readFileSync(knownHosts, 'utf8') : ''),
    rights: givenRights(stateRoot)
      .map(({ kind, key }) => JSON.stringify({ kind, key }))
      .toSorted(),
  };
}

export function linesOf(text: string): readonly string[] {
  return [...new Set(text.split('\n').filter((line) => line.trim() !== ''))].toSorted();
}

/** Repeats here what changed from `base` to `theirs`. `removes`: they have had `base`, so what they lack was removed. */
export function mergeLists(
  { stateRoot, knownHosts }: { readonly stateRoot: string; readonly knownHosts: string },
  { base, theirs, removes }: { readonly base: SharedLists; readonly theirs: SharedLists; readonly removes: boolean },
): void {
  const mine = readLists(stateRoot, knownHosts);
  const merged = (list: keyof SharedLists): readonly string[] | undefined => {
    const [before, after] = [new Set(base[list]), new Set(theirs[list])];
    const kept = mine[list].filter((line) => !removes || after.has(line) || !before.has(line));
    const all = [...new Set([...kept, ...theirs[list].filter((line) => !before.has(line))])];
    return all.length === kept.length && kept.length === mine[list].length ? undefined : all;
  };
  const keys = merged('knownHosts');
  if (keys !== undefined) writePrivate(knownHosts, keys.map((line) => `${line}\n`).join(''));
  const rights = merged('rights')?.map((text) => JSON.parse(text) as Right);
  if (rights !== undefined) keepRights(stateRoot, rights);
}
