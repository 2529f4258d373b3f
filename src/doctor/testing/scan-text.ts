// Scans a text as one log, for tests.
import { SIGNATURES } from '#knowledge/signatures';

import type { FileStory } from '../scan.ts';
import { FileScan } from '../scan.ts';
import { Matcher } from '../matcher.ts';

export { SIGNATURES };
const MATCHER = new Matcher(SIGNATURES);
/** The last second of the day of the samples. */
export const NEWEST = Date.UTC(2026, 10, 21, 23, 59, 59);

export function scanText(
  text: string,
  options: { readonly path?: string; readonly zoneMinutes?: number; readonly copied?: boolean } = {},
): FileStory {
  const times = { zoneMinutes: options.zoneMinutes ?? 0, newest: NEWEST };
  const scan = new FileScan({
    path: options.path ?? 'a.log',
    matcher: MATCHER,
    times,
    copied: options.copied ?? false,
  });
  scan.feed(text.endsWith('\n') ? text : `${text}\n`);
  return scan.end();
}
