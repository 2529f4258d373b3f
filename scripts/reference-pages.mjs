// Writes a page for each rule of `audit` and each signature of `doctor`, and their indexes. `npm pack` runs it; the
// pages are not tracked. They have the text of `--explain`.
//   node scripts/reference-pages.mjs
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

import { compileKnowledge } from './knowledge/compile.mjs';
import { compilePrograms } from './programs/compile.mjs';
import { compilePortal } from './programs/portal.mjs';

const ROOT = resolve(import.meta.dirname, '..');

compilePrograms();
await compilePortal();
await compileKnowledge();
const { SIGNATURES } = await import('#knowledge/signatures');
const { RULE_FAMILIES } = await import('../src/audit/rules/registry.gen.ts');
const { rulePage, rulesIndex } = await import('../src/audit/rule-page.ts');
const { signaturePage, signaturesIndex } = await import('../src/doctor/signature-page.ts');
write('rules', RULE_FAMILIES.flat(), { page: rulePage, index: rulesIndex });
write('signatures', SIGNATURES, { page: signaturePage, index: signaturesIndex });

function write(name, entries, { page, index }) {
  const folder = join(ROOT, 'docs/reference', name);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  for (const entry of entries) writeFileSync(join(folder, `${entry.id}.md`), page(entry));
  writeFileSync(join(folder, 'README.md'), index(entries.toSorted((a, b) => (a.id < b.id ? -1 : 1))));
}
