// `hastack lab open` on running twins with Horizon and an active instance, from an ordinary Chromium outside the lab's namespace.
// Changes nothing in the cloud. SCREENSHOTS=DIR keeps pictures.
//   HASTACK_TWINS=cluster.yaml npm run real -- test/real/lab-open.test.ts
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { DESKTOP, hasChromium, openBrowser } from '../support/chromium.ts';
import { MINUTES, run } from './support/lab-tools.ts';
import { HASTACK, SPEC, TWINS } from './support/running-twins.ts';

interface Opened {
  readonly urls: { readonly horizon: string; readonly console: string };
  readonly passwords: { readonly admin: string };
}

const OPEN = ['lab', 'open', '--json', '--port', '18480', SPEC];
/** Should a link escape the proxy, it ends at a closed port on loopback instead of an address of the spec. */
const ONLY_LOOPBACK = ['--proxy-server=127.0.0.1:9'];
/** Whether anything on noVNC's canvas is not black. */
const HAS_PICTURE = `(() => {
  const canvas = document.querySelector('#screen canvas');
  return canvas?.width > 0 && canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data.some((v, i) => i % 4 < 3 && v > 0);
})()`;

describe.skipIf(TWINS === undefined || !hasChromium)('hastack lab open', { timeout: 5 * MINUTES }, () => {
  const hosts = new Set<string>();
  const violations: string[] = [];
  let child: ChildProcess;
  let opened: Opened;
  let browser: Browser;
  let page: Page;

  beforeAll(async () => {
    const started = spawn(HASTACK, OPEN, { stdio: ['ignore', 'pipe', 'inherit'] });
    child = started;
    const [line] = (await once(createInterface(started.stdout), 'line')) as [string];
    expect(line).toContain('"urls"');
    opened = JSON.parse(line) as Opened;
    browser = await openBrowser(ONLY_LOOPBACK);
    page = await browser.newPage({ viewport: DESKTOP, locale: 'en-GB' });
    page.setDefaultTimeout(2 * MINUTES);
    page.on('request', (request) => request.url().startsWith('http') && hosts.add(new URL(request.url()).hostname));
    page.on('console', (message) => /Content.Security/.test(message.text()) && violations.push(message.text()));
  }, 3 * MINUTES);

  afterAll(async () => {
    await browser?.close();
    child?.kill();
  });

  async function keepPicture(name: string): Promise<void> {
    const directory = process.env['SCREENSHOTS'];
    if (directory !== undefined) await page.screenshot({ path: join(directory, `lab-open-${name}.png`) });
  }

  it('logs in to Horizon with the password from the file that it names', async () => {
    const { stdout } = await run('sh', ['-c', '. "$0"; printf %s "$OS_PASSWORD"', opened.passwords.admin]);
    await page.goto(`${opened.urls.horizon}admin/instances/`);
    await page.locator('#id_username').fill('admin');
    await page.locator('#id_password').fill(stdout);
    await page.locator('#loginBtn').click();
    await page.locator('table#instances').waitFor();
    await keepPicture('instances');
    expect(page.url()).toBe(`${opened.urls.horizon}admin/instances/`);
  });

  it("shows an instance's console", async () => {
    const row = page.locator('table#instances tbody tr', { hasText: 'Running' }).first();
    await row.locator('a[href$="/detail"]').first().click();
    await page.getByRole('link', { name: 'Console', exact: true }).last().click();
    const frame = page.frameLocator('#console_embed');
    await frame.getByText(/^Connected/).waitFor();
    await expect.poll(async () => frame.locator('body').evaluate(HAS_PICTURE), { timeout: MINUTES }).toBe(true);
    await keepPicture('console');
    expect(await page.locator('#console_embed').getAttribute('src')).toContain(opened.urls.console);
  });

  it('serves the Angular pages, and the browser has contacted only loopback', async () => {
    await page.goto(`${opened.urls.horizon}admin/images`);
    await page.locator('hz-dynamic-table a[href*="Image"]').first().waitFor();
    await keepPicture('images');
    expect([...hosts]).toEqual(['127.0.0.1']);
    expect(violations).toEqual([]);
  });

  it('refuses to start twice on the same ports', async () => {
    await expect(run(HASTACK, OPEN)).rejects.toMatchObject({
      code: 1,
      stdout: expect.stringContaining('port 18480: it is in use') as unknown,
    });
  });

  it('exits 0 on Ctrl-C and closes its ports', async () => {
    child.kill('SIGINT');
    expect(await once(child, 'exit')).toEqual([0, null]);
    await expect(fetch(opened.urls.horizon)).rejects.toMatchObject({ cause: { code: 'ECONNREFUSED' } });
  });
});
