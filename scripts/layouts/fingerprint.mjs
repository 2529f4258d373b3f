// Identifies what a rehearsal ran, so that a pass counts only for that code and that layout.
// Tests and documentation are left out: a change to them does not call for hours of rehearsals.
import { createHash } from 'node:crypto';
import { readFileSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

const NOT_SHIPPED = /\.test\.ts$|\.md$|\/(?:testing|__golden__|__snapshots__|__pycache__)\//;

/**
 * @param {{ spec?: string, with?: string, init?: string[], drills: string[] }} layout
 * @returns {string}
 */
export function fingerprint({ spec, with: added, init, drills }) {
  const sources = readdirSync('src', { recursive: true, encoding: 'utf8' })
    .map((name) => join('src', name))
    .filter((path) => !NOT_SHIPPED.test(path) && statSync(path).isFile())
    .toSorted();
  const hash = createHash('sha256').update(JSON.stringify([added, init, drills]));
  for (const path of [...sources, 'package-lock.json', ...(spec === undefined ? [] : [spec])])
    hash.update(`\0${path}\0`).update(readFileSync(path));
  return hash.digest('hex').slice(0, 16);
}
