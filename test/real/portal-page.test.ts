// The desktop portal in Chromium, with Debian's noVNC, websockify, QEMU and SPICE client, and fake APIs.
// SCREENSHOTS=DIR keeps pictures. Left out where Chromium or noVNC is not installed.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import type { Browser } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { CLASS_STARTS_AT_ONCE } from '../../src/model/portal.ts';
import { PASSWORD, addCourse } from '../../src/portal/testing/fake-cloud.ts';
import { DESKTOP, PHONE, hasChromium, openBrowser, screenshot } from '../support/chromium.ts';
import { LOW_CONTRAST } from '../support/contrast.ts';
import { spiceScreenshot, visit } from '../support/portal-visitor.ts';
import type { Visitor } from '../support/portal-visitor.ts';
import { NOVNC, portalWorld } from '../support/portal-world.ts';
import type { PortalWorld } from '../support/portal-world.ts';
import { say } from './support/lab-tools.ts';

const MARKUP = '<img src=x onerror=alert(1)>';
const SOON = { timeout: 60_000 };
const [BLACK, GREY] = [
  [0, 0, 0],
  [168, 168, 168],
];
/** On the stem of a T in the second cell. */
const LETTER = [12, 7] as const;

async function expectReadable({ page }: Visitor, name: string): Promise<void> {
  for (const [colorScheme, size] of [
    ['dark', PHONE],
    ['light', DESKTOP],
  ] as const) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize(size);
    expect(await page.evaluate(LOW_CONTRAST)).toEqual([]);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(size.width);
    const directory = process.env['SCREENSHOTS'];
    if (directory !== undefined) await screenshot(page, join(directory, `${name}-${colorScheme}.png`));
  }
}

describe.skipIf(!hasChromium || !existsSync(NOVNC))('the desktop portal', () => {
  let world: PortalWorld;
  let browser: Browser;
  let anna: Visitor;
  beforeAll(async () => {
    world = await portalWorld();
    browser = await openBrowser();
    anna = await visit(browser, world.origin);
  });
  afterEach(() => expect(anna.errors).toEqual([]));
  afterAll(async () => {
    await browser?.close();
    world?.close();
  });

  async function expectBackAfter(what: string, fault: () => void): Promise<void> {
    const [tokens, began] = [world.cloud.consoles.size, performance.now()];
    fault();
    await expect.poll(() => world.cloud.consoles.size, SOON).toBeGreaterThan(tokens);
    await anna.picture();
    say(`${what}: the screen is back after ${((performance.now() - began) / 1000).toFixed(1)} s`);
    const before = world.typed();
    await anna.page.keyboard.type('x');
    await expect.poll(world.typed, SOON).toBe(`${before}x`);
  }

  it('logs a student in by keyboard, after telling her of a wrong password', async () => {
    world.cloud.servers[0].status = 'SHUTOFF';
    await anna.logIn('anna', 'wrong');
    await anna.sees('The user name or password is wrong.');
    await expectReadable(anna, 'login');
    await anna.page.keyboard.insertText(PASSWORD);
    await anna.page.keyboard.press('Enter');
    await anna.sees('Start and open');
    await expectReadable(anna, 'student');
  });

  it('starts her desktop and shows it; what she types arrives, and changes pixels', async () => {
    await anna.page.keyboard.press('Tab');
    await anna.page.keyboard.press('Enter');
    await anna.picture();
    expect(world.cloud.actions.splice(0).map(({ body }) => body)).toEqual([{ 'os-start': null }]);
    await expect.poll(async () => anna.pixel(4, 15), SOON).toEqual(GREY);
    expect(await anna.pixel(...LETTER)).toEqual(BLACK);
    await anna.page.keyboard.press('Shift+KeyT');
    await expect.poll(async () => anna.pixel(...LETTER), SOON).toEqual(GREY);
    await expectReadable(anna, 'screen');
  });

  it('gives the keyboard back with Shift+F12, and types a text', async () => {
    await anna.page.keyboard.press('Shift+F12');
    for (const key of ['Tab', 'Tab', 'Enter']) await anna.page.keyboard.press(key);
    const text = 'aZ 09 ~!@#$%^&*()_+{}|:"<>? `-=[]\\;\',./';
    await anna.page.locator('dialog input:focus').fill(text);
    await anna.page.keyboard.press('Enter');
    await expect.poll(() => world.typed().replaceAll('\0', '').slice(-text.length), SOON).toBe(text);
  });

  it('keeps an idle screen connected', async () => {
    const tokens = world.cloud.consoles.size;
    await anna.page.waitForTimeout(10_000);
    expect(world.cloud.consoles.size).toBe(tokens);
  });

  it('shows her a teacher who joins on the other portal, in Korean; he only watches until he takes control', async () => {
    world.cloud.servers[1].name = MARKUP;
    world.balancer.target = world.settings[1].listen;
    const teacher = await visit(browser, world.origin, 'ko-KR');
    await teacher.logIn('teacher', PASSWORD);
    await teacher.sees(MARKUP);
    await teacher.sees('anna 사용 중');
    await expectReadable(teacher, 'class');
    await teacher.press(/^참여: desk, algo-anna/);
    await teacher.picture();
    await anna.sees('Also viewing this screen: teacher');
    const before = world.typed();
    await teacher.page.keyboard.type('n');
    await teacher.press('직접 조작');
    await teacher.page.keyboard.type('y');
    await expect.poll(world.typed, SOON).toBe(`${before}y`);
    await teacher.press('데스크톱 목록');
    await anna.page.getByText('Also viewing').waitFor({ state: 'detached' });
    world.cloud.servers[1].status = 'SHUTOFF';
    await teacher.page.reload();
    await teacher.sees('꺼짐');
    await teacher.press(/^모두 시작/);
    await expect.poll(() => world.cloud.servers[1].status, SOON).toBe('ACTIVE');
    world.cloud.actions.length = 0;
    expect(teacher.errors).toEqual([]);
    await teacher.page.close();
  });

  it('reconnects when her portal is killed', async () => {
    await expectBackAfter('portal killed', () => world.portals[0]?.kill('SIGKILL'));
  });

  it('reconnects when the connection falls silent', async () => {
    await expectBackAfter('connection silent', () => world.balancer.loseConnections());
  });

  it('backs off while her screen cannot be opened, and comes back without a new login', async () => {
    const { cloud, balancer } = world;
    const [works, logIns, asked] = [cloud.onConsole, cloud.passwordChecks, [] as number[]];
    // The console proxy then does not know the token.
    cloud.onConsole = async () => void asked.push(performance.now());
    balancer.loseConnections();
    await expect.poll(() => asked.length, { timeout: 240_000 }).toBeGreaterThan(7);
    // At a fixed rate these three pauses took 1.5 s.
    expect((asked[7] ?? 0) - (asked[4] ?? 0)).toBeGreaterThan(8500);
    await expectBackAfter('console refused', () => (cloud.onConsole = works));
    expect(cloud.passwordChecks).toBe(logIns);
  });

  it('notices a silent guest, and does not start one that was shut down', async () => {
    world.cloud.servers[0].status = 'SHUTOFF';
    world.qemu.kill('SIGSTOP');
    await anna.sees('This desktop is off.');
    await expectReadable(anna, 'off');
    world.qemu.kill('SIGCONT');
    await expectBackAfter('started by someone else', () => (world.cloud.servers[0].status = 'ACTIVE'));
    expect(world.cloud.actions).toEqual([]);
  });

  it('shows the same guest to a stock SPICE client', async () => {
    await anna.press('Desktops');
    const pixel = await spiceScreenshot(await anna.viewerFile(), world);
    expect([pixel(...LETTER), pixel(700, 390)]).toEqual([GREY, BLACK]);
  });

  it('resets only after she has confirmed it', async () => {
    await anna.press(/^Reset/);
    await anna.sees('This cannot be undone.');
    await expectReadable(anna, 'reset');
    await anna.page.keyboard.press('Enter');
    // Not by role: a closed dialog has none, but the page forgets its question only at the close event.
    await anna.page.locator('dialog').waitFor({ state: 'detached' });
    expect(world.cloud.actions).toEqual([]);
    await anna.page.keyboard.press('Enter');
    await anna.confirm('Erase and reset');
    await expect
      .poll(() => world.cloud.actions.map(({ body }) => body), SOON)
      .toEqual([{ rebuild: { imageRef: 'xfce' } }]);
  });

  it("returns to her screen after a new log-in, and refuses the address of another's", async () => {
    const [hers, his] = world.cloud.servers;
    await anna.page.goto(`${world.origin}/#/${his.tenant_id}/${his.id}`);
    await anna.sees('This desktop does not exist, or is not yours.');
    world.cloud.tokens.clear();
    await anna.page.goto(`${world.origin}/#/${hers.tenant_id}/${hers.id}`);
    await anna.sees('Your login has ended.');
    await anna.logIn('anna', PASSWORD);
    await anna.picture();
    await anna.press('Desktops');
    await anna.press('Log out');
    await anna.page.getByLabel('Password').waitFor();
    expect((await anna.page.context().cookies()).map(({ name }) => name)).toEqual(['__Host-device']);
  });

  it('shows a teacher one class while the rest of 200 is unanswered, and starts a class a few at a time', async () => {
    const { cloud } = world;
    const desktops = addCourse(cloud, 'networks', CLASS_STARTS_AT_ONCE + 4);
    for (const desktop of desktops) desktop.status = 'SHUTOFF';
    addCourse(cloud, 'os', 200);
    const held: (() => void)[] = [];
    const last = desktops.at(-1)?.tenant_id;
    cloud.onList = async (project) =>
      project === last || /^os-\d{2}/.test(project) ? new Promise((resolve) => void held.push(resolve)) : undefined;
    cloud.onStart = (desktop) => (desktop['OS-EXT-STS:task_state'] = 'powering-on');
    cloud.actions.length = 0;
    const teacher = await visit(browser, world.origin);
    await teacher.logIn('teacher', PASSWORD);
    await teacher.press(/^os$/);
    await teacher.sees('9 desktops · 9 running · 0 in use · loading, 9 of 200 students');
    expect(await teacher.page.getByRole('listitem').count()).toBe(9);
    await expectReadable(teacher, 'class-loading');

    await teacher.press(/^networks$/);
    await teacher.press(/^Start all/);
    cloud.onList = async () => undefined;
    for (const answer of held) answer();
    await expect.poll(() => cloud.actions.length, SOON).toBe(CLASS_STARTS_AT_ONCE);
    await teacher.sees('Keep this page open.');
    await teacher.page.waitForTimeout(3000);
    expect(cloud.actions).toHaveLength(CLASS_STARTS_AT_ONCE);
    await expectReadable(teacher, 'class-starting');
    cloud.onStart = (desktop) => Object.assign(desktop, { status: 'ACTIVE', 'OS-EXT-STS:task_state': null });
    for (const desktop of desktops) if (desktop['OS-EXT-STS:task_state'] !== null) cloud.onStart(desktop);
    await teacher.sees('20 desktops · 20 running');
    expect(cloud.actions.map(({ id }) => id).toSorted()).toEqual(desktops.map(({ id }) => id).toSorted());
    await teacher.page.getByText('Keep this page open.').waitFor({ state: 'detached' });
    await teacher.page.reload();
    await teacher.sees('20 desktops · 20 running');

    // An hour later, the class that was not shown has been shut down.
    await teacher.press(/^algo$/);
    await teacher.sees('2 desktops');
    for (const desktop of desktops) desktop.status = 'SHUTOFF';
    await teacher.page.evaluate(
      '{ const now = performance.now.bind(performance); performance.now = () => now() + 3.6e6; }',
    );
    cloud.onList = async (project) =>
      project.startsWith('networks') ? new Promise((resolve) => void held.push(resolve)) : undefined;
    await teacher.press(/^networks$/);
    // A start without an answer is repeated.
    await teacher.page.route('**/start', async (route) => route.abort(), { times: 1 });
    await teacher.press(/^Start all/);
    cloud.onList = async () => undefined;
    for (const answer of held) answer();
    await expect.poll(() => desktops.every(({ status }) => status === 'ACTIVE'), SOON).toBe(true);
    expect(teacher.errors).toEqual([]);
  });
});
