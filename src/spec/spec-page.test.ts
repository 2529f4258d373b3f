// The reference of the spec is that of the schema. `node scripts/spec-page.mjs` writes it.
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { specPage } from './testing/spec-page.ts';

it('has every key of the schema', async () => {
  const page = specPage();
  for (const key of ['cluster', 'NAME.cidr', 'NAME.bmc.kind', 'existing.config', 'tiers.NAME.within'])
    expect(page).toContain(`| \`${key}\` |`);
  await expect(page).toMatchFileSnapshot(fileURLToPath(new URL('../../docs/reference/spec.md', import.meta.url)));
});
