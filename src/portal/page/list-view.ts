// The user's own desktops as cards, and below them one of the courses in which she can reach other students' desktops.
import { h } from '../../console/view.ts';
import type { Child, Element } from '../../console/view.ts';
import type { Desktop } from '../../model/portal.ts';
import { downloadViewerFile, open, perform, showClass } from './actions.ts';
import { now } from './browser.ts';
import { classDesktops, coursesIn, desktopsIn, sortedProjects, wasFreshAt, watchedProjects } from './listing.ts';
import type { Listing } from './listing.ts';
import { button, monitor, stateChip, trouble } from './parts.ts';
import type { View } from './parts.ts';
import { setStarting, startAll } from './start-all.ts';

interface ShownClass {
  readonly course: string;
  readonly desktops: readonly Desktop[];
  /** All of its projects have answered or failed. */
  readonly isRead: boolean;
}

/** A project whose refresh is later than this counts as loading. */
const OVERDUE_MS = 30_000;

export function listView(view: View): Element {
  const { app, t } = view;
  const { listing, problem, listProblem, hasViewerFile } = app.state;
  const own = listing === undefined ? [] : desktopsIn(listing).filter(({ student }) => student === undefined);
  const watched = listing === undefined ? [] : watchedProjects(listing);
  const readings = watched.flatMap(({ reading }) => reading ?? []);
  const failures = readings.flatMap((reading) => reading.problem ?? []);
  const hasAnswers = failures.length < readings.length;
  const isEmpty = own.length === 0 && listing?.course === undefined && failures.length === 0;
  const isLoading = listing === undefined ? listProblem === undefined : readings.length < watched.length;
  return h(
    'main',
    { key: 'list', class: 'list' },
    trouble(t, problem ?? listProblem ?? (hasAnswers ? undefined : failures[0])),
    hasAnswers && failures.length > 0 && h('p', { key: 'unread', class: 'note' }, t.unread(failures.length)),
    h('div', { key: 'status', role: 'status' }, hasViewerFile === true && h('p', { class: 'note' }, t.viewerFileSaved)),
    h(
      'section',
      { key: 'own' },
      h(
        'div',
        { class: 'heading' },
        h(
          'h1',
          { tabindex: -1, 'data-first': true },
          listing?.course !== undefined && own.length === 0 ? t.classes : t.yours,
        ),
      ),
      own.length > 0 &&
        h(
          'ul',
          { key: 'own', class: 'cards' },
          own.map((desktop) => card(view, desktop)),
        ),
      listing?.course === undefined
        ? isLoading && h('p', { key: 'loading', class: 'soft' }, t.loading)
        : [classChoice(view, listing), classView(view, listing, listing.course)],
      listing !== undefined && isEmpty && !isLoading && h('p', { key: 'none', class: 'card' }, t.none),
    ),
  );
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

function classChoice({ app, t }: View, listing: Listing): Child {
  const courses = coursesIn(listing);
  const choice = (course: string): Element =>
    h(
      'button',
      {
        key: course,
        type: 'button',
        'aria-pressed': String(course === listing.course),
        on: { click: () => showClass(app, course) },
      },
      course,
    );
  return (
    courses.length > 1 &&
    h('div', { key: 'courses', class: 'courses', role: 'group', 'aria-label': t.classes }, courses.map(choice))
  );
}

function classView(view: View, listing: Listing, course: string): Element {
  const { t } = view;
  const desktops = classDesktops(listing, course);
  const running = desktops.filter(({ state }) => state === 'running');
  const inUse = desktops.filter(({ viewers }) => viewers.length > 0);
  const projects = sortedProjects(listing).filter((each) => each.course === course);
  const read = projects.filter(({ reading }) => wasFreshAt(now() - OVERDUE_MS, reading)).length;
  const summary = t.classSummary(desktops.length, running.length, inUse.length);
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
        h('p', { class: 'soft' }, read < projects.length ? `${summary} · ${t.loaded(read, projects.length)}` : summary),
      ),
      classButtons(view, { course, desktops, isRead: read === projects.length }),
    ),
    h('div', { role: 'status' }, listing.starting && h('p', { class: 'note' }, t.startingAll(listing.starting.course))),
    h(
      'ul',
      { class: 'class' },
      desktops.map((desktop) => studentCard(view, desktop)),
    ),
  );
}

function classButtons({ app, t }: View, { course, desktops, isRead }: ShownClass): Child {
  const running = desktops.filter(({ state }) => state === 'running');
  const starting = app.state.listing?.starting;
  const question = {
    title: t.askStopAll(course, running.length),
    text: t.consequences.stop,
    confirm: t.stopAll,
    confirmed: () => {
      if (app.state.listing?.starting?.course === course) setStarting(app, undefined);
      void perform(app, 'stop', running);
    },
  };
  return [
    button(t.startAll, async () => startAll(app, course), {
      class: 'main',
      about: course,
      isOff: starting !== undefined || (isRead && desktops.every(({ state }) => state !== 'off')),
    }),
    // Its question gives the number of desktops, so it waits for the whole class.
    button(t.stopAll, () => app.change({ question }), { about: course, isOff: !isRead || running.length === 0 }),
  ];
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
function asking({ app, t }: View, action: 'restart' | 'stop' | 'reset', desktop: Desktop): Child {
  const { name, projectName, state, hasTpm } = desktop;
  if (action === 'reset' && hasTpm) return false;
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
