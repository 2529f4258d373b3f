// libvirtd writes `function:line` into its file and to its output, and not into the journal.
import { SAMPLES } from '#knowledge/samples';
import { expect, it } from 'vitest';

import { scanText } from './scan-text.ts';

const HEAD = /^.*\b(?:error|warning) : \w+:\d+ : |^.* (?:libvirtd|virtqemud)\[\d+\]: /gm;
const MESSAGES = Object.values(SAMPLES)
  .flat()
  .flatMap(({ id, matches }) => matches.filter((text) => text.search(HEAD) >= 0).map((text) => ({ id, text })));

it.each([
  'Nov 21 12:03:04 cmp1 libvirtd[7]: ',
  'Nov 21 12:03:04 cmp1 virtqemud[7]: ',
  'Nov 21 12:03:04 cmp1 libvirtd[7]: 2026-11-21 12:03:04.123+0000: 7: error : virSomething:12 : ',
  '2026-11-21 12:03:04.123+0000: 7: error : virSomething:12 : ',
])('all messages of libvirtd are known behind %s', (head) => {
  const missed = MESSAGES.filter(({ id, text }) => {
    const { episodes, noise } = scanText(text.replaceAll(HEAD, head));
    return !noise.has(id) && !episodes.some(({ signature }) => signature.id === id);
  });
  expect(MESSAGES.length).toBeGreaterThan(20);
  expect(missed.map(({ id }) => id)).toEqual([]);
});
