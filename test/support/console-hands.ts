// What a person does with the pages of the console, in a real browser.
import type { Page } from 'playwright-core';
import { expect, vi } from 'vitest';

const SHOWN = `document.body?.innerText.slice(0, 2000)`;
const PERIOD_MS = 50;

export interface Hands {
  /** Milliseconds until the page says so. */
  readonly until: (expression: string, seconds?: number) => Promise<number>;
  readonly go: (screen: string) => Promise<void>;
  readonly press: (text: string) => Promise<void>;
  readonly choose: (select: string, value: string) => Promise<void>;
  /** Fills in the form that has these fields, and sends it. */
  readonly send: (fields: Readonly<Record<string, string>>) => Promise<void>;
}

export function handsOn(page: Page): Hands {
  // Not page.waitForFunction: the console's Content-Security-Policy forbids the eval that it needs for an expression.
  const until = async (expression: string, seconds = 60): Promise<number> => {
    const began = performance.now();
    try {
      await vi.waitFor(async () => expect(await page.evaluate(expression)).toBe(true), {
        timeout: seconds * 1000,
        interval: PERIOD_MS,
      });
    } catch (cause) {
      throw new Error(`never: ${expression}\n${await page.evaluate<string>(SHOWN)}`, { cause });
    }
    return performance.now() - began;
  };
  return {
    until,
    async go(screen) {
      await page.evaluate(`location.hash = '#/${screen}'`);
      await page.locator(`nav [aria-current][href="#/${screen}"]`).waitFor({ state: 'attached' });
      await page.locator('main h1').first().waitFor({ state: 'attached' });
    },
    async press(name) {
      await page.getByRole('button', { name, exact: true }).first().click();
    },
    async choose(select, value) {
      await page.locator(select).selectOption(value);
    },
    async send(fields) {
      for (const [name, value] of Object.entries(fields)) await page.locator(`[name="${name}"]`).fill(value);
      await page.keyboard.press('Enter');
    },
  };
}

/** An expression for `until`. */
export function says(text: string): string {
  return `document.querySelector('main')?.innerText.includes(${JSON.stringify(text)}) === true`;
}
