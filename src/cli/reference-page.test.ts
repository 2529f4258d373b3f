// The CLI reference matches the help pages. Run this test with --update to regenerate it.
import { expect, it } from 'vitest';
import { referencePage } from './testing/reference-page.ts';

it('documents every public command', async () => {
  const page = await referencePage();
  for (const command of ['apply', 'lab power', 'runs show']) expect(page).toContain(`USAGE\n  hastack ${command} `);
  expect(page).not.toContain('internal-probe');
  await expect(page).toMatchFileSnapshot('../../docs/reference/cli.md');
});
