// The portal's page: draws the state, follows the address (`#/PROJECT/ID` is a screen), and keeps the list fresh.
import { remembered } from '../../console/browser.ts';
import { h, show } from '../../console/view.ts';
import type { Child } from '../../console/view.ts';
import { reread } from './actions.ts';
import { keepConnected } from './connection.ts';
import { leavesScreen, releaseShift } from './keys.ts';
import { listView } from './list-view.ts';
import { desktopsIn } from './listing.ts';
import { bar, loginView } from './login-view.ts';
import { loadNovnc } from './novnc.ts';
import { questionDialog, trouble } from './parts.ts';
import type { View } from './parts.ts';
import { refreshForever } from './refresh.ts';
import { isWatching, screenView } from './screen-view.ts';
import type { App, State } from './state.ts';
import { TEXTS, languageOf } from './texts.ts';

let state: State = {
  language: languageOf([remembered('language') ?? '', ...navigator.languages]),
  // From the end of a single sign-on.
  ...(location.search === '?failed' && { problem: 'unavailable' }),
};
let leaving = new AbortController();
const app: App = {
  get state() {
    return state;
  },
  change(parts) {
    state = { ...state, ...parts };
    followAddress();
    draw();
  },
};

addEventListener('hashchange', () => {
  const left = state.screen?.ref;
  app.change({ problem: undefined, question: undefined, hasViewerFile: false });
  if (left !== undefined) reread(app, left.project);
});
document.addEventListener('close', dialogClosed, { capture: true });
document.addEventListener('keydown', leaveScreenByKey, { capture: true });
// Loaded while the user types her password. A failure is handled when a screen is opened.
loadNovnc().catch(() => undefined);
void refreshForever(app);

function followAddress(): void {
  const [, project, id] = state.session?.user ? (/^#\/([\w-]+)\/([\w-]+)$/.exec(location.hash) ?? []) : [];
  if (id === state.screen?.ref.id) return;
  leaving.abort();
  leaving = new AbortController();
  const ref = project === undefined || id === undefined ? undefined : { project, id };
  const desktop = state.listing && desktopsIn(state.listing).find((each) => each.id === id);
  state = { ...state, screen: ref && { ref, desktop } };
  if (ref !== undefined) void keepConnected({ app, ref, signal: leaving.signal });
}

function draw(): void {
  const view = { app, t: TEXTS[state.language] };
  const { screen, question } = state;
  const before = document.querySelector('main');
  const page = document.getElementById('page');
  if (page !== null) show(page, h('div', {}, content(view), question && questionDialog(view, question)).children);
  document.documentElement.lang = state.language;
  document.title = screen?.desktop ? `${screen.desktop.name} · ${screen.desktop.projectName}` : view.t.title;
  if (screen?.rfb && screen.rfb.viewOnly !== isWatching(screen)) screen.rfb.viewOnly = isWatching(screen);
  if (document.querySelector('main') !== before) document.querySelector<HTMLElement>('[data-first]')?.focus();
  const dialog = document.querySelector('dialog');
  if (dialog !== null && !dialog.hasAttribute('data-shown')) {
    dialog.toggleAttribute('data-shown');
    dialog.showModal();
  }
}

function content(view: View): Child {
  const { session, screen, listProblem } = state;
  if (screen !== undefined) return screenView(view, screen);
  if (session === undefined) return [bar(view), h('main', { class: 'list' }, trouble(view.t, listProblem))];
  return [bar(view), session.user === undefined ? loginView(view, session) : listView(view)];
}

function dialogClosed(): void {
  app.change({ question: undefined });
  state.screen?.rfb?.focus();
}

function leaveScreenByKey(event: KeyboardEvent): void {
  const rfb = state.screen?.rfb;
  if (rfb === undefined || !leavesScreen(event)) return;
  event.preventDefault();
  event.stopPropagation();
  releaseShift(rfb);
  document.querySelector<HTMLElement>('.tools button')?.focus();
}
