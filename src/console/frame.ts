// What stands around every screen: whose cluster this is, whether what is seen is of now, and the language.
import type { Now } from './contract/now.ts';
import { marked } from './marked.ts';
import { TEXTS } from './texts/languages.ts';
import type { Language } from './texts/languages.ts';
import { dayOf, timeOf } from './time.ts';
import { h } from './view.ts';
import type { Child, Element } from './view.ts';

/** In the order in which they are offered; the first is where one begins. */
export const SCREENS = ['safe', 'servers', 'instances', 'happened', 'proof'] as const;
export type ScreenName = (typeof SCREENS)[number];

export interface Frame {
  readonly now: Now;
  readonly name: ScreenName;
  /** Why the last thing that was asked for did not work. */
  readonly trouble: string | undefined;
  readonly language: Language;
  /** live: what is seen is of now. lost: the console does not answer. ended: it lets us in no more. */
  readonly connection: 'live' | 'lost' | 'ended';
  readonly choose: (language: Language) => void;
  /** Absent: one may not make links for others. */
  readonly invite?: (() => void) | undefined;
  readonly logOut: () => void;
  /** The link that was made last. */
  readonly link?: string | undefined;
}

export function frame(view: Frame, screen: readonly Child[]): readonly Element[] {
  const { language, trouble, link } = view;
  const { frame: say } = TEXTS[language];
  const old = troubleIn(view);
  return [
    h('a', { class: 'skip', href: '#content' }, say.skip),
    bar(view, old !== undefined),
    h(
      'main',
      { id: 'content', tabindex: '-1' },
      old !== undefined && h('p', { class: 'trouble', role: 'alert', key: 'stale' }, marked(old)),
      old === undefined &&
        trouble !== undefined &&
        h('p', { class: 'trouble', role: 'alert', key: 'trouble' }, marked(say.failed(trouble))),
      link !== undefined &&
        h(
          'p',
          { class: 'card', key: 'link', role: 'status' },
          say.invited,
          h('input', { class: 'link', readonly: true, value: link, 'aria-label': say.invite }),
        ),
      screen,
    ),
  ];
}

/** `isOld`: what is seen is not of now. */
function bar({ now, name, language, choose, invite, logOut }: Frame, isOld: boolean): Element {
  const { frame: say, locale } = TEXTS[language];
  const time = timeOf(now.at, locale);
  const link = (each: ScreenName): Element =>
    h(
      'a',
      { href: `#/${each}`, 'aria-current': each === name ? 'page' : undefined },
      drawn(ICONS[each]),
      say.screen[each],
    );
  return h(
    'header',
    { class: 'bar' },
    h(
      'div',
      {},
      logo(now, language),
      h('span', { class: 'paper' }, say.liveMeans(`${dayOf(now.at, locale)}, ${time}`)),
      h('nav', { 'aria-label': say.screens }, SCREENS.map(link)),
      h(
        'div',
        { class: 'right' },
        h('span', { class: isOld ? 'pulse lost' : 'pulse', title: say.liveMeans(time) }, isOld ? time : say.live),
        invite !== undefined && h('button', { on: { click: invite } }, say.invite),
        languages(language, choose),
        h('button', { class: 'exit', title: say.logOut, 'aria-label': say.logOut, on: { click: logOut } }, drawn(DOOR)),
      ),
    ),
  );
}

function troubleIn({ now, connection, language }: Pick<Frame, 'now' | 'connection' | 'language'>): string | undefined {
  const { frame: say, locale } = TEXTS[language];
  if (connection === 'ended') return say.ended;
  if (connection === 'lost') return say.lost(timeOf(now.at, locale));
  if (now.trouble === null) return undefined;
  return say.trouble(timeOf(now.trouble.since, locale), now.trouble.message, now.trouble.hint);
}

/** Drawn in a box of 24. */
const ICONS: Readonly<Record<ScreenName, string>> = {
  safe: 'M12 3l7 3v5c0 4.8-3 8.3-7 10-4-1.7-7-5.2-7-10V6zM9 12l2.200 2.200L15.500 10',
  servers: 'M4 5h16v5H4zM4 14h16v5H4zM7.500 7.500v.01M7.500 16.500v.01',
  instances: 'M4 5h16v11H4zM9 20h6M12 16v4',
  happened: 'M12 3a9 9 0 100 18 9 9 0 000-18zM12 7v5l3 2',
  proof: 'M5 20V10M12 20V4M19 20v-7',
};

const DOOR = 'M10 4H5v16h5M15 8l4 4-4 4M19 12H9';

function drawn(path: string): Element {
  return h('svg', { viewBox: '0 0 24 24', 'aria-hidden': 'true' }, h('path', { d: path }));
}

function logo({ cluster, twins }: Now, language: Language): Element {
  const { frame: say } = TEXTS[language];
  return h(
    'a',
    { class: 'logo', href: '#/safe' },
    h(
      'svg',
      { viewBox: '0 0 32 32', 'aria-hidden': 'true' },
      h('rect', { width: 32, height: 32, rx: 8, fill: '#1f6feb' }),
      h('path', { d: 'M9 8v16M23 8v16M9 16h14', stroke: '#fff', 'stroke-width': 3.4, 'stroke-linecap': 'round' }),
    ),
    h('span', {}, h('b', {}, cluster), twins && h('span', { title: say.twinsMean }, say.twins)),
  );
}

function languages(language: Language, choose: Frame['choose']): Element {
  const options = Object.entries(TEXTS).map(([id, { name }]) =>
    h('option', { value: id, selected: id === language, lang: id }, name),
  );
  const chosen = ({ target }: Event): void => choose((target as HTMLSelectElement).value as Language);
  return h('select', { 'aria-label': TEXTS[language].frame.language, on: { change: chosen } }, options);
}
