// A page in the system's Chromium, driven by playwright-core, with a record of its requests and uncaught errors.
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import process from 'node:process';
import { chromium } from 'playwright-core';
import type { Page } from 'playwright-core';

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

export async function openTab(): Promise<Tab> {
  if (PROGRAM === undefined) throw new Error('chromium is not on the PATH');
  const browser = await chromium.launch({ executablePath: PROGRAM, args: ['--disable-gpu', ...OFFLINE] });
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
