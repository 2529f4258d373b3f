import { describe, expect, it } from 'vitest';
import { DESKTOP_METADATA } from '../model/portal.ts';
import { stopIdle, stopIdleForever } from './idle.ts';
import { PASSWORD, desktopIn } from './testing/fake-cloud.ts';
import { refOf, twoPortals } from './testing/portals.ts';
import type { Portals } from './testing/portals.ts';
import { SECRET } from './testing/settings.ts';

const HALF_HOUR = { [DESKTOP_METADATA.stopAfter]: '1800' };

/** The IDs of the desktops that were stopped. */
async function check(p: Portals): Promise<readonly string[]> {
  await stopIdle(settingsOf(p), p.world);
  return p.cloud.actions.splice(0).map(({ id }) => id);
}

function settingsOf({ a, b, cloud }: Portals) {
  const account = { user: 'root', password: PASSWORD, project: 'admin' };
  const api = { identity: cloud.url, compute: cloud.url };
  return { secret: SECRET, api, account, portals: [a.internal, b.internal] };
}

describe('idle desktops', () => {
  it('are stopped when their last screen on any portal has been closed for long enough', async () => {
    await using p = await twoPortals();
    const [desktop] = p.cloud.servers;
    desktop.metadata = HALF_HOUR;
    expect(await check(p)).toEqual([]);
    const { socket } = await p.b.screen(refOf(desktop), await p.b.logIn('anna'));
    p.skip(3_600_000);
    expect(await check(p)).toEqual([]);
    socket.close();
    await expect.poll(p.b.metrics).toContain('sessions{protocol="vnc"} 0');
    p.skip(1_700_000);
    expect(await check(p)).toEqual([]);
    p.skip(100_000);
    expect(await check(p)).toEqual([desktop.id]);
  });

  it('are not those without the setting or the tag, just started, locked or busy', async () => {
    await using p = await twoPortals();
    p.skip(3_600_000);
    const idle = () => ({ ...desktopIn('algo-anna'), metadata: HALF_HOUR });
    const due = idle();
    p.cloud.servers.push(
      { ...idle(), tags: [] },
      { ...idle(), updated: new Date(p.world.clock.now() - 60_000).toISOString() },
      { ...idle(), locked: true },
      { ...idle(), 'OS-EXT-STS:task_state': 'image_uploading' },
      ...['0', '-5', '30min', ''].map((text) => ({ ...idle(), metadata: { [DESKTOP_METADATA.stopAfter]: text } })),
      due,
    );
    expect(await check(p)).toEqual([due.id]);
  });

  it('are not those whose student waits for a screen that fails; another student cannot keep one running', async () => {
    await using p = await twoPortals();
    for (const server of p.cloud.servers) server.metadata = HALF_HOUR;
    p.skip(3_600_000);
    p.cloud.onConsole = async (token) => void p.cloud.consoles.delete(token);
    const cookie = await p.a.logIn('anna');
    await expect(p.a.screen(refOf(p.cloud.servers[0]), cookie)).rejects.toThrow('502');
    await expect(p.a.screen(refOf(p.cloud.servers[1]), cookie)).rejects.toThrow('404');
    expect(await check(p)).toEqual([p.cloud.servers[1].id]);
  });

  it.each([
    [1, 60],
    [10, 200],
    [45, 600],
  ])('are checked again, after a check of %i s, in %i s', async (took, pause) => {
    await using p = await twoPortals();
    const clock = {
      ...p.world.clock,
      monotonic: () => (p.lines.some((line) => line.includes('idle-check-failed')) ? took * 1000 : 0),
      sleep: async (ms: number) => Promise.reject(new Error(`paused for ${ms / 1000} s`)),
    };
    const settings = settingsOf(p);
    const refused = { ...settings, account: { ...settings.account, password: 'wrong' } };
    await expect(stopIdleForever(refused, { ...p.world, clock })).rejects.toThrow(`paused for ${pause} s`);
  });

  it('keep running while a portal is silent', async () => {
    await using p = await twoPortals();
    p.cloud.servers[0].metadata = HALF_HOUR;
    p.skip(3_600_000);
    await p.running[1]?.close();
    await expect(check(p)).rejects.toThrow(`the portal ${p.b.internal} does not answer`);
    expect(p.cloud.actions).toEqual([]);
  });
});
