// What the user can do, and the list that follows it.
import { remembered } from '../../console/browser.ts';
import { limiter } from '../../lib/limit.ts';
import { PORTAL_ROUTES, desktopPath } from '../../model/portal.ts';
import type { Desktop, DesktopAction, DesktopState, PortalSession } from '../../model/portal.ts';
import { jittered, now, post, problemOf, save } from './browser.ts';
import type { Problem } from './browser.ts';
import { withReading } from './listing.ts';
import { AGAIN } from './refresh.ts';
import { report } from './state.ts';
import type { App } from './state.ts';
import { SSO_START } from '../../model/oidc.ts';

interface Expected {
  readonly state: DesktopState;
  /** When its project is read again. */
  readonly due: number;
}

const AFTER: Readonly<Record<DesktopAction, DesktopState>> = {
  start: 'starting',
  stop: 'stopping',
  restart: 'starting',
  reset: 'resetting',
};
/** Browsers open six connections to a site; two stay free for the list. */
const ACTIONS_AT_ONCE = 4;

export async function logIn(app: App, form: HTMLFormElement): Promise<void> {
  if (app.state.isLoggingIn === true) return;
  app.change({ isLoggingIn: true, problem: undefined });
  try {
    const answer = await post(PORTAL_ROUTES.logIn, Object.fromEntries(new FormData(form)));
    app.change({ session: (await answer.json()) as PortalSession, isLoggingIn: false });
  } catch (error) {
    app.change({ isLoggingIn: false });
    report(app, error);
    form.querySelector<HTMLInputElement>('[type=password]')?.select();
  }
}

/** After a log-out in this browser the provider must ask again: the next person may sit at the same computer. */
export function startSingleSignOn(): void {
  const query = new URLSearchParams({ origin: location.origin + PORTAL_ROUTES.singleSignOn });
  if (remembered('hasLoggedOut') !== undefined) query.set('prompt', 'login');
  location.assign(`${SSO_START}?${query}`);
}

export async function logOut(app: App): Promise<void> {
  remembered('hasLoggedOut', 'yes');
  try {
    const session = (await (await post(PORTAL_ROUTES.logOut)).json()) as PortalSession;
    app.change({ session, listing: undefined, problem: undefined, listProblem: undefined, hasViewerFile: false });
  } catch (error) {
    report(app, error);
  }
}

export async function perform(app: App, action: DesktopAction, desktops: readonly Desktop[]): Promise<void> {
  app.change({ problem: undefined });
  await send(app, action, desktops);
}

/** For each desktop, why it failed; undefined if it was accepted. One failure does not stop the others. */
export async function send(
  app: App,
  action: DesktopAction,
  desktops: readonly Desktop[],
): Promise<readonly (Problem | undefined)[]> {
  const limit = limiter(ACTIONS_AT_ONCE);
  const one = async (desktop: Desktop): Promise<Problem | undefined> => {
    const problem = await limit(async () => post(desktopPath(desktop, action))).then(
      () => undefined,
      (error: unknown) => {
        report(app, error);
        return problemOf(error);
      },
    );
    const state = problem === undefined ? AFTER[action] : desktop.state;
    expectState(app, [desktop], { state, due: now() + jittered(AGAIN, 0) });
    return problem;
  };
  // Not read meanwhile: Nova would still tell the old state.
  expectState(app, desktops, { state: AFTER[action], due: Infinity });
  return Promise.all(desktops.map(one));
}

export function showClass(app: App, course: string): void {
  const { listing } = app.state;
  remembered('course', course);
  app.change({ listing: listing && { ...listing, course } });
}

/** Has the project read next. */
export function reread(app: App, project: string): void {
  const { listing } = app.state;
  const reading = listing?.readings.get(project);
  if (listing && reading) app.change({ listing: withReading(listing, project, { ...reading, due: now() }) });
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

function expectState(app: App, desktops: readonly Desktop[], { state, due }: Expected): void {
  const { listing, screen } = app.state;
  const ids = new Set(desktops.map(({ id }) => id));
  const marked = (desktop: Desktop): Desktop => (ids.has(desktop.id) ? { ...desktop, state } : desktop);
  const readings = new Map(listing?.readings);
  for (const { project } of desktops) {
    const reading = readings.get(project);
    if (reading !== undefined) readings.set(project, { desktops: reading.desktops.map(marked), due, repeats: 0 });
  }
  app.change({
    listing: listing && { ...listing, readings },
    screen: screen && { ...screen, desktop: screen.desktop && marked(screen.desktop) },
  });
}
