// Stops desktops that have had no open screen for their `stopAfter`. It runs apart from the portal, because it needs an account
// for all projects. It keeps no state, and stops nothing while any portal is silent: that one may have the screen open.
import type { IdleSettings } from '../model/portal.ts';
import { isStatus } from '../openstack/api-error.ts';
import type { Session } from '../openstack/session.ts';
import { reasonOf } from './journal.ts';
import { serviceSession } from './keystone.ts';
import { act, listDesktops, stopAfterOf } from './nova.ts';
import type { Server } from './nova.ts';
import { askPortal } from './peers.ts';
import type { World } from './portal.ts';
import { sealer } from './seal.ts';

/** Every control host lists all running desktops, which takes one of Nova's API workers seconds for a few hundred. */
const PAUSE = { leastMs: 60_000, mostMs: 600_000, timesLastCheck: 20 };

export async function stopIdleForever(settings: IdleSettings, world: World): Promise<never> {
  world.journal('started', { portals: settings.portals.length });
  for (;;) {
    const began = world.clock.monotonic();
    await stopIdle(settings, world).catch((error: unknown) =>
      world.journal('idle-check-failed', { reason: reasonOf(error) }),
    );
    const share = (world.clock.monotonic() - began) * PAUSE.timesLastCheck;
    await world.clock.sleep(Math.min(PAUSE.mostMs, Math.max(PAUSE.leastMs, share)));
  }
}

export async function stopIdle(settings: IdleSettings, world: World): Promise<void> {
  const session = await serviceSession(settings, world);
  const running = await listDesktops(session, '&all_tenants=true&status=ACTIVE');
  for (const server of running) {
    const limit = stopAfterOf(server);
    // Nova's `updated` is at least as late as the last start, so a desktop started before a lesson gets its full time.
    const unchanged = (world.clock.now() - Date.parse(server.updated)) / 1000;
    if (limit === undefined || server['OS-EXT-STS:task_state'] !== null || server.locked || !(unchanged >= limit))
      continue;
    // Asked right before each stop, because a student may return at any moment.
    const idle = await idleSeconds(settings, world, server);
    if (idle >= limit) await stop(session, world, server);
  }
}

async function idleSeconds({ portals, secret }: IdleSettings, world: World, server: Server): Promise<number> {
  if (portals.length === 0) throw new Error('the settings name no portal');
  const asker = { ...world, sealer: sealer(secret, world) };
  const answers = portals.map(async (url) => {
    const seconds = await askPortal(asker, url, { kind: 'idle', about: server.id });
    if (seconds === undefined) throw new Error(`the portal ${url} does not answer, so no desktop is stopped`);
    return seconds;
  });
  return Math.min(...(await Promise.all(answers)));
}

async function stop(session: Session, { journal }: World, server: Server): Promise<void> {
  try {
    await act(session, server, 'stop');
    journal('stopped-idle', { desktop: server.id, project: server.tenant_id, stopAfter: stopAfterOf(server) });
  } catch (error) {
    // Another control host was first, or the instance is gone.
    if (!isStatus(error, 404, 409)) throw error;
  }
}
