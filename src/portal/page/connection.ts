// Keeps a screen open until the user leaves it. After any interruption it connects again, through whichever portal answers,
// and that one fetches a new console token. It never starts a desktop: one that was shut down stays off.
import { PORTAL_ROUTES, desktopPath } from '../../model/portal.ts';
import type { Desktop, DesktopRef, PortalSession } from '../../model/portal.ts';
import { PortalError, get, pause, problemOf } from './browser.ts';
import { loadNovnc, view } from './novnc.ts';
import { report } from './state.ts';
import type { App, OpenScreen } from './state.ts';

interface Keeping {
  readonly app: App;
  readonly ref: DesktopRef;
  readonly signal: AbortSignal;
}

const RETRY_MS = 500;
const WAIT_MS = 2000;
/** Failures in a row after which the page tries less often. */
const EAGER_TRIES = 10;

export async function keepConnected(keeping: Keeping): Promise<void> {
  const { app, signal } = keeping;
  for (let failures = 0; !signal.aborted; failures++) {
    try {
      // The state is read only after a failure, so the screen comes back one call earlier.
      const known = failures === 0 ? app.state.screen?.desktop : undefined;
      const desktop = known ?? (await readDesktop(keeping));
      if (desktop.state !== 'running') await pause(WAIT_MS);
      else if (await showScreen(keeping)) {
        failures = -1;
        await portalAnswers(signal);
      }
    } catch (error) {
      if (signal.aborted) return;
      const problem = problemOf(error);
      if (problem === 'logged-out') return report(app, error);
      if (problem === 'not-found' || problem === 'forbidden') return update(keeping, { refused: problem });
      await portalAnswers(signal).catch(() => undefined);
    }
    if (failures > 0) await pause(failures < EAGER_TRIES ? RETRY_MS : WAIT_MS);
  }
}

async function readDesktop(keeping: Keeping): Promise<Desktop> {
  const desktop = await get<Desktop>(desktopPath(keeping.ref), 10_000);
  update(keeping, { desktop });
  return desktop;
}

async function showScreen(keeping: Keeping): Promise<boolean> {
  const { app, ref, signal } = keeping;
  // Browsers remember a module that failed to load, until the page is loaded again.
  await loadNovnc().catch(async () => {
    await portalAnswers(signal);
    await pause(WAIT_MS);
    location.reload();
  });
  const target = document.querySelector('.canvas');
  if (target === null || signal.aborted) return false;
  const wasShown = await view({
    path: desktopPath(ref, 'screen'),
    target,
    signal,
    connected: (rfb) => {
      update(keeping, { rfb, wasConnected: true });
      if (app.state.question === undefined) rfb.focus();
    },
    noticed: (notice) => update(keeping, { notice }),
  });
  update(keeping, { rfb: undefined, notice: undefined });
  return wasShown;
}

/** Short requests find a VIP that has moved sooner than TCP's retransmissions would. Later ones allow for a slow network. */
async function portalAnswers(signal: AbortSignal): Promise<void> {
  for (let tries = 0; !signal.aborted; tries++) {
    const deadlineMs = tries < EAGER_TRIES ? 750 : tries % 4 === 3 ? 10_000 : 3000;
    const session = await get<PortalSession>(PORTAL_ROUTES.session, deadlineMs).catch(() => undefined);
    if (session?.user !== undefined) return;
    if (session !== undefined) throw new PortalError('logged-out');
    await pause(tries < EAGER_TRIES ? RETRY_MS / 2 : RETRY_MS * 2);
  }
}

function update({ app, signal }: Keeping, parts: Partial<OpenScreen>): void {
  const { screen } = app.state;
  if (screen !== undefined && !signal.aborted) app.change({ screen: { ...screen, ...parts } });
}
