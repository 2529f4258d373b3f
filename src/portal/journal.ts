// Log lines as `event key=value`. Values from users are quoted and shortened, so that they cannot forge a line or a field.

type Fields = Readonly<Record<string, string | number | undefined>>;
export type Journal = (event: string, fields: Fields) => void;

const LONGEST = 400;

export function journalTo(write: (line: string) => void): Journal {
  return (event, fields) => {
    const pairs = Object.entries(fields).flatMap(([key, value]) =>
      value === undefined ? [] : [`${key}=${quoted(String(value).slice(0, LONGEST))}`],
    );
    write(`${[event, ...pairs].join(' ')}\n`);
  };
}

export function reasonOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

function quoted(text: string): string {
  return /^[\w.:@/-]+$/.test(text) ? text : JSON.stringify(text).replaceAll(/[\p{C}\u2028\u2029]/gu, '?');
}
