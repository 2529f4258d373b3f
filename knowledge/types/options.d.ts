type Named<T> = Readonly<Record<string, T>>;

/** Each table is named FILE.TABLE. */
export const OPTIONS: {
  readonly vocabularies: Named<Named<readonly string[]>>;
  readonly lists: Named<readonly string[]>;
  readonly maps: Named<Named<readonly string[]>>;
  readonly rows: Named<readonly (readonly [string, string, string])[]>;
};
