// An open screen: the toolbar, who else is there, and what covers it while it is not connected.
import { h } from '../../console/view.ts';
import type { Child, Element } from '../../console/view.ts';
import { perform } from './actions.ts';
import { typeText } from './keys.ts';
import { button, monitor, trouble } from './parts.ts';
import type { View } from './parts.ts';
import type { OpenScreen } from './state.ts';

const WARNING_SECONDS = 600;

export function isWatching({ desktop, hasControl = false }: OpenScreen): boolean {
  return desktop?.student !== undefined && !hasControl;
}

export function screenView(view: View, screen: OpenScreen): Element {
  const { app, t } = view;
  const { others = [], secondsLeft = Infinity } = screen.notice ?? {};
  return h(
    'main',
    { key: `screen ${screen.ref.id}`, class: 'screen' },
    tools(view, screen),
    h(
      'div',
      { key: 'notes', role: 'status' },
      others.length > 0 && h('p', { class: 'note' }, t.watchedBy(others.join(', '))),
      secondsLeft < WARNING_SECONDS && h('p', { class: 'note' }, t.endsIn(Math.ceil(secondsLeft / 60))),
    ),
    trouble(t, app.state.problem),
    h(
      'div',
      { key: 'stage', class: 'stage' },
      h('div', { class: 'canvas', role: 'application', 'aria-label': t.leaveHint, made: () => undefined }),
      screen.rfb === undefined && h('div', { class: 'cover', role: 'status' }, cover(view, screen)),
    ),
  );
}

function tools({ app, t }: View, screen: OpenScreen): Element {
  const { desktop, rfb, hasControl = false } = screen;
  const isOff = rfb === undefined || isWatching(screen);
  const thenFocus = (press: () => unknown) => (): void => {
    press();
    rfb?.focus();
  };
  const type = (text: string): void => void (rfb && typeText(rfb, text, () => app.state.screen?.rfb === rfb));
  const question = { title: t.typeText, text: t.typeTextHint, field: t.text, confirm: t.type, confirmed: type };
  const toggleControl = (): void => app.change({ screen: { ...screen, hasControl: !hasControl } });
  const toggleFullScreen = async (): Promise<void> =>
    document.fullscreenElement === null ? document.documentElement.requestFullscreen() : document.exitFullscreen();
  return h(
    'div',
    { key: 'tools', class: 'tools' },
    button(t.back, () => (location.hash = '')),
    h('h1', { tabindex: -1, 'data-first': true }, desktop ? `${desktop.name} · ${desktop.projectName}` : t.title),
    h('span', { class: 'soft small' }, t.leaveHint),
    desktop?.student !== undefined && button(hasControl ? t.onlyWatch : t.takeControl, thenFocus(toggleControl)),
    button(
      'Ctrl+Alt+Del',
      thenFocus(() => rfb?.sendCtrlAltDel()),
      { isOff },
    ),
    button(t.typeText, () => app.change({ question }), { isOff }),
    document.fullscreenEnabled && button(t.fullScreen, thenFocus(toggleFullScreen)),
  );
}

function cover({ app, t }: View, { desktop, refused, wasConnected = false }: OpenScreen): Child {
  if (refused !== undefined) return [monitor('broken'), h('p', {}, t.problems[refused])];
  if (desktop === undefined || desktop.state === 'running')
    return [monitor('busy'), h('p', {}, wasConnected ? t.reconnecting : t.connecting)];
  return [
    monitor(desktop.state),
    h('p', {}, t.covers[desktop.state]),
    desktop.state === 'off' && button(t.actions.start, async () => perform(app, 'start', [desktop]), { class: 'main' }),
  ];
}
