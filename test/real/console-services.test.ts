// Pacemaker, HAProxy and Ceph in the console, in a real browser, with recorded answers. SCREENSHOTS=DIR keeps pictures.
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { parseClusterState } from '../../src/components/pacemaker/cluster-state.ts';
import type { ClusterState } from '../../src/components/pacemaker/cluster-state.ts';
import type { Services } from '../../src/console/contract/services.ts';
import { backendsOf, parseDf, parseStat, resourcesOf } from '../../src/server/service-answers.ts';
import { CEPH_DF, CRM_MON, SHOW_STAT } from '../../src/server/testing/service-output.ts';
import { DESKTOP, PHONE, hasChromium, screenshot } from '../support/chromium.ts';
import { consoleWorld } from '../support/console-world.ts';
import { LOW_CONTRAST } from '../support/contrast.ts';

const failures = [{ resource: 'memcached', host: 'ctl1', reason: 'start failed: <b>not installed</b>' }];
const STATS = [SHOW_STAT, SHOW_STAT.replace(',UP,', ',DOWN,'), ''];
const SERVICES: Services = {
  pacemaker: resourcesOf({ ...(parseClusterState(CRM_MON) as ClusterState), failures }),
  haproxy: backendsOf(STATS.map((text, index) => ({ host: `ctl${index + 1}`, rows: parseStat(text) }))) ?? 'silent',
  ceph: parseDf(CEPH_DF) ?? 'silent',
};

it.skipIf(!hasChromium)('shows failures first and as text, in both languages, and fits a phone', async () => {
  const world = await consoleWorld({ moreHosts: 0, instances: 3 });
  onTestFinished(async () => world.close());
  const { page } = world;
  let answer = SERVICES;
  await page.route('**/api/v1/services', async (route) => route.fulfill({ json: answer }));
  await world.go('servers');
  for (const part of ['pacemaker', 'haproxy', 'ceph']) await page.click(`.${part} summary`);
  expect(await page.innerText('.pacemaker')).toMatch(/7 of 8 started.*memcached.*<b>not installed<\/b>.*fence-ctl1/s);
  expect(await page.innerText('.haproxy')).toMatch(/0 of 2.*no answer from ctl3.*ctl1: down, seen from ctl2/s);
  expect(await page.innerText('.ceph')).toMatch(/6\.4 TiB of 9 TiB raw.*volumes is 88 % full.*100 GiB\s+300 GiB/s);
  for (const language of ['en', 'ko']) {
    await world.choose('.bar select', language);
    for (const size of [PHONE, DESKTOP]) {
      await page.setViewportSize(size);
      const directory = process.env['SCREENSHOTS'];
      if (directory !== undefined) await screenshot(page, join(directory, `services-${language}-${size.width}.png`));
      expect(await page.evaluate(LOW_CONTRAST)).toEqual([]);
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(size.width);
    }
  }
  answer = { ...SERVICES, pacemaker: 'absent', ceph: 'silent' };
  await world.until(`document.querySelector('.pacemaker') === null`);
  expect(await page.innerText('.ceph')).toMatch(/^Ceph 용량\s*응답 없음$/);
  expect(await page.isVisible('.haproxy table')).toBe(true);
});
