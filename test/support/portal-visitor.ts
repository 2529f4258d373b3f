// A user of the desktop portal: a browser of her own, and a stock SPICE client.
import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import process from 'node:process';
import { promisify } from 'node:util';
import type { Browser } from 'playwright-core';
import { DESKTOP } from './chromium.ts';

export type Visitor = Awaited<ReturnType<typeof visit>>;

/** Whether anything on noVNC's canvas is not black. */
const HAS_PICTURE = `(() => {
  const canvas = document.querySelector('.canvas canvas');
  if (!canvas?.width || document.querySelector('.cover')) return false;
  return canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data.some((v, i) => i % 4 < 3 && v > 0);
})()`;

export async function visit(browser: Browser, origin: string, locale = 'en-GB') {
  const page = await browser.newPage({ viewport: DESKTOP, locale, reducedMotion: 'reduce', ignoreHTTPSErrors: true });
  page.setDefaultTimeout(120_000);
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(error.stack ?? error.message));
  page.on('console', (message) => /Content Security|Trusted/.test(message.text()) && errors.push(message.text()));
  await page.goto(origin);
  const press = async (name: string | RegExp): Promise<void> => page.getByRole('button', { name }).first().click();
  return {
    page,
    errors,
    press,
    /** With the keyboard only. */
    async logIn(user: string, password: string): Promise<void> {
      await page.locator('[name=user]:focus').waitFor();
      await page.keyboard.insertText(user);
      await page.keyboard.press('Tab');
      await page.keyboard.insertText(password);
      await page.keyboard.press('Enter');
    },
    confirm: async (name: string) => page.getByRole('dialog').getByRole('button', { name, exact: true }).click(),
    sees: async (text: string | RegExp) => page.getByText(text).first().waitFor(),
    /** Playwright's own polling evaluates text, which the page's content policy forbids. */
    async picture(deadlineMs = 120_000): Promise<void> {
      const end = performance.now() + deadlineMs;
      while (!(await page.evaluate<boolean>(HAS_PICTURE))) {
        if (performance.now() > end) throw new Error(`no picture; the page says: ${await page.innerText('body')}`);
        await page.waitForTimeout(50);
      }
    },
    /** Red, green and blue. */
    pixel: async (x: number, y: number) =>
      page.evaluate<number[] | undefined>(
        `document.querySelector('.canvas canvas')?.getContext('2d').getImageData(${x}, ${y}, 1, 1).data.slice(0, 3).reduce((all, v) => [...all, v], [])`,
      ),
    async viewerFile(desktop = ''): Promise<string> {
      const button = `Open in an installed viewer: ${desktop}`;
      const [download] = await Promise.all([page.waitForEvent('download'), press(button)]);
      return readFile(await download.path(), 'utf8');
    },
  };
}

interface SpiceClient {
  readonly directory: string;
  readonly caFile: string;
  /** Stands in for /etc/hosts. */
  readonly hostsFile?: string;
  readonly netnsPath?: string;
}

/** Whether a stock client is still connected after this long. */
export async function spiceStays(file: string, client: SpiceClient, seconds: number): Promise<boolean> {
  return runSpiceClient(file, client, ['timeout', '-k', '5', String(seconds), 'spicy-stats']).then(
    () => false,
    ({ code }: { readonly code?: number }) => code === 124,
  );
}

export async function spiceScreenshot(file: string, client: SpiceClient) {
  const output = join(client.directory, 'spice.ppm');
  await runSpiceClient(file, client, ['timeout', '60', 'spicy-screenshot', '-o', output]);
  const bytes = await readFile(output);
  const [head = '', width] = /^P6\s(\d+) \d+\s255\s/.exec(bytes.toString('latin1', 0, 32)) ?? [];
  return (x: number, y: number): number[] => {
    const at = head.length + 3 * (y * Number(width) + x);
    return [...bytes.subarray(at, at + 3)];
  };
}

/** With the settings of a .vv file. The client trusts only the system's CAs, so it gets its own mounts. */
async function runSpiceClient(file: string, client: SpiceClient, command: readonly string[]): Promise<void> {
  const { caFile, hostsFile = '/etc/hosts', netnsPath } = client;
  const value = (key: string): string => new RegExp(`^${key}=(.*)$`, 'm').exec(file)?.[1] ?? '';
  const script =
    'mount --bind "$1" /etc/ssl/certs/ca-certificates.crt; mount --bind "$2" /etc/hosts; shift 2; exec "$@"';
  const enter = netnsPath === undefined ? [] : ['nsenter', `--net=${netnsPath}`];
  const words = [caFile, hostsFile, ...enter, ...command, '-h', value('host'), '-p', value('port')];
  await promisify(execFile)('unshare', ['--mount', 'sh', '-ec', script, 'sh', ...words], {
    env: { ...process.env, SPICE_PROXY: value('proxy') },
  });
}
