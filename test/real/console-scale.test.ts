// The console of a large cloud in a real browser: 200 hosts and 5,000 instances, made up. Times are of this machine, with the browser
// on it; limits are for one that is busy. Left out where Chromium is not installed.
import type { CDPSession } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { hasChromium } from '../support/chromium.ts';
import { consoleWorld } from '../support/console-world.ts';
import type { ConsoleWorld } from '../support/console-world.ts';

const ROWS = `document.querySelectorAll('tbody tr').length`;

/** As if somebody had typed that; ends when the page has its new shape. */
function typed(text: string): string {
  return `(() => {
    const field = document.querySelector('input[type=search]');
    field.value = ${text};
    field.dispatchEvent(new Event('input'));
    document.body.getBoundingClientRect();
  })()`;
}

/** Milliseconds that the page has kept a processor busy so far. */
async function busy(session: CDPSession): Promise<number> {
  const { metrics } = await session.send('Performance.getMetrics');
  const all = metrics as readonly { readonly name: string; readonly value: number }[];
  return (all.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN) * 1000;
}

describe.skipIf(!hasChromium)('with 200 hosts and 5,000 instances', () => {
  let world: ConsoleWorld;
  beforeAll(async () => {
    world = await consoleWorld({ moreHosts: 195, instances: 5000 });
  });
  afterAll(async () => world?.close());

  it('the first page is there within a second', async () => {
    const { page, console, until } = world;
    const began = performance.now();
    await page.goto(`http://127.0.0.1:${console.port}/`);
    await until(`document.querySelector('main h1') !== null`);
    expect(performance.now() - began).toBeLessThan(1000);
  });

  it('instances are found while somebody types', async () => {
    const { page, go, until } = world;
    // What other programs take of this machine does not count.
    const session = await page.context().newCDPSession(page);
    await session.send('Performance.enable', { timeDomain: 'threadTicks' });
    await go('instances');
    await until(`${ROWS} === 30`);
    const times: number[] = [];
    for (const letter of 'desktop-4997') {
      const before = await busy(session);
      await page.evaluate(typed(`field.value + '${letter}'`));
      times.push((await busy(session)) - before);
    }
    expect(await page.evaluate(ROWS)).toBe(1);
    // What takes a tenth of a second is felt.
    expect(Math.max(...times)).toBeLessThan(100);
  });

  it('more come when somebody scrolls to the end', async () => {
    const { page, until } = world;
    await page.evaluate(typed(`''`));
    await until(`${ROWS} === 30`);
    await page.evaluate('window.scrollTo(0, document.documentElement.scrollHeight)');
    await until(`${ROWS} === 60`);
  });

  it('all servers are listed', async () => {
    const { go, until } = world;
    await go('servers');
    await until(`${ROWS} === 200`);
  });
});
