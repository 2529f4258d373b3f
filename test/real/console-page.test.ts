// The console in a real browser, with a cluster and a cloud that are made up: every screen, a power cut watched live, names that
// are markup, keyboard, phone, light and dark. SCREENSHOTS=DIR keeps pictures. Left out where Chromium is not installed.
import { join } from 'node:path';
import process from 'node:process';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { DESKTOP, hasChromium, screenshot } from '../support/chromium.ts';
import { says } from '../support/console-hands.ts';
import { consoleWorld } from '../support/console-world.ts';
import type { ConsoleWorld } from '../support/console-world.ts';
import { LOW_CONTRAST } from '../support/contrast.ts';
import { toldAlert } from '../support/told-alert.ts';

const SCREENS = ['safe', 'servers', 'instances', 'happened', 'proof'];
const MARKUP = '<img src=x onerror=document.title="broken">';

describe.skipIf(!hasChromium)('the console', () => {
  let world: ConsoleWorld;
  let page: Page;
  beforeAll(async () => {
    world = await consoleWorld({ moreHosts: 0, instances: 12 });
    ({ page } = world);
    Object.assign(world.api.instances[0] ?? {}, { name: MARKUP });
    Object.assign(world.api.instances[1] ?? {}, { name: '=1+1' });
  });
  afterAll(async () => world?.close());
  const until = async (expression: string): Promise<number> => world.until(expression);
  const go = async (screen: string): Promise<void> => world.go(screen);
  const press = async (text: string): Promise<void> => world.press(text);

  /** On both sizes, in both lights, for SCREENSHOTS=DIR. */
  async function picture(name: string): Promise<void> {
    const directory = process.env['SCREENSHOTS'];
    if (directory === undefined) return;
    for (const [scheme, width, height] of [
      ['light', 1280, 900],
      ['dark', 390, 800],
    ] as const) {
      await page.emulateMedia({ colorScheme: scheme, media: 'screen' });
      await page.setViewportSize({ width, height });
      await screenshot(page, join(directory, `${name}-${width}-${scheme}.png`));
    }
    await page.emulateMedia({ colorScheme: 'light', media: 'print' });
    await page.setViewportSize({ width: 700, height: 1000 });
    await screenshot(page, join(directory, `${name}-print.png`));
    await page.setViewportSize(DESKTOP);
    await page.emulateMedia({ colorScheme: 'light', media: 'screen' });
  }

  it.each(SCREENS)('%s can be read in light and dark, and fits a phone', async (screen) => {
    await go(screen);
    for (const scheme of ['light', 'dark'] as const) {
      for (const [width, height] of [
        [1280, 900],
        [390, 800],
      ] as const) {
        await page.emulateMedia({ colorScheme: scheme, media: 'screen' });
        await page.setViewportSize({ width, height });
        expect(await page.evaluate(LOW_CONTRAST)).toEqual([]);
        expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(width);
        const directory = process.env['SCREENSHOTS'];
        if (directory !== undefined) await screenshot(page, join(directory, `${screen}-${width}-${scheme}.png`));
      }
    }
    await page.setViewportSize(DESKTOP);
    await page.emulateMedia({ colorScheme: 'light', media: 'screen' });
  });

  it('names the instances that would stay down, as text', async () => {
    await go('safe');
    await until(says('At risk of staying down or losing data: 10 running instances.'));
    await page.locator('.outcome summary', { hasText: '5 would stay down: instance HA is off' }).first().click();
    await until(says(`course-1/${MARKUP}`));
    await picture('evacuation');
  });

  it('says that a server is lost, and by itself that it is back', async () => {
    await go('safe');
    await until(says('Services tolerate the loss of any one server'));
    world.hosts.cut('ctl2');
    await until(says('ctl1 and ctl3 must not fail'));
    world.hosts.restore('ctl2');
    await until(says('Services tolerate the loss of any one server'));
  });

  it('shows alerts with what helps, none from before when Alertmanager is away, and keeps them in the timeline', async () => {
    const { hosts } = world;
    await go('safe');
    await until(says('No alert.'));
    hosts.cut('ctl3');
    const told = [toldAlert('HostSilent', { host: 'ctl3' }), toldAlert('PacketsLost', { host: 'ctl2' })];
    hosts.alerts = told;
    await until(says('hastack host power on ctl3 switches it on'));
    await until(says('ctl1 and ctl2 must not fail'));
    await picture('alerts');
    // docs/images/console.png
    const directory = process.env['SCREENSHOTS'];
    if (directory !== undefined) await screenshot(page, join(directory, 'console.png'), 1010);
    hosts.alerts = [...told, { ...toldAlert('HostSilent', {}), fingerprint: 'own', annotations: { summary: MARKUP } }];
    await until(says(MARKUP));
    hosts.alerts = undefined;
    await until(says('monitoring does not answer on any server'));
    expect(await page.evaluate(says('hastack host power on ctl3'))).toBe(false);
    await picture('alerts-unknown');
    hosts.alerts = [];
    hosts.restore('ctl3');
    await until(says('No alert.'));
    await go('happened');
    await until(says('Alert: ctl3 does not answer'));
    await picture('timeline');
  });

  it('tells the cost of a rack that is chosen with the keyboard', async () => {
    await go('safe');
    await page.evaluate(`document.querySelector('[data-element="rack/r1"]').focus()`);
    await page.keyboard.press('Enter');
    await until(says('If rack r1 fails now'));
    const cost = `document.querySelector('.chosen')?.innerText`;
    await until(`${cost}.includes('Its instances stop until it is back')`);
    // With one controller less it costs more.
    world.hosts.cut('ctl3');
    await until(`${cost}.includes('Outage for all users')`);
    world.hosts.restore('ctl3');
  });

  it('shows how busy a server was', async () => {
    await go('servers');
    await press('ctl1');
    await until(says('on average'));
    expect(await page.evaluate(`document.querySelectorAll('.lines svg').length`)).toBe(3);
    await picture('past');
    await press('ctl1');
  });

  it('speaks Korean', async () => {
    const speak = async (language: string): Promise<void> => world.choose('.right select', language);
    await go('servers');
    await speak('ko');
    await press('cmp2');
    await press('업데이트 후 재부팅');
    await until(says('설치하고 재부팅할까요?'));
    await picture('korean');
    await press('취소');
    await press('cmp2');
    await speak('en');
    await until(says('Check for updates'));
  });

  it('has the doctor read the logs, and says what helps', async () => {
    await go('happened');
    await press('Diagnose logs');
    await until(says('the logs of the last 24 hours show'));
    await until(says('What to do:'));
    await picture('doctor');
  });

  it('prints without what one can press', async () => {
    await page.emulateMedia({ colorScheme: 'light', media: 'print' });
    for (const screen of SCREENS) {
      await go(screen);
      const seen = `[...document.querySelectorAll('button:not(.plain), nav, select')].filter((each) => each.offsetParent !== null).length`;
      expect(await page.evaluate(seen)).toBe(0);
      await page.emulateMedia({ colorScheme: 'light', media: 'screen' });
      await picture(`paper-${screen}`);
      await page.emulateMedia({ colorScheme: 'light', media: 'print' });
    }
    await page.emulateMedia({ colorScheme: 'light', media: 'screen' });
  });

  it('reboots a server when its plan was seen, and says how far it is', async () => {
    await go('servers');
    await press('cmp1');
    await until(says('Start maintenance'));
    await press('Reboot');
    await until(says('running instances live-migrate to other servers first'));
    await picture('plan');
    expect(world.api.disabled.size).toBe(0);
    const progress = until(`/instance \\d+ of \\d+ moves/.test(document.querySelector('main').innerText)`);
    world.api.actionsWaitFor = progress;
    await press('Confirm');
    await progress;
    await picture('task');
    await until(says('Reboot: cmp1 done'));
    expect(world.api.instances.filter(({ host, status }) => host === 'cmp1' && status === 'ACTIVE')).toEqual([]);
    expect(world.api.disabled.size).toBe(0);
    await go('happened');
    await until(says('maintenance --reboot cmp1'));
  });

  it('says what waits for updates, and takes a server out of use until it is given back', async () => {
    await go('servers');
    await press('Check for updates');
    await until(says('reboot for kernel 6.12.63+deb13-amd64'));
    await picture('updates');
    await press('Update and reboot it');
    await until(says('Install Debian updates on ctl2, and reboot?'));
    await press('Cancel');
    await press('ctl3');
    await press('Start maintenance');
    await until(says('so that it may be switched off?'));
    await press('Confirm');
    await until(says('End the maintenance when it is running again.'));
    await picture('out');
    world.hosts.cut('ctl3');
    await go('safe');
    await until(says('In maintenance: ctl3.'));
    await until(says('Until it is back, ctl1 and ctl2 must not fail.'));
    await picture('away');
    world.hosts.restore('ctl3');
    await go('servers');
    await press('End maintenance');
    await until(says('End maintenance: ctl3'));
    await until(`!(${says('End the maintenance when it is running again.')})`);
  });

  // What is asked before a server is replaced: src/server/replacement.test.ts. These hosts have no data of Ceph to read.
  it('says why a server cannot be replaced, and that nothing was started', async () => {
    await go('servers');
    await press('ctl2');
    await until(says('Start maintenance'));
    expect(await page.evaluate(says('Replace it'))).toBe(false);
    world.hosts.ill.set('ctl2 galera', 'refused');
    await press('Replace it');
    await until(says('Nothing was started'));
    await picture('replace');
    world.hosts.ill.clear();
    await press('ctl2');
  });

  it('shows names that are markup or formulas as they are, and acts when it is confirmed', async () => {
    await go('instances');
    await until(says(MARKUP));
    expect(await page.evaluate(says('=1+1'))).toBe(true);
    expect(await page.evaluate(`document.querySelectorAll('main img').length`)).toBe(0);
    await press('=1+1');
    await press('Stop');
    expect(world.api.instances[1]?.status).toBe('ACTIVE');
    await press('Confirm');
    await until(
      `[...document.querySelectorAll('tr')].some((row) => row.innerText.includes('=1+1') && row.innerText.includes('shutoff'))`,
    );
    await go('happened');
    await until(says('=1+1 was stopped'));
  });

  it('takes a snapshot, and leads to the screen of an instance', async () => {
    await go('instances');
    await press('desktop-3');
    await press('VNC console');
    await until(`document.querySelector('.open a')?.href.startsWith('https://cloud.example.org:6080/') === true`);
    await picture('instance');
    await press('Snapshot');
    await press('Confirm');
    await go('happened');
    await until(says('A snapshot of desktop-3 was started'));
    await until(says('The VNC console of desktop-3 was opened'));
  });

  it('says what a drill would do to real servers, and leaves it', async () => {
    await go('proof');
    await world.choose('main select', 'haproxy-killed');
    await press('Run it …');
    await until(says('These are the real servers'));
    await picture('drill');
    await press('Cancel');
    await until(`!(${says('Drill: ')})`);
  });

  it('lets out, and in again by a password and by a link that is pasted', async () => {
    const door = async (fields: Readonly<Record<string, string>>): Promise<void> => {
      await page.click('.exit');
      await until(`document.querySelector('body.door form') !== null`);
      await picture('log-in');
      await world.send(fields);
      await until(`document.querySelector('nav') !== null`);
    };
    await door({ user: 'rea', password: 'password of rea' });
    expect(await page.evaluate(`document.body.innerText.includes('Invite')`)).toBe(false);
    await door({ token: world.console.invite('act') });
    expect(await page.evaluate(`document.body.innerText.includes('Invite')`)).toBe(true);
  });

  it('asks nobody but its server and throws nothing', () => {
    const others = world.requests.filter((url) => !url.startsWith(`http://127.0.0.1:${world.console.port}/`));
    expect(others.filter((url) => !/^(about|data):/.test(url))).toEqual([]);
    expect(world.errors).toEqual([]);
  });
});
