// What a person does with the pages of the console, in a real browser.
import { systemClock } from '../../src/lib/system-clock.ts';
import type { Chromium } from './chromium.ts';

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

export function handsOn(page: Chromium): Hands {
  const until = async (expression: string, seconds = 60): Promise<number> => {
    const began = performance.now();
    // Counted, not timed: on a busy machine all of it may stand still for a while.
    for (let waited = 0; (await page.evaluate(expression)) !== true; waited += PERIOD_MS) {
      if (waited > seconds * 1000) throw new Error(`never: ${expression}\n${String(await page.evaluate(SHOWN))}`);
      await systemClock.sleep(PERIOD_MS);
    }
    return performance.now() - began;
  };
  return {
    until,
    async go(screen) {
      await page.evaluate(`location.hash = '#/${screen}'`);
      await until(`document.querySelector('nav [aria-current]')?.hash === '#/${screen}'`);
      await until(`document.querySelector('main h1') !== null`);
    },
    async press(text) {
      const button = `[...document.querySelectorAll('button')].find((each) => each.innerText === ${JSON.stringify(text)})`;
      await until(`${button}?.disabled === false`);
      await page.evaluate(`${button}.click()`);
    },
    async choose(select, value) {
      await until(`document.querySelector('${select} [value="${value}"]') !== null`);
      await page.evaluate(`document.querySelector('${select}').value = '${value}'`);
    },
    async send(fields) {
      const inputs = Object.keys(fields).map((name) => `document.querySelector('[name="${name}"]')`);
      const typed = Object.values(fields).map((value, index) => `${inputs[index]}.value = ${JSON.stringify(value)};`);
      await page.evaluate(`${typed.join('')}${inputs[0]}.form.requestSubmit()`);
    },
  };
}

/** An expression for `until`. */
export function says(text: string): string {
  return `document.querySelector('main')?.innerText.includes(${JSON.stringify(text)}) === true`;
}
