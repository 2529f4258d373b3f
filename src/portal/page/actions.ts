// What the user can do, and the list that follows it.
import { limiter } from '../../lib/limit.ts';
import { PORTAL_ROUTES, desktopPath } from '../../model/portal.ts';
import type { Desktop, DesktopAction, DesktopList, DesktopState, PortalSession } from '../../model/portal.ts';
import { get, post, save } from './browser.ts';
import { report } from './state.ts';
import type { App } from './state.ts';

const AFTER: Readonly<Record<DesktopAction, DesktopState>> = {
  start: 'starting',
  stop: 'stopping',
  restart: 'starting',
  reset: 'resetting',
};
/** Browsers open six connections to a site; two stay free for the list and a screen. */
const ACTIONS_AT_ONCE = 4;

export async function readSession(app: App): Promise<void> {
  try {
    app.change({ session: await get<PortalSession>(PORTAL_ROUTES.session, 5000), listProblem: undefined });
  } catch (error) {
    report(app, error, 'listProblem');
  }
}

export async function readList(app: App): Promise<void> {
  const { session } = app.state;
  try {
    const list = await get<DesktopList>(PORTAL_ROUTES.desktops);
    // Someone else may have logged in meanwhile.
    if (app.state.session === session) app.change({ list, listProblem: undefined });
  } catch (error) {
    if (app.state.session === session) report(app, error, 'listProblem');
  }
}

export async function logIn(app: App, form: HTMLFormElement): Promise<void> {
  if (app.state.isLoggingIn === true) return;
  app.change({ isLoggingIn: true, problem: undefined });
  try {
    const answer = await post(PORTAL_ROUTES.logIn, Object.fromEntries(new FormData(form)));
    app.change({ session: (await answer.json()) as PortalSession, isLoggingIn: false });
    await readList(app);
  } catch (error) {
    app.change({ isLoggingIn: false });
    report(app, error);
    form.querySelector<HTMLInputElement>('[type=password]')?.select();
  }
}

export async function logOut(app: App): Promise<void> {
  try {
    const session = (await (await post(PORTAL_ROUTES.logOut)).json()) as PortalSession;
    app.change({ session, list: undefined, problem: undefined, listProblem: undefined, hasViewerFile: false });
  } catch (error) {
    report(app, error);
  }
}

/** One failure does not stop the others. */
export async function perform(app: App, action: DesktopAction, desktops: readonly Desktop[]): Promise<void> {
  app.change({ problem: undefined });
  const limit = limiter(ACTIONS_AT_ONCE);
  const one = async (desktop: Desktop): Promise<void> => {
    expectState(app, desktop, AFTER[action]);
    await limit(async () => post(desktopPath(desktop, action))).catch((error: unknown) => {
      expectState(app, desktop, desktop.state);
      report(app, error);
    });
  };
  await Promise.all(desktops.map(one));
}

export async function open(app: App, desktop: Desktop): Promise<void> {
  app.change({ problem: undefined });
  if (desktop.state === 'off') await perform(app, 'start', [desktop]);
  if (app.state.problem === undefined) location.hash = `#/${desktop.project}/${desktop.id}`;
}

export async function downloadViewerFile(app: App, desktop: Desktop): Promise<void> {
  app.change({ problem: undefined, hasViewerFile: false });
  try {
    save('desktop.vv', await (await post(desktopPath(desktop, 'viewer'))).blob());
    app.change({ hasViewerFile: true });
  } catch (error) {
    report(app, error);
  }
}

function expectState(app: App, { id }: Desktop, state: DesktopState): void {
  const { list, screen } = app.state;
  const marked = (desktop: Desktop): Desktop => (desktop.id === id ? { ...desktop, state } : desktop);
  app.change({
    list: list && { ...list, desktops: list.desktops.map(marked) },
    screen: screen && { ...screen, desktop: screen.desktop && marked(screen.desktop) },
  });
}
