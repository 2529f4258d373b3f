import { describe, expect, it } from 'vitest';
import { systemClock } from '../lib/system-clock.ts';
import { desktopPath } from '../model/portal.ts';
import { SCREEN_READS } from './reads.ts';
import { MOST_SETUPS, MOST_SETUPS_PER_USER, SETUP_WAIT_MS, Setups } from './setups.ts';
import { addCourse, desktopIn } from './testing/fake-cloud.ts';
import { refOf, twoPortals } from './testing/portals.ts';
import type { Portals } from './testing/portals.ts';
import { freeListeners } from './testing/settings.ts';

const SOON = { timeout: 60_000 };

/** Each student asks for her screen. The result is `open`, or the refusal. */
async function classOf({ a, cloud, freeze }: Portals, students: number): Promise<readonly Promise<string>[]> {
  freeze();
  const desktops = addCourse(cloud, 'os', students);
  const cookies = await Promise.all(desktops.map(async ({ tenant_id }) => a.logIn(tenant_id)));
  return desktops.map(async (desktop, index) =>
    a.screen(refOf(desktop), cookies[index] ?? '').then(() => 'open', String),
  );
}

/** Consoles greet only when the test calls them. */
function holdConsoles({ cloud }: Portals): (() => void)[] {
  const held: (() => void)[] = [];
  cloud.onProxy = async () => new Promise((resolve) => void held.push(resolve));
  return held;
}

describe('connections that are being set up', () => {
  it('are limited, and each of a class opens with one console token', async () => {
    await using p = await twoPortals();
    const held = holdConsoles(p);
    const screens = await classOf(p, 12);
    await expect.poll(() => held.length, SOON).toBe(MOST_SETUPS);
    await systemClock.sleep(500);
    expect([held.length, p.cloud.consoles.size]).toEqual([MOST_SETUPS, MOST_SETUPS]);
    p.cloud.onProxy = async () => undefined;
    for (const greet of held) greet();
    expect(new Set(await Promise.all(screens))).toEqual(new Set(['open']));
    expect(p.cloud.consoles.size).toBe(12);
  });

  it('are refused after a bounded wait, which is counted once and costs no token', async () => {
    await using p = await twoPortals();
    const held = holdConsoles(p);
    const screens = await classOf(p, MOST_SETUPS + 3);
    await expect.poll(() => held.length, SOON).toBe(MOST_SETUPS);
    await systemClock.sleep(500);
    p.skip(SETUP_WAIT_MS);
    await expect.poll(p.a.metrics, SOON).toContain('{protocol="vnc",reason="busy"} 3\n');
    for (const greet of held) greet();
    expect((await Promise.all(screens)).filter((outcome) => outcome.includes('503'))).toHaveLength(3);
    expect(p.lines.filter((line) => line.includes('screen-failed'))).toHaveLength(3);
    expect(p.cloud.consoles.size).toBe(MOST_SETUPS);
  });

  it('reach a slow Nova a few at a time, and not at all after their wait', async () => {
    await using p = await twoPortals();
    const held: (() => void)[] = [];
    p.cloud.onRead = async () => new Promise((resolve) => void held.push(resolve));
    const screens = await classOf(p, 30);
    await expect.poll(() => held.length, SOON).toBeGreaterThanOrEqual(SCREEN_READS.atOnce);
    await systemClock.sleep(500);
    p.skip(SETUP_WAIT_MS);
    await expect.poll(p.a.metrics, SOON).toContain('{protocol="vnc",reason="busy"} 30\n');
    for (const answer of held) answer();
    for (const outcome of await Promise.all(screens)) expect(outcome).toContain('503');
    await systemClock.sleep(200);
    // Reads that hang give up their places after some seconds.
    expect(held.length).toBeLessThanOrEqual(3 * SCREEN_READS.atOnce);
  });

  it('free their slots when they fail', async () => {
    await using p = await twoPortals();
    p.cloud.onConsole = async (token) => void p.cloud.consoles.delete(token);
    for (const outcome of await Promise.all(await classOf(p, MOST_SETUPS + 3))) expect(outcome).toContain('502');
  });

  it('leave slots to other hosts while a class waits for one that hangs', async () => {
    const computeHosts = (await freeListeners(2)).map((listener, index) => ({ ...listener, name: `cmp${index + 1}` }));
    await using p = await twoPortals((settings) => ({ ...settings, computeHosts }));
    const healthy = desktopIn('algo-ben', 'cmp2');
    p.cloud.servers.push(healthy);
    p.cloud.onConsole = async (_token, server) => (server === healthy ? undefined : new Promise(() => undefined));
    void (await classOf(p, MOST_SETUPS + 3));
    await expect.poll(() => p.cloud.consoles.size, SOON).toBe(1);
    await p.a.screen(refOf(healthy), await p.a.logIn('ben'));
  });

  it("include a viewer's tunnels, of which one user's cannot take all slots", async () => {
    await using p = await twoPortals();
    const file = await p.a.post(desktopPath(refOf(p.cloud.servers[0]), 'viewer'), await p.a.logIn('anna'));
    const [, ticket = ''] = /ticket:(.+)@/.exec(await file.text()) ?? [];
    const held = holdConsoles(p);
    p.freeze();
    for (let count = 0; count < MOST_SETUPS; count++) p.a.tunnel(ticket).catch(() => undefined);
    await expect.poll(() => held.length, SOON).toBe(MOST_SETUPS_PER_USER);
    p.cloud.onProxy = async () => undefined;
    await p.a.screen(refOf(p.cloud.servers[1]), await p.a.logIn('ben'));
    expect(p.proxy.clients.size).toBe(MOST_SETUPS_PER_USER + 1);
  });

  it('give a free slot to the user who has the fewest, and none to one who has left', async () => {
    const setups = new Setups(systemClock);
    const admitted: string[] = [];
    const enter = (user: string) => {
      const { turn, leave } = setups.enter(user, () => undefined);
      turn().then(() => admitted.push(user), String);
      return { leave };
    };
    const running = Array.from({ length: MOST_SETUPS }, (_, index) => enter(`user${index}`));
    const [, gone] = ['user7', 'gone', 'first', 'second'].map(enter);
    gone?.leave();
    for (const { leave } of running.slice(0, 3)) {
      leave();
      await systemClock.sleep(0);
    }
    expect(admitted.slice(MOST_SETUPS)).toEqual(['first', 'second', 'user7']);
  });
});
