// The console's usage chart in a real browser, with an answer that is made up. SCREENSHOTS=DIR keeps pictures.
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { Usage } from '../../src/console/contract/usage.ts';
import { DESKTOP, PHONE, hasChromium, screenshot } from '../support/chromium.ts';
import { consoleWorld } from '../support/console-world.ts';
import { LOW_CONTRAST } from '../support/contrast.ts';

const hours = (vcpus: number) => ({
  vcpuHours: vcpus,
  memoryGiBHours: 4 * vcpus,
  diskGiBHours: 20 * vcpus,
  volumeGiBHours: 9000,
});

const USAGE: Usage = {
  state: 'known',
  why: null,
  days: Array.from({ length: 30 }, (_, index) => ({
    day: `2027-04-${String(index + 1).padStart(2, '0')}`,
    ...hours(index % 7 < 5 ? 900 + 20 * index : 300),
  })),
  largest: [
    { id: 'a', name: 'algo', isCourse: true, ...hours(18_000) },
    { id: 'b', name: '<b>physics</b>', isCourse: false, ...hours(7000) },
  ],
  gaps: [{ from: '2027-04-01T00:00:00Z', to: '2027-04-03T00:00:00Z', reason: 'before-recording' }],
};

it.skipIf(!hasChromium)('draws a bar a day, marks gaps, and fits a phone', async () => {
  const world = await consoleWorld({ moreHosts: 0, instances: 3 });
  onTestFinished(async () => world.close());
  const { page } = world;
  await page.route('**/api/v1/usage', async (route) => route.fulfill({ json: USAGE }));
  await world.go('instances');
  await page.click('.usage summary');
  expect([await page.locator('.usage rect').count(), await page.locator('.usage rect.gap').count()]).toEqual([120, 8]);
  expect(await page.innerText('.usage')).toContain('<b>physics</b>');
  expect(await page.locator('.usage .axis').first().innerText()).toMatch(/^(?:1 Apr\s+30 Apr|Apr 1\s+Apr 30)$/);
  for (const size of [DESKTOP, PHONE]) {
    await page.setViewportSize(size);
    const directory = process.env['SCREENSHOTS'];
    if (directory !== undefined) await screenshot(page, join(directory, `usage-${size.width}.png`));
    expect(await page.evaluate(LOW_CONTRAST)).toEqual([]);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(size.width);
  }
});
