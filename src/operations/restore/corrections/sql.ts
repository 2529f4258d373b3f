// SQL statements with quoted values. Names of instances and ports are their owners' text.

/** SQL source, such as a subquery. Never made of text from outside. */
export class Sql {
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }
}

/** An object is stored as JSON. */
export type Value = string | number | boolean | null | Sql | object;
export type Row = Readonly<Record<string, Value>>;

export const NOW = new Sql('UTC_TIMESTAMP()');

export function sql(strings: TemplateStringsArray, ...values: readonly Value[]): Sql {
  return new Sql(
    values.reduce<string>((text, value, index) => text + literal(value) + (strings[index + 1] ?? ''), strings[0] ?? ''),
  );
}

export function insert(table: string, row: Row): Sql {
  const columns = Object.keys(row).map((name) => `\`${name}\``);
  return new Sql(`INSERT INTO ${table} (${columns.join(', ')}) VALUES (${Object.values(row).map(literal).join(', ')})`);
}

export function update(table: string, row: Row, where: Sql): Sql {
  const pairs = Object.entries(row).map(([name, value]) => `${name} = ${literal(value)}`);
  return new Sql(`UPDATE ${table} SET ${pairs.join(', ')} WHERE ${where.text}`);
}

/** The client stops at the first error, which rolls all of it back. */
export function transaction(statements: readonly Sql[]): string {
  return ['START TRANSACTION', ...statements.map(({ text }) => text), 'COMMIT;'].join(';\n');
}

function literal(value: Value): string {
  if (value instanceof Sql) return value.text;
  if (value === null || typeof value === 'number' || typeof value === 'boolean') return String(value).toUpperCase();
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return `'${text.replaceAll(/['\\]/g, '$&$&')}'`;
}
