// A duration, so it needs an idle machine and is not part of `npm test`.
import { expect, it, onTestFinished } from 'vitest';
import { hasChromium } from '../support/chromium.ts';
import { says } from '../support/console-hands.ts';
import { consoleWorld } from '../support/console-world.ts';

it.skipIf(!hasChromium)('the console says within two seconds that a server is lost', async () => {
  const world = await consoleWorld({ moreHosts: 0, instances: 12 });
  onTestFinished(async () => world.close());
  await world.go('safe');
  await world.until(says('the loss of any one server'));
  world.hosts.cut('ctl2');
  expect(await world.until(says('ctl1 and ctl3 must not fail'))).toBeLessThan(2000);
});
