// How hastack knows again what it made in a cloud: by the tag of projects, images and instances, whose description is the user's, else by the description. With the
// name of who made it, so that the objects of one file are never taken for leftovers of another. What cannot be marked is
// remembered by who gave it (store/given-rights.ts).

/** Metadata of an instance: what the spec calls it. Its users may rename it. */
export const NAMED = 'hastack_name';

export interface Mark {
  readonly tag: string;
  readonly description: string;
}

/** `owner`: the cluster, or the file that the objects stand in. Tags must not hold commas and slashes. */
export function markOf(owner: string): Mark {
  const name = owner.replaceAll(/[,/\s]+/g, '-').slice(0, 48);
  return { tag: `hastack:${name}`, description: `Made by hastack for ${name}` };
}
