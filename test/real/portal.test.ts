// The desktop portal in Chromium, on deployed twins of specs/desktops.yaml with a real slapd. It erases the desktop of anna.
//   HASTACK_DEPLOY=desktops npm run real -- test/real/portal.test.ts
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { systemClock } from '../../src/lib/system-clock.ts';
import { systemRandom } from '../../src/lib/system-random.ts';
import { DESKTOP_ACTIONS, DESKTOP_METADATA, PORTAL_PORTS, PORTAL_ROUTES, desktopPath } from '../../src/model/portal.ts';
import type { DesktopRef } from '../../src/model/portal.ts';
import { MOST_GUESSES } from '../../src/portal/guesses.ts';
import { sealer } from '../../src/portal/seal.ts';
import { spiceScreenshot, spiceStays, visit } from '../support/portal-visitor.ts';
import type { Visitor } from '../support/portal-visitor.ts';
import { HOSTS, ORIGIN, classroom } from './support/classroom.ts';
import type { Classroom } from './support/classroom.ts';
import { MINUTES, say } from './support/lab-tools.ts';
import { TWINS } from './support/running-twins.ts';
import { ODD_NAME, passwordOf } from './support/slapd.ts';

const SOON = { timeout: 4 * MINUTES, interval: 250 };
const SLOWLY = { timeout: 6 * MINUTES, interval: 3000 };
const UPGRADE = [
  'Connection: Upgrade',
  'Upgrade: websocket',
  'Sec-WebSocket-Version: 13',
  `Sec-WebSocket-Key: ${'A'.repeat(22)}==`,
];

let room: Classroom;
let anna: Visitor;
/** It and `stopAfter` need more than a minute, during which other steps run. */
let viewer: { readonly stays: Promise<boolean>; useOldTicket(): Promise<number> } | undefined;

type Pixel = readonly number[] | undefined;

/** The guest shows how many keys it got in binary: grey cells are ones and blue ones zeros. Undefined while it boots. */
async function keysOn(pixel: (x: number, y: number) => Pixel | Promise<Pixel>): Promise<number | undefined> {
  const cells = await Promise.all([0, 1, 2, 3, 4, 5, 6, 7].map(async (bit) => pixel(9 * bit + 4, 4)));
  if (cells.some((cell) => (cell?.[2] ?? 0) < 128)) return undefined;
  return cells.reduce((sum, cell, bit) => sum + ((cell?.[0] ?? 0) > 128 ? 2 ** bit : 0), 0);
}

/** Resolves with the count after three more keys. */
async function expectTyping(visitor: Visitor): Promise<number> {
  const { pixel, page } = visitor;
  await visitor.picture(6 * MINUTES);
  await expect.poll(async () => keysOn(pixel), SOON).toBeDefined();
  const after = (((await keysOn(pixel)) ?? 0) + 3) % 256;
  await page.keyboard.type('abc', { delay: 100 });
  await expect.poll(async () => keysOn(pixel), SOON).toBe(after);
  return after;
}

async function openHers(): Promise<number> {
  if (!anna.page.url().includes(room.hers.id)) await anna.press(/^(Open|Start and open): desk/);
  return expectTyping(anna);
}

async function cookieOf({ page }: Visitor): Promise<string> {
  return (await page.context().cookies()).find(({ name }) => name === '__Host-session')?.value ?? '';
}

async function statusOf(cookie: string, path: string, ...more: readonly string[]): Promise<number> {
  return room.curl('-H', `Cookie: __Host-session=${cookie}`, '-H', `Origin: ${ORIGIN}`, ...more, `${ORIGIN}${path}`);
}

async function tryPassword(user: string, password: string): Promise<number> {
  return statusOf('', PORTAL_ROUTES.logIn, '-d', JSON.stringify({ user, password }));
}

async function novaSays({ id }: DesktopRef): Promise<string> {
  return (await room.admin.request<{ server: { status: string } }>('compute', { path: `/servers/${id}` })).server
    .status;
}

async function setStopAfter(seconds?: string): Promise<void> {
  const body = { meta: { [DESKTOP_METADATA.stopAfter]: seconds } };
  for (const { id } of [room.hers, room.his]) {
    const path = `/servers/${id}/metadata/${DESKTOP_METADATA.stopAfter}`;
    await room.admin.request(
      'compute',
      seconds === undefined ? { method: 'DELETE', path } : { method: 'PUT', path, body },
    );
  }
}

/** The servers whose portal has logged this since the test's step began. */
async function portalsThatLogged(pattern: string, since: number): Promise<readonly string[]> {
  const script = `journalctl -u hastack-portal -o cat --since @${Math.floor(since / 1000)} | grep -c '${pattern}' || true`;
  const counts = await Promise.all(HOSTS.map(async (host) => Number(await room.on(host, script))));
  return HOSTS.filter((_, index) => (counts[index] ?? 0) > 0);
}

describe.skipIf(TWINS === undefined)('the desktop portal', () => {
  beforeAll(async () => {
    room = await classroom();
    anna = await visit(room.browser, ORIGIN);
    const began = performance.now();
    await anna.logIn('anna', passwordOf('anna'));
    await anna.press(/^(Open|Start and open): desk/);
    await anna.picture();
    say(`log-in to picture: ${((performance.now() - began) / 1000).toFixed(1)} s`);
    await setStopAfter('60');
  });
  afterAll(async () => {
    try {
      await setStopAfter();
    } finally {
      await room.close();
    }
  });

  it('lets a campus student type on her desktop, and shows her no other', async () => {
    await openHers();
    await anna.press('Desktops');
    await anna.sees('Running');
    expect(await anna.page.getByRole('listitem').count()).toBe(1);
    expect(anna.errors).toEqual([]);
  });

  it('shows the same guest to a stock SPICE client on port 443, with a valid ticket only', async () => {
    const keys = await openHers();
    await anna.press('Desktops');
    const file = await anna.viewerFile();
    expect(await keysOn(await spiceScreenshot(file, room.client))).toBe(keys);
    const proxy = /^proxy=(.*:443)$/m.exec(file)?.[1] ?? '';
    const tunnel = async (through: string, port = 5900) =>
      room.curl('--proxytunnel', '--noproxy', '', '--proxy', through, `http://desk.example.org:${port}`);
    expect(await tunnel(proxy, 443)).toBe(403);
    expect(await tunnel(proxy.replace('ticket:', 'ticket:AAAA'))).toBe(407);
    viewer = { stays: spiceStays(await anna.viewerFile(), room.client, 75), useOldTicket: async () => tunnel(proxy) };
    await openHers();
  });

  it("gives her no route to another's desktop", async () => {
    const cookie = await cookieOf(anna);
    expect(await statusOf(cookie, desktopPath(room.hers))).toBe(200);
    for (const ref of [room.his, { ...room.his, project: room.hers.project }]) {
      expect(await statusOf(cookie, desktopPath(ref))).toBe(404);
      expect(await statusOf(cookie, desktopPath(ref, 'screen'), ...UPGRADE.flatMap((line) => ['-H', line]))).toBe(404);
      for (const part of [...DESKTOP_ACTIONS, 'viewer'] as const)
        expect(await statusOf(cookie, desktopPath(ref, part), '-d', '')).toBe(404);
    }
  });

  it('refuses a changed or expired cookie', async () => {
    const cookie = await cookieOf(anna);
    const { secret } = JSON.parse(await room.on('srv1', 'cat /etc/hastack/hastack-portal.json')) as { secret: string };
    const seals = sealer(secret, { clock: systemClock, random: systemRandom });
    const endingIn = (ms: number): string => seals.seal('session', seals.open('session', cookie), Date.now() + ms);
    expect(await statusOf(endingIn(MINUTES), PORTAL_ROUTES.desktops)).toBe(200);
    for (const wrong of [endingIn(-1000), `AAAA${cookie.slice(4)}`])
      expect(await statusOf(wrong, PORTAL_ROUTES.desktops)).toBe(401);
  });

  it('limits guesses for an account across portals, and takes names as text', async () => {
    // Another one in each minute, because the limit outlasts the test.
    const user = `user${new Date().getMinutes() % 30}`;
    // HAProxy would send them all to the portal with the fewest screens.
    const guesses = Array.from({ length: MOST_GUESSES }, (_, index) => {
      const body = JSON.stringify({ user: index % 2 === 0 ? user : user.toUpperCase(), password: 'wrong' });
      const url = `http://10.10.1.${11 + (index % 3)}:${PORTAL_PORTS.edge}${PORTAL_ROUTES.logIn}`;
      return `curl -s -o /dev/null -w '%{http_code} ' -H 'Origin: ${ORIGIN}' -d '${body}' ${url}`;
    });
    expect(await room.on('srv1', guesses.join('\n'))).toBe('401 '.repeat(MOST_GUESSES));
    expect(await tryPassword(user, passwordOf(user))).toBe(429);
    expect(await tryPassword('cle*', passwordOf('cleo'))).toBe(401);
    expect(await tryPassword(ODD_NAME, passwordOf(ODD_NAME))).toBe(200);
  });

  it('shows her the teacher who joins', async () => {
    const keys = await openHers();
    const teacher = await room.enter('teacher');
    await teacher.sees('in use by anna');
    await teacher.press(/^Join: desk, algo-anna/);
    await teacher.picture();
    await anna.sees('Also viewing this screen: teacher');
    expect(await keysOn(teacher.pixel)).toBe(keys);
    await teacher.page.close();
    await anna.page.getByText('Also viewing').waitFor({ state: 'detached' });
  });

  it('keeps the SPICE client connected, and refuses its ticket after a minute', async () => {
    expect(await viewer?.stays).toBe(true);
    expect(await viewer?.useOldTicket()).toBe(407);
  });

  it('stops the idle desktop, and not the one with an open screen', async () => {
    await expect.poll(async () => novaSays(room.his), SLOWLY).toBe('SHUTOFF');
    expect(await novaSays(room.hers)).toBe('ACTIVE');
    await setStopAfter('86400');
  });

  it('refuses to reset a desktop whose volume has a snapshot', async () => {
    const cinder = await room.sessionIn(room.hers.project);
    const [volume] = (await cinder.request<{ volumes: { id: string }[] }>('volume', { path: '/volumes' })).volumes;
    const body = { snapshot: { volume_id: volume?.id, force: true } };
    const { snapshot } = await cinder.request<{ snapshot: { id: string } }>('volume', {
      method: 'POST',
      path: '/snapshots',
      body,
    });
    const statuses = async () =>
      (await cinder.request<{ snapshots: { status: string }[] }>('volume', { path: '/snapshots' })).snapshots.map(
        ({ status }) => status,
      );
    try {
      await expect.poll(statuses, SLOWLY).toEqual(['available']);
      expect(await statusOf(await cookieOf(anna), desktopPath(room.hers, 'reset'), '-d', '')).toBe(409);
      expect(await novaSays(room.hers)).toBe('ACTIVE');
    } finally {
      await cinder.request('volume', { method: 'DELETE', path: `/snapshots/${snapshot.id}` });
      await expect.poll(statuses, SLOWLY).toEqual([]);
    }
  });

  it.each([
    ['Reset', 'Erase and reset', 'rebuild'],
    ['Restart', 'Restart', 'reboot'],
  ])('carries out her %s', async (button, confirmation, action) => {
    await openHers();
    await anna.press('Desktops');
    await anna.press(new RegExp(`^${button}: `));
    await anna.confirm(confirmation);
    const lastAction = async () =>
      (
        await room.admin.request<{ instanceActions: unknown[] }>('compute', {
          path: `/servers/${room.hers.id}/os-instance-actions`,
        })
      ).instanceActions[0];
    await expect.poll(lastAction, SLOWLY).toMatchObject({ action });
    await expect.poll(async () => novaSays(room.hers), SLOWLY).toBe('ACTIVE');
    expect(await lastAction()).toMatchObject({ action, message: null });
    expect(await openHers()).toBe(3);
  });

  it('lets the teacher shut down and start the class, and her screen follows', async () => {
    await openHers();
    const teacher = await room.enter('teacher');
    await teacher.sees('2 desktops');
    await teacher.press(/^Shut down all/);
    await teacher.confirm('Shut down all');
    await anna.sees('This desktop is off.');
    await expect.poll(async () => teacher.page.locator('.monitor.off').count(), SOON).toBe(2);
    await teacher.press(/^Start all/);
    await teacher.sees('2 running');
    expect(await expectTyping(anna)).toBe(3);
    expect(await novaSays(room.his)).toBe('ACTIVE');
    await teacher.page.close();
  });

  it('brings her screen back when her portal is killed', async () => {
    if (anna.page.url().includes(room.hers.id)) await anna.press('Desktops');
    const since = Date.now();
    const keys = await openHers();
    const [host = ''] = await portalsThatLogged('^screen-opened .* user=anna ', since);
    const lost = anna.sees('Reconnecting').then(() => performance.now());
    await room.on(host, 'systemctl kill -s KILL hastack-portal');
    const began = await lost;
    await anna.picture();
    say(`portal killed: the picture is back after ${((performance.now() - began) / 1000).toFixed(1)} s`);
    expect(await expectTyping(anna)).toBe((keys + 3) % 256);
  });

  it("logs in with one directory server silent; with all silent, her screen and the cloud's accounts work", async () => {
    await openHers();
    try {
      await Promise.all(room.slapds.map(async (slapd) => slapd.freeze(1)));
      expect(await tryPassword('cleo', passwordOf('cleo'))).toBe(200);
      await Promise.all(room.slapds.map(async (slapd) => slapd.freeze(2)));
      expect(await tryPassword('cleo', passwordOf('cleo'))).toBe(503);
      const ben = await room.enter('ben');
      await ben.sees('Running');
      await ben.page.close();
      await expectTyping(anna);
    } finally {
      await Promise.all(room.slapds.map(async (slapd) => slapd.restore()));
    }
  });

  it('refuses her cookie after she has logged out', async () => {
    const cookie = await cookieOf(anna);
    if (anna.page.url().includes(room.hers.id)) await anna.press('Desktops');
    await anna.press('Log out');
    await anna.page.getByLabel('Password').waitFor();
    for (const _host of HOSTS) expect(await statusOf(cookie, desktopPath(room.hers))).toBe(401);
    expect(anna.errors).toEqual([]);
  });
});
