// A page in the system's Chromium, driven by playwright-core, with a record of its requests and uncaught errors.
import { existsSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import process from 'node:process';
import { chromium } from 'playwright-core';
import type { Browser, Page } from 'playwright-core';

const PROGRAM = ['chromium', 'chromium-browser', 'google-chrome']
  .flatMap((name) => (process.env['PATH'] ?? '').split(delimiter).map((directory) => join(directory, name)))
  .find((path) => existsSync(path));
const DEADLINE_MS = 60_000;
/** The browser contacts nothing but the page under test. */
const OFFLINE = ['--disable-background-networking', '--disable-component-update', '--disable-sync', '--disable-quic'];

export const hasChromium = PROGRAM !== undefined;
export const DESKTOP = { width: 1280, height: 900 };
export const PHONE = { width: 390, height: 800 };

export interface Tab {
  readonly page: Page;
  readonly requests: readonly string[];
  readonly errors: readonly string[];
  readonly close: () => Promise<void>;
}

/** `inside`: a network namespace to run in, and a directory for the script that enters it. */
export async function openBrowser(
  args: readonly string[] = [],
  inside?: { readonly netnsPath: string; readonly directory: string },
): Promise<Browser> {
  if (PROGRAM === undefined) throw new Error('chromium is not on the PATH');
  const executablePath = inside === undefined ? PROGRAM : join(inside.directory, 'chromium');
  if (inside !== undefined)
    writeFileSync(executablePath, `#!/bin/sh\nexec nsenter --net='${inside.netnsPath}' '${PROGRAM}' "$@"\n`, {
      mode: 0o755,
    });
  return chromium.launch({ executablePath, args: ['--disable-gpu', ...OFFLINE, ...args] });
}

export async function openTab(): Promise<Tab> {
  const browser = await openBrowser();
  // Without transitions, contrast is measured on final colours.
  const page = await browser.newPage({ viewport: DESKTOP, locale: 'en-GB', reducedMotion: 'reduce' });
  page.setDefaultTimeout(DEADLINE_MS);
  const requests: string[] = [];
  const errors: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  page.on('pageerror', (error) => errors.push(error.stack ?? error.message));
  return { page, requests, errors, close: async () => browser.close() };
}

/** The whole page, or its top `height` pixels. Resizing keeps a sticky footer at the bottom of the picture. */
export async function screenshot(page: Page, path: string, height?: number): Promise<void> {
  const size = page.viewportSize() ?? DESKTOP;
  const whole = await page.evaluate<number>('document.documentElement.scrollHeight');
  await page.setViewportSize({ ...size, height: height ?? Math.max(whole, size.height) });
  await page.screenshot({ path });
  await page.setViewportSize(size);
}
