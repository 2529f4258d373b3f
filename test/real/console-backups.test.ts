// The console's backups in a real browser, with answers that are made up. SCREENSHOTS=DIR keeps pictures.
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { Backups } from '../../src/console/contract/backups.ts';
import { subject } from '../support/backup-status.ts';
import { DESKTOP, PHONE, hasChromium, screenshot } from '../support/chromium.ts';
import { consoleWorld } from '../support/console-world.ts';
import { LOW_CONTRAST } from '../support/contrast.ts';

const BACKUPS: Backups = {
  state: 'known',
  why: null,
  errors: [],
  restore: null,
  retentionHeldSince: null,
  subjects: [
    subject({ kind: 'control-plane', id: 'control-plane', name: 'campus', project: null, consistency: null }),
    subject({ id: 'a', name: '<b>web</b>' }),
    subject({ id: 'b', name: 'old', backup: null, backedUp: null, consistency: null, notCovered: 'it is shelved' }),
    subject({ id: 'c', name: 'db', error: 'cmp1: no answer in 300 s', backupIsOld: true }),
  ],
};

it.skipIf(!hasChromium)('shows problems first, restores after a question, and fits a phone', async () => {
  const world = await consoleWorld({ moreHosts: 0, instances: 3 });
  onTestFinished(async () => world.close());
  const { page } = world;
  const asked: unknown[] = [];
  let answer = BACKUPS;
  await page.route('**/api/v1/backups', async (route) => route.fulfill({ json: answer }));
  await page.route('**/api/v1/backups/restore', async (route) => {
    asked.push(route.request().postDataJSON());
    answer = { ...BACKUPS, restore: { name: 'db', state: 'running', detail: 'writing disk, 20 GiB' } };
    await route.fulfill({ json: answer });
  });
  // The first screen has already been told that this cluster has no scheduled backups.
  await page.reload();
  await expect
    .poll(async () => page.innerText('.tiles'), { timeout: 20_000 })
    .toMatch(/Last backup\s+(?:today|yesterday|\d+ days ago)/);
  await world.go('instances');
  await page.click('.backups summary');
  expect(await page.innerText('.backups')).toMatch(/1 problem.*db.*old.*campus.*<b>web<\/b>/s);
  await page.click('.backups tbody button');
  for (const size of [DESKTOP, PHONE]) {
    await page.setViewportSize(size);
    const directory = process.env['SCREENSHOTS'];
    if (directory !== undefined) await screenshot(page, join(directory, `backups-${size.width}.png`));
    expect(await page.evaluate(LOW_CONTRAST)).toEqual([]);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(size.width);
  }
  expect(asked).toEqual([]);
  await page.click('.backups button.main');
  expect(await page.innerText('.backups [role=status]')).toBe('Restoring db: writing disk, 20 GiB');
  expect(asked).toEqual([{ id: 'c' }]);
});
