// The user's own desktops as cards, and below them each course in which she can reach other students' desktops.
import { h } from '../../console/view.ts';
import type { Child, Element } from '../../console/view.ts';
import type { Desktop, DesktopList } from '../../model/portal.ts';
import { downloadViewerFile, open, perform } from './actions.ts';
import { button, monitor, stateChip, trouble } from './parts.ts';
import type { View } from './parts.ts';

export function listView(view: View): Element {
  const { app, t } = view;
  const { list, problem, listProblem, hasViewerFile } = app.state;
  const hasOwn = list?.desktops.every(({ student }) => student !== undefined) === false;
  const isTeacher = list?.desktops.some(({ student }) => student !== undefined) === true;
  return h(
    'main',
    { key: 'list', class: 'list' },
    trouble(t, problem ?? listProblem),
    list !== undefined && list.unread > 0 && h('p', { key: 'unread', class: 'note' }, t.unread(list.unread)),
    h('div', { key: 'status', role: 'status' }, hasViewerFile === true && h('p', { class: 'note' }, t.viewerFileSaved)),
    h(
      'section',
      { key: 'own' },
      h(
        'div',
        { class: 'heading' },
        h('h1', { tabindex: -1, 'data-first': true }, isTeacher && !hasOwn ? t.classes : t.yours),
      ),
      list === undefined ? listProblem === undefined && h('p', { class: 'soft' }, t.loading) : contents(view, list),
    ),
  );
}

function contents(view: View, { desktops, unread }: DesktopList): Child {
  if (desktops.length === 0) return unread === 0 && h('p', { class: 'card' }, view.t.none);
  const own = desktops.filter(({ student }) => student === undefined);
  const others = desktops.filter(({ student }) => student !== undefined);
  const courses = [...new Set(others.map(({ course = '' }) => course))];
  return [
    own.length > 0 &&
      h(
        'ul',
        { key: 'own', class: 'cards' },
        own.map((desktop) => card(view, desktop)),
      ),
    courses.map((name) =>
      classView(
        view,
        name,
        others.filter(({ course }) => course === name),
      ),
    ),
  ];
}

function card(view: View, desktop: Desktop): Element {
  const { app, t } = view;
  const { id, name, projectName, state, stopAfterSeconds, viewers } = desktop;
  const others = viewers.filter((each) => each !== app.state.session?.user?.name);
  const about = `${name}, ${projectName}`;
  const download = async (): Promise<void> => downloadViewerFile(app, desktop);
  return h(
    'li',
    { key: id, class: 'card desktop' },
    h('div', { class: 'picture' }, monitor(state)),
    h(
      'div',
      { class: 'body' },
      h('div', { class: 'head' }, h('h2', {}, name), stateChip(t, state)),
      h(
        'p',
        { class: 'soft small' },
        `${desktop.course ?? projectName} · ${t.size(desktop.processors, desktop.memoryMiB)}`,
      ),
      stopAfterSeconds !== undefined &&
        h('p', { key: 'idle', class: 'soft small' }, t.stopsAfter(Math.round(stopAfterSeconds / 60))),
      others.length > 0 && h('p', { key: 'others', class: 'note small' }, t.watchedBy(others.join(', '))),
      button(state === 'off' ? t.startAndOpen : t.open, async () => open(app, desktop), { class: 'main', about }),
      h(
        'div',
        { key: 'actions', class: 'actions' },
        (['restart', 'stop', 'reset'] as const).map((action) => asking(view, action, desktop)),
      ),
      app.state.session?.hasViewer === true &&
        button(t.openInViewer, download, { class: 'plain', about, isOff: state !== 'running' }),
    ),
  );
}

function classView(view: View, course: string, desktops: readonly Desktop[]): Element {
  const { app, t } = view;
  const running = desktops.filter(({ state }) => state === 'running');
  const off = desktops.filter(({ state }) => state === 'off');
  const inUse = desktops.filter(({ viewers }) => viewers.length > 0);
  const stopAll = (): void =>
    app.change({
      question: {
        title: t.askStopAll(course, running.length),
        text: t.consequences.stop,
        confirm: t.stopAll,
        confirmed: () => void perform(app, 'stop', running),
      },
    });
  return h(
    'section',
    { key: `course ${course}`, class: 'course', 'aria-label': course },
    h(
      'div',
      { class: 'heading' },
      h(
        'div',
        {},
        h('h2', {}, course),
        h('p', { class: 'soft' }, t.classSummary(desktops.length, running.length, inUse.length)),
      ),
      button(t.startAll, async () => perform(app, 'start', off), {
        class: 'main',
        about: course,
        isOff: off.length === 0,
      }),
      button(t.stopAll, stopAll, { about: course, isOff: running.length === 0 }),
    ),
    h(
      'ul',
      { class: 'class' },
      desktops.map((desktop) => studentCard(view, desktop)),
    ),
  );
}

function studentCard(view: View, desktop: Desktop): Element {
  const { app, t } = view;
  const { id, name, student, state, viewers } = desktop;
  return h(
    'li',
    { key: id, class: 'card pupil' },
    monitor(state),
    h(
      'div',
      {},
      h('div', { class: 'head' }, h('h3', {}, student), stateChip(t, state)),
      h('p', { class: 'soft small' }, name),
    ),
    h('p', { class: 'soft small using' }, viewers.length > 0 && t.inUseBy(viewers.join(', '))),
    h(
      'div',
      { class: 'actions' },
      button(state === 'off' ? t.open : t.join, async () => open(app, desktop), {
        about: `${name}, ${desktop.projectName}`,
      }),
      (['restart', 'reset'] as const).map((action) => asking(view, action, desktop)),
    ),
  );
}

/** Each of these loses unsaved work, so it asks first. */
function asking({ app, t }: View, action: 'restart' | 'stop' | 'reset', desktop: Desktop): Element {
  const { name, projectName, state } = desktop;
  const isPossible = state === 'running' || state === 'broken' || (state === 'off' && action === 'reset');
  const question = {
    title: t.ask[action](`${name} (${projectName})`),
    text: t.consequences[action],
    confirm: action === 'reset' ? t.eraseAndReset : t.actions[action],
    confirmed: () => void perform(app, action, [desktop]),
  };
  return button(t.actions[action], () => app.change({ question }), {
    about: `${name}, ${projectName}`,
    isOff: !isPossible,
  });
}
