// Reads a JSON file of the state directory. On failure: HastackError `environment`, naming the file.
import { readFileSync } from 'node:fs';
import type { z } from 'zod';
import { HastackError } from '../model/error.ts';

/** `ifDeleted`: what the operator loses by deleting a damaged file. */
export function readStateJson<T>(file: string, schema: z.ZodType<T>, ifDeleted: string): T {
  const text = readFileSync(file, 'utf8');
  try {
    return schema.parse(JSON.parse(text));
  } catch (error) {
    // The parser's message quotes the text, which may hold a key.
    const cause =
      error instanceof SyntaxError ? 'it is not valid JSON' : 'its fields are not those that hastack writes';
    throw new HastackError({
      code: 'environment',
      message: `${file} is damaged: ${cause}`,
      hint: `restore or correct the file. If you delete it, ${ifDeleted}`,
    });
  }
}
