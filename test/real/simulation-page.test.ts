// The page of `simulate --html` in a real browser: keyboard, screen reader, light, dark, print, small screens.
// SCREENSHOTS=DIR keeps pictures of it. Left out where Chromium is not installed.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { simulateCluster } from '../../src/operations/simulate/simulate.ts';
import { simulationHtml } from '../../src/render/simulation-html.ts';
import { checkSpec } from '../../src/spec/check.ts';
import { DESKTOP, PHONE, hasChromium, openTab, screenshot } from '../support/chromium.ts';
import type { Tab } from '../support/chromium.ts';
import { LOW_CONTRAST } from '../support/contrast.ts';

const root = mkdtempSync(join(tmpdir(), 'hastack-page-'));
const file = join(root, 'page.html');
const TILE = (capability: string) => `document.querySelector('[data-capability="${capability}"] .state').textContent`;
const SAID = `document.getElementById('failed').textContent`;
const focus = (element: string) => `document.querySelector('[data-element="${element}"]').focus()`;

describe.skipIf(!hasChromium)('the page of the failure matrix', () => {
  let tab: Tab;
  let page: Page;

  beforeAll(async () => {
    const spec = readFileSync(new URL('../../examples/five-servers.yaml', import.meta.url), 'utf8');
    const { planned } = checkSpec(spec, 'cluster.yaml');
    if (planned === undefined) throw new Error('the example is invalid');
    writeFileSync(file, simulationHtml(simulateCluster(planned, { failures: 2 })));
    tab = await openTab();
    ({ page } = tab);
    await page.goto(`file://${file}`);
  });
  afterAll(async () => {
    await tab?.close();
    rmSync(root, { recursive: true, force: true });
  });

  async function shot(name: string): Promise<void> {
    const directory = process.env['SCREENSHOTS'];
    if (directory !== undefined) await screenshot(page, join(directory, `${name}.png`));
  }

  it('loads nothing but itself and throws nothing', () => {
    expect(tab.requests.filter((url) => !url.startsWith('about:'))).toEqual([`file://${file}`]);
    expect(tab.errors).toEqual([]);
  });

  it('fails and heals a host by keyboard, and says so', async () => {
    await page.evaluate(focus('host/ctl1'));
    await page.keyboard.press('Enter');
    expect(await page.evaluate(SAID)).toBe('Failed: host/ctl1');
    expect(await page.evaluate(TILE('identity'))).toBe('interrupted for about 1.3 s');
    expect(await page.evaluate(`document.querySelectorAll('#why details').length`)).toBeGreaterThan(0);
    await shot('failed-host');
    await page.keyboard.press(' ');
    expect(await page.evaluate(SAID)).toBe('Nothing has failed.');
    expect(await page.evaluate(TILE('identity'))).toBe('unaffected');
  });

  it('reaches every part of the map with Tab', async () => {
    const wanted = Number(await page.evaluate(`document.querySelectorAll('[data-element]').length`));
    await page.evaluate(`document.getElementById('clear').focus()`);
    const reached = new Set<unknown>();
    for (let step = 0; step < wanted + 20; step += 1) {
      await page.keyboard.press('Tab');
      reached.add(await page.evaluate(`document.activeElement?.dataset?.element ?? ''`));
    }
    reached.delete('');
    expect(reached.size).toBe(wanted);
  });

  it('fails two things by mouse, from the map and from the matrix, and marks what lies in a failed rack', async () => {
    await page.click('[data-element="host/ctl1"]');
    await page.click('[data-element="host/ctl2"]');
    expect(await page.evaluate(TILE('identity'))).toBe('down');
    await page.click('#clear');
    await page.evaluate(`document.querySelector('[data-fail="network/data"]').click()`);
    expect(await page.evaluate(SAID)).toBe('Failed: network/data');
    await page.click('#clear');
    await page.click('[data-element="rack/r2"]', { position: { x: 8, y: 8 } });
    expect(await page.evaluate(SAID)).toBe('Failed: rack/r2');
    expect(await page.evaluate(`[...document.querySelectorAll('.hit')].map((e) => e.dataset.element)`)).toEqual([
      'host/ctl2',
      'host/cmp2',
    ]);
    await page.click('#clear');
  });

  it('has a name for whatever can be operated, and tells what is pressed', async () => {
    await page.evaluate(focus('host/ctl1'));
    await page.keyboard.press('Enter');
    const session = await page.context().newCDPSession(page);
    const nodes = (await session.send('Accessibility.getFullAXTree')).nodes
      .filter(({ ignored }) => !ignored)
      .map(({ role, name }) => ({ role: String(role?.value), name: String(name?.value ?? '') }));
    const operable = nodes.filter(({ role }) => ['button', 'combobox', 'DisclosureTriangle', 'link'].includes(role));
    expect(operable.length).toBeGreaterThan(10);
    expect(operable.filter(({ name }) => name === '')).toEqual([]);
    expect(await page.getByRole('button', { name: 'fail host/ctl1', exact: true, pressed: true }).count()).toBe(1);
    expect(nodes.filter(({ role }) => role === 'columnheader').length).toBeGreaterThan(3);
    expect(nodes.some(({ role, name }) => role === 'heading' && name === 'Single failures')).toBe(true);
    await page.click('#clear');
  });

  it.each(['light', 'dark'] as const)('is readable in %s', async (scheme) => {
    await page.emulateMedia({ colorScheme: scheme, media: 'screen' });
    await page.evaluate(focus('network/data'));
    await page.keyboard.press('Enter');
    await shot(scheme);
    expect(await page.evaluate(LOW_CONTRAST)).toEqual([]);
    await page.evaluate(`document.querySelectorAll('.matrix details').forEach((e) => { e.open = true; })`);
    expect(await page.evaluate(LOW_CONTRAST)).toEqual([]);
    await page.evaluate(`document.querySelectorAll('details').forEach((e) => { e.open = false; })`);
    await page.click('#clear');
  });

  it('prints dark on white whatever the reader likes on screens', async () => {
    await page.emulateMedia({ colorScheme: 'dark', media: 'print' });
    await shot('print');
    expect(await page.evaluate('getComputedStyle(document.body).backgroundColor')).toBe('rgb(255, 255, 255)');
    expect(await page.evaluate(`getComputedStyle(document.querySelector('.controls')).display`)).toBe('none');
    expect(await page.evaluate(LOW_CONTRAST)).toEqual([]);
    await page.emulateMedia({ colorScheme: 'light', media: 'screen' });
  });

  it('needs no sideways scrolling of the page on a small screen', async () => {
    await page.setViewportSize(PHONE);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(390);
    await shot('small');
    await page.setViewportSize(DESKTOP);
  });
});
