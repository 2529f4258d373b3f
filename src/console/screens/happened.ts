// "What happened": one timeline of failures and of work, with how long each lasted and what users lost.
import type { Happened, Happening, RunLog } from '../contract/happened.ts';
import { episodesOf, isWork } from '../episodes.ts';
import type { Episode } from '../episodes.ts';
import { marked } from '../marked.ts';
import type { Texts } from '../texts/en.ts';
import { dayOf, secondsBetween, timeOf } from '../time.ts';
import { h } from '../view.ts';
import type { Child, Element } from '../view.ts';

const FILTERS = ['all', 'seen', 'done'] as const;
export type Filter = (typeof FILTERS)[number];

export interface HappenedView {
  readonly happened: Happened;
  readonly filter: Filter;
  readonly choose: (filter: Filter) => void;
  /** How many are shown, of all that are known. */
  readonly most: number;
  readonly showMore: () => void;
  /** Journals that were opened. */
  readonly logs: ReadonlyMap<string, RunLog>;
  readonly open: (id: string) => void;
  /** Has the doctor read the logs; absent: one may not. */
  readonly askDoctor: (() => void) | undefined;
  readonly isAsking: boolean;
  /** The button, for failures that go on. */
  readonly repair: Child;
  readonly texts: Texts;
}

export function happenedScreen(view: HappenedView): readonly Child[] {
  const { happened, filter, texts, most, showMore } = view;
  const { happened: say, locale } = texts;
  const wanted = happened.happenings.filter((each) => filter === 'all' || isWork(each) === (filter === 'done'));
  const days = new Map<string, Element[]>();
  const episodes = episodesOf(wanted);
  for (const episode of episodes.slice(0, most)) {
    const day = dayOf(episode.at, locale);
    days.set(day, [...(days.get(day) ?? []), entry(episode, view)]);
  }
  return [
    h(
      'section',
      { key: 'happened' },
      h('div', { class: 'head' }, h('h1', {}, say.title), filters(view)),
      happened.watchedSince !== null &&
        h(
          'p',
          { class: 'small soft' },
          say.watched(`${dayOf(happened.watchedSince, locale)}, ${timeOf(happened.watchedSince, locale)}`),
        ),
      doctorLine(view),
      days.size === 0 && h('p', { class: 'card' }, say.none),
      [...days].map(([day, entries]) =>
        h('section', { key: day, class: 'day' }, h('h2', {}, day), h('ol', { class: 'card timeline' }, entries)),
      ),
      episodes.length > most && h('button', { class: 'earlier', on: { click: showMore } }, say.earlier),
    ),
  ];
}

function doctorLine({ happened: { doctor }, askDoctor, isAsking, texts }: HappenedView): Element {
  const { doctor: say } = texts.happened;
  const when = doctor === null ? '' : `${dayOf(doctor.at, texts.locale)}, ${timeOf(doctor.at, texts.locale)}`;
  return h(
    'div',
    { class: 'plan doctor', key: 'doctor' },
    (askDoctor !== undefined || isAsking) &&
      h('button', { disabled: isAsking, on: { click: () => askDoctor?.() } }, say.ask),
    h(
      'span',
      { class: 'small soft', role: 'status' },
      isAsking ? say.asking : doctor !== null && say.said(when, doctor.hours, doctor.findings),
      !isAsking && doctor !== null && doctor.unread.length > 0 && ` ${say.unread(texts.list(doctor.unread))}`,
    ),
  );
}

function filters({ filter, choose, texts }: HappenedView): Element {
  return h(
    'div',
    { class: 'switch', role: 'group' },
    FILTERS.map((each) =>
      h(
        'button',
        { 'aria-pressed': String(each === filter), on: { click: () => choose(each) } },
        texts.happened.filters[each],
      ),
    ),
  );
}

function entry(episode: Episode, view: HappenedView): Element {
  const { texts } = view;
  const [first, ...rest] = episode.happenings;
  if (first === undefined) return h('li');
  return h(
    'li',
    { key: `${first.kind} ${episode.at} ${nameOf(first)}`, class: toneOf(first) },
    h('time', { datetime: episode.at }, timeOf(episode.at, texts.locale)),
    first.kind === 'run' ? run(first, view) : first.kind === 'found' ? found(first, texts) : seen(first, rest, view),
  );
}

function nameOf(happening: Happening): string {
  if (happening.kind === 'run') return happening.id;
  return happening.kind === 'found' ? happening.title : '';
}

function found(
  { title, message, remedy, line }: Extract<Happening, { readonly kind: 'found' }>,
  texts: Texts,
): Element {
  const { doctor: say } = texts.happened;
  return h(
    'div',
    {},
    h('p', {}, h('b', {}, title), ' ', h('span', { class: 'chip' }, say.by)),
    h('p', {}, marked(message)),
    h('p', { class: 'small remedy' }, h('b', {}, say.remedy), ' ', marked(remedy)),
    line !== null && h('details', {}, h('summary', {}, say.line), h('pre', {}, line)),
  );
}

function toneOf(happening: Happening): string {
  if (happening.kind === 'run')
    return happening.result === 'ok' ? 'good' : happening.result === 'running' ? '' : 'mind';
  if (happening.kind === 'found') return happening.severe ? 'bad' : 'mind';
  if (happening.kind === 'away' && happening.by !== null) return 'mind';
  if (happening.kind === 'alert') return happening.severe ? 'bad' : 'mind';
  return { lost: 'bad', away: 'bad', ill: 'mind', address: '', act: '' }[happening.kind];
}

function seen(first: Happening, rest: readonly Happening[], { texts, repair }: HappenedView): Element {
  const SHOWN = 6;
  const { happened: say } = texts;
  const lines = (some: readonly Happening[]): Element =>
    h(
      'ul',
      { class: 'small soft' },
      some.map((each) => h('li', {}, sentence(each, texts), ' ', lasted(each, texts))),
    );
  const remedy = [first, ...rest]
    .map((each) => (each.kind === 'alert' ? each.remedy : null))
    .find((each) => each !== null);
  return h(
    'div',
    {},
    h('p', {}, h('b', {}, sentence(first, texts)), ' ', lasted(first, texts)),
    first.kind === 'away' && h('p', { class: 'small soft' }, first.by ?? first.reason),
    first.kind === 'act' && h('p', { class: 'small soft' }, say.by(first.by)),
    first.kind === 'alert' && first.users !== null && h('p', {}, `${texts.alerts.users} ${first.users}`),
    rest.length > 0 && lines(rest.slice(0, SHOWN)),
    rest.length > SHOWN && h('details', {}, h('summary', {}, say.more(rest.length - SHOWN)), lines(rest.slice(SHOWN))),
    remedy !== undefined && h('p', { class: 'small remedy' }, h('b', {}, say.doctor.remedy), ' ', marked(remedy)),
    [first, ...rest].some(wantsRepair) && repair,
  );
}

function wantsRepair(happening: Happening): boolean {
  if (happening.until !== null || happening.unseen) return false;
  if (happening.kind === 'alert') return happening.remedy?.includes('hastack recover') === true;
  return happening.kind === 'ill' || happening.kind === 'lost';
}

function sentence(happening: Happening, texts: Texts): string {
  const { happened: say, components, capabilities, list } = texts;
  switch (happening.kind) {
    case 'away':
      return happening.by === null ? say.away(happening.host) : say.outOfUse(happening.host);
    case 'ill':
      return say.ill(components[happening.component] ?? happening.title, happening.host);
    case 'lost':
      return say.lost(list(happening.capabilities.map((each) => capabilities[each])));
    case 'address':
      return happening.holders.length === 0
        ? say.noAddress(happening.name)
        : say.address(happening.name, list(happening.holders));
    case 'alert':
      return say.alert(happening.summary);
    case 'act':
      return say.acts[happening.act](happening.on);
    case 'found':
      return happening.title;
    case 'run':
      return say.commands[happening.command] ?? happening.command;
  }
}

/** How long, as a chip; moments have none. */
function lasted({ kind, at, until, unseen }: Happening, texts: Texts): Element | false {
  const { happened: say } = texts;
  if (kind === 'address' || kind === 'act' || kind === 'found') return false;
  if (unseen) return h('span', { class: 'chip' }, say.unseen);
  if (until === null) return h('span', { class: 'chip bad' }, say.goesOn);
  return h('span', { class: 'chip' }, texts.duration(Math.round(secondsBetween(at, until))));
}

type Run = Extract<Happening, { readonly kind: 'run' }>;

function run(done: Run, { texts, logs, open }: HappenedView): Element {
  const { happened: say, frame } = texts;
  const { id, result, changed, typed, by, reason, twins } = done;
  const log = logs.get(id);
  const tone = result === 'ok' ? 'good' : result === 'running' ? '' : 'mind';
  return h(
    'div',
    {},
    h(
      'p',
      {},
      h('b', {}, sentence(done, texts)),
      ' ',
      h('span', { class: `chip ${tone}` }, say.results[result]),
      ' ',
      result !== 'running' && lasted(done, texts),
      ' ',
      changed > 0 && h('span', { class: 'chip' }, say.changes(changed)),
      ' ',
      twins && h('span', { class: 'chip' }, frame.twins),
    ),
    reason !== null && h('p', {}, reason),
    h('p', { class: 'small soft' }, typed !== null && h('code', {}, `hastack ${typed}`), by !== null && ` · ${by}`),
    h(
      'details',
      {},
      h('summary', { on: { click: () => open(id) } }, say.log),
      log !== undefined &&
        h('pre', {}, log.lines.map(({ at, text }) => `${timeOf(at, texts.locale)}  ${text}`).join('\n')),
    ),
  );
}
