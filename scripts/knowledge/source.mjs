// One YAML file of knowledge/, as `{ path, text }`: parsing it, and errors that name its line.
import { LineCounter, parseDocument } from 'yaml';

export function parseSource(source) {
  const { document, at } = documentOf(source);
  const [error] = [...document.errors, ...document.warnings];
  if (error !== undefined) throw new Error(`${at(error.pos[0])}: ${error.message}`);
  return document.toJS();
}

/** `place` is `{ source, keys }`: where the value is written. */
export function validated(schema, value, place) {
  const { data, error } = schema.safeParse(value);
  if (error === undefined) return data;
  // A misspelt key also causes a missing one: report the spelling.
  const issue = error.issues.find(({ code }) => code === 'unrecognized_keys') ?? error.issues[0];
  throw errorAt(below(place, ...issue.path, ...(issue.keys?.slice(0, 1) ?? [])), issue.message);
}

export function below({ source, keys }, ...more) {
  return { source, keys: [...keys, ...more] };
}

/** A missing or inherited value is reported at the nearest node above it. */
export function errorAt({ source, keys }, message) {
  const { document, at } = documentOf(source);
  const node = keys.map((_, index) => document.getIn(keys.slice(0, index + 1), true)).findLast((each) => each?.range);
  const key = keys.findLast((each) => typeof each === 'string');
  return new Error(`${at(node?.range[0] ?? 0)}: ${key === undefined ? '' : `${key}: `}${message}`);
}

function documentOf({ path, text }) {
  const lineCounter = new LineCounter();
  const document = parseDocument(text, { lineCounter, prettyErrors: false });
  return { document, at: (offset) => `${path}:${lineCounter.linePos(offset).line}` };
}
