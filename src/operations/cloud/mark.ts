// How hastack recognises what it created: a tag on projects, images and instances, whose description is the user's, and
// the description of everything else. The mark names the cluster or file, so that one file never removes another's objects.
// Notes beside the mark hold the name in the spec and the state of a grace period; docs/reference/formats.md has the format.
// What cannot be marked is recorded in the state directory (store/given-rights.ts).
import { sha256Hex } from '../../lib/hash.ts';
import { MARK_NOTES, outerKey, ownName } from '../../model/cloud-objects.ts';
import type { MarkNotes, WantedObject } from '../../model/cloud-objects.ts';

/** Prefix of the notes in tags, and in the metadata of an instance. */
export const NOTE = 'hastack_';

/** Metadata of an instance: what the spec calls it. Its users may rename it. */
export const NAMED = `${NOTE}name`;

/** Tags and descriptions hold 255 characters, including the mark and the other notes. */
const LONGEST_NAME = 120;

export interface Mark {
  readonly tag: string;
  readonly description: string;
}

export interface Marked {
  readonly description?: string | null;
  readonly tags?: readonly string[];
  readonly metadata?: Readonly<Record<string, string>>;
}

/** `owner`: the cluster, or the file that the objects stand in. Tags must not hold commas and slashes. */
export function markOf(owner: string): Mark {
  const name = owner.replaceAll(/[,/\s]+/g, '-').slice(0, 48);
  return { tag: `hastack:${name}`, description: `Made by hastack for ${name}` };
}

/** The notes of an object that is in the spec under `key`. */
export function notesFor(key: string): { readonly name: string } {
  const name = ownName(key);
  return { name: escaped(name).length > LONGEST_NAME ? `sha256:${sha256Hex(name)}` : name };
}

/** A floating IP has no name, and is marked with that of its load balancer. */
export function notesOf({ kind, key, once }: Pick<WantedObject, 'kind' | 'key' | 'once'>): MarkNotes {
  const { until, account } = once ?? {};
  return {
    ...notesFor(kind === 'floating IP' ? outerKey(key) : key),
    ...(typeof until === 'string' ? { until } : {}),
    ...(typeof account === 'string' ? { account } : {}),
  };
}

export function descriptionWith(mark: Mark, notes: MarkNotes): string {
  return [mark.description, ...pairsOf(notes)].join('; ');
}

/** Keeps the `existing` tags that are not hastack's. */
export function tagsWith(mark: Mark, notes: MarkNotes, existing: readonly string[] = []): readonly string[] {
  const others = existing.filter((tag) => tag !== mark.tag && !tag.startsWith(NOTE));
  return [...others, mark.tag, ...pairsOf(notes).map((pair) => `${NOTE}${pair}`)];
}

/** Undefined: the object does not have the mark. */
export type NotesReader = (mark: Mark, item: Marked) => MarkNotes | undefined;

export const notesInDescription: NotesReader = (mark, { description }) => {
  const [first, ...pairs] = (description ?? '').split('; ');
  return first === mark.description ? notesFrom((note) => valueIn(pairs, note)) : undefined;
};

export const notesInTags: NotesReader = (mark, { tags = [] }) =>
  tags.includes(mark.tag) ? notesFrom((note) => valueIn(tags, `${NOTE}${note}`)) : undefined;

export const notesInMetadata: NotesReader = (mark, { tags = [], metadata }) =>
  tags.includes(mark.tag) ? notesFrom((note) => metadata?.[`${NOTE}${note}`]) : undefined;

function notesFrom(read: (note: string) => string | undefined): MarkNotes {
  return Object.fromEntries(
    MARK_NOTES.map((note) => [note, read(note)] as const).filter(([, value]) => value !== undefined),
  );
}

function pairsOf(notes: MarkNotes): readonly string[] {
  return Object.entries(notes).map(([note, value]) => `${note}=${escaped(value)}`);
}

function valueIn(pairs: readonly string[], name: string): string | undefined {
  const value = pairs.find((pair) => pair.startsWith(`${name}=`))?.slice(name.length + 1);
  return value?.replaceAll(/%(?:25|2F|2C|3B)/g, (code) => decodeURIComponent(code));
}

function escaped(value: string): string {
  return value.replaceAll(/[%/,;]/g, (character) => encodeURIComponent(character));
}
