// The index pages that `npm pack` writes beside the pages of rules and signatures.
import { expect, it } from 'vitest';
import { SIGNATURES } from '#knowledge/signatures';
import { rulesIndex } from '../../src/audit/rule-page.ts';
import { RULE_FAMILIES } from '../../src/audit/rules/registry.gen.ts';
import { signaturesIndex } from '../../src/doctor/signature-page.ts';

const linked = (page: string) => [...page.matchAll(/^\| \[[^\]]+\]\((.+?)\.md\) \|.*\|$/gm)].map(([, id]) => id);

it('links every rule and every signature from one table row', () => {
  const rules = RULE_FAMILIES.flat();
  expect(linked(rulesIndex(rules))).toEqual(rules.map(({ id }) => id));
  expect(linked(signaturesIndex(SIGNATURES))).toEqual(SIGNATURES.map(({ id }) => id));
});
