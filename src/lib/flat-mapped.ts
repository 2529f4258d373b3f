/** `all.flatMap(partsOf)` for long lists: V8 does not optimise its own, which takes several times as long. */
export function flatMapped<T, U>(all: readonly T[], partsOf: (each: T) => readonly U[]): readonly U[] {
  const found: U[] = [];
  // By index: over lists of all kinds an iterator stays an object.
  for (let at = 0; at < all.length; at++) {
    const parts = partsOf(all[at] as T);
    for (let part = 0; part < parts.length; part++) found.push(parts[part] as U);
  }
  return found;
}
