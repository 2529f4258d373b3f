// Fills the `@NAME@` placeholders of a program file (`#programs/...`), as autoconf does.
// Values go in verbatim and are not searched for placeholders. Quote a shell word with the `sh` tag first.

/** Throws unless the placeholders and the keys of `values` are the same set. */
export function fill(template: string, values: Readonly<Record<string, string | number>>): string {
  const unused = new Set(Object.keys(values));
  const text = template.replaceAll(/@([A-Z][A-Z0-9_]*)@/g, (placeholder, name: string) => {
    const value = values[name];
    if (value === undefined) throw new Error(`no value for ${placeholder}`);
    unused.delete(name);
    return String(value);
  });
  if (unused.size > 0) throw new Error(`no placeholder for ${[...unused].join(', ')}`);
  return text;
}
