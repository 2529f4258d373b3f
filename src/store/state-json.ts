// Reads a JSON file of the state directory. On failure: HastackError `environment`, naming the file.
import { readFileSync } from 'node:fs';
import { HastackError } from '../model/error.ts';

/** `ifDeleted`: what the operator loses by deleting a damaged file. */
export function readStateJson(file: string, ifDeleted: string): unknown {
  const text = readFileSync(file, 'utf8');
  try {
    return JSON.parse(text);
  } catch {
    // The parser's message quotes the text, which may hold a key.
    throw new HastackError({
      code: 'environment',
      message: `${file} is damaged: it is not valid JSON`,
      hint: `restore or correct the file. If you delete it, ${ifDeleted}`,
    });
  }
}
