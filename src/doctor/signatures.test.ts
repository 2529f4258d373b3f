// The samples of every signature, one test per file of knowledge/signatures. The compiler has checked their form.
import { SAMPLES } from '#knowledge/samples';
import { SIGNATURES } from '#knowledge/signatures';
import { expect, it } from 'vitest';

import { RULE_FAMILIES } from '../audit/rules/registry.gen.ts';
import { signaturePage } from './signature-page.ts';
import { LAYERS } from './signature.ts';
import { scanText } from './testing/scan-text.ts';

// That two hosts are master shows only when their logs are compared: diagnose.test.ts.
const ACROSS_HOSTS = SIGNATURES.find(({ derived }) => derived === 'both-masters')?.id;

function found(text: string): readonly string[] {
  const { episodes, noise } = scanText(text);
  return [...episodes.map(({ signature }) => signature.id), ...noise.keys()];
}

function expectMatch(id: string, text: string): void {
  const { episodes, noise } = scanText(text);
  const episode = episodes.find(({ signature }) => signature.id === id);
  if (episode === undefined) expect.soft(noise.has(id), `${id} misses: ${text}`).toBe(true);
  else {
    expect.soft(episode.first, `${id} has no time: ${text}`).toBeTypeOf('number');
    expect.soft(episode.evidence[0]?.line, `${id} has no line: ${text}`).toBeGreaterThan(0);
  }
}

it.each(Object.entries(SAMPLES))('%s', (_, samples) => {
  for (const { id, matches, nearMisses } of samples) {
    if (id !== ACROSS_HOSTS) for (const text of matches) expectMatch(id, text);
    for (const text of nearMisses) expect.soft(found(text), text).not.toContain(id);
  }
});

it('a narrow signature replaces the broader ones that it names', () => {
  expect(found("Parse error: Ignoring unknown option 'hostname=ctl1'")).toEqual(['pacemaker.fence-call-wrong']);
});

it('signatures name only audit rules and layers that exist', () => {
  const rules = new Set(RULE_FAMILIES.flat().map(({ id }) => id));
  expect(SIGNATURES.flatMap(({ audit = [] }) => audit).filter((id) => !rules.has(id))).toEqual([]);
  expect(new Set(SIGNATURES.map(({ layer }) => layer))).toEqual(new Set(Object.keys(LAYERS)));
});

it('the page of every signature has its meaning, steps and source', () => {
  const incomplete = SIGNATURES.filter((signature) => {
    const page = signaturePage(signature);
    return ![signature.meaning, ...signature.now, signature.source].every((text) => page.includes(text));
  });
  expect(incomplete.map(({ id }) => id)).toEqual([]);
});
