// The first instance as a desktop: its user logs in to the portal, finds it and sees its screen. On hastack's own guest,
// the time from a key to the changed picture is measured too, beside that through Nova's own console.
import { DESKTOPS } from '../../../model/desktop-edge.ts';
import { DESKTOP_TAG } from '../../../model/portal.ts';
import { awaitCount, echoKey, keyCount } from '../../../net/guest-screen.ts';
import { logInToPortal } from '../../../net/portal.ts';
import { openScreen } from '../../../net/rfb.ts';
import type { Screen } from '../../../net/rfb.ts';
import { need } from '../bench.ts';
import type { Bench } from '../bench.ts';
import type { VerifyStep } from '../step.ts';
import { consoleSocket } from './console.ts';
import { COMPUTE_VERSION } from './instances.ts';
import { instance } from './reach.ts';

const KEYS = 41;

export const desktopStep: VerifyStep = {
  name: 'desktop',
  services: [DESKTOPS],
  after: ['instances'],
  deadlineSeconds: 120,
  act: async (bench, signal) => {
    const { clock, portal } = bench.tools;
    if (portal === undefined) throw new Error('the cluster has no VIP for the portal');
    const [user, { id }] = [need(bench, 'user'), instance(bench, 0)];
    const path = `/servers/${id}/tags/${DESKTOP_TAG}`;
    await user.request('compute', { method: 'PUT', path, version: COMPUTE_VERSION, signal });
    const login = { ...portal.edge, user: bench.name('user'), password: bench.settings.password };
    const began = clock.monotonic();
    const visit = await logInToPortal(login, clock, signal);
    const desktop = (await visit.desktops()).find((each) => each.id === id);
    if (desktop === undefined) throw new Error(`the portal does not list the instance ${id}`);
    return watching(visit.screen(desktop), signal, async (screen) => {
      const picture = await screen.changed();
      const seconds = ((clock.monotonic() - began) / 1000).toFixed(1);
      const seen = `${picture.width}x${picture.height} at ${login.origin}, ${seconds} s from log-in to picture`;
      if (keyCount(picture) === undefined) return seen;
      const through = await medianEchoMs(bench, screen);
      screen.close();
      bench.made.desktop = { login, desktop: { project: desktop.project, id } };
      const own = openScreen({ url: await consoleSocket(bench, signal), trust: portal.consoleTrust });
      const direct = await watching(own, signal, async () => medianEchoMs(bench, own));
      return `${seen}; key to pixel ${through} ms, through Nova's console ${direct} ms`;
    });
  },
};

async function watching<T>(screen: Screen, signal: AbortSignal, act: (screen: Screen) => Promise<T>): Promise<T> {
  const close = (): void => screen.close();
  signal.addEventListener('abort', close);
  try {
    signal.throwIfAborted();
    return await act(screen);
  } finally {
    signal.removeEventListener('abort', close);
    close();
  }
}

async function medianEchoMs({ tools: { clock } }: Bench, screen: Screen): Promise<number> {
  const times: number[] = [];
  let count = await awaitCount(screen);
  while (times.length < KEYS) {
    const pressed = clock.monotonic();
    // oxlint-disable-next-line no-await-in-loop
    count = await echoKey(screen, count + 1);
    times.push(clock.monotonic() - pressed);
  }
  return Math.round(times.toSorted((a, b) => a - b)[(KEYS - 1) / 2] ?? 0);
}
