// Above the instances of a cluster with a desktop portal: open screens, how well they open, and the busiest instances.
import type { DesktopUse } from '../contract/desktops.ts';
import type { Texts } from '../texts/en.ts';
import { h } from '../view.ts';
import type { Child, Element } from '../view.ts';

const UNKNOWN = '–';

export function desktopsSection(use: DesktopUse | undefined, texts: Texts): Child {
  if (use === undefined || use.state === 'no-portal') return false;
  const { desktops: say } = texts;
  const why = use.state === 'silent' ? say.silent(use.why ?? '') : say['not-kept'];
  return h(
    'section',
    { key: 'desktops', class: 'desktops' },
    h('h2', {}, say.title),
    use.state === 'known' ? tiles(use, texts) : h('p', { class: 'small soft' }, why),
    use.busiest.length > 0 && busiest(use, texts),
  );
}

function tiles({ browsers, viewers, connectSeconds, failures }: DesktopUse, texts: Texts): Element {
  const { desktops: say, duration } = texts;
  const tile = (name: string, value: string | number, more: Child = false): Element =>
    h('li', { class: 'card tile' }, h('span', { class: 'small soft' }, name), h('b', {}, value), more);
  const spice = viewers ?? 0;
  return h(
    'ul',
    { class: 'tiles' },
    tile(
      say.screens,
      browsers === null ? UNKNOWN : browsers + spice,
      spice > 0 && h('small', {}, say.ofViewers(spice)),
    ),
    tile(say.connect, connectSeconds === null ? UNKNOWN : duration(connectSeconds)),
    tile(say.failures, failures ?? UNKNOWN),
  );
}

function busiest(use: DesktopUse, texts: Texts): Element {
  const head = Object.values(texts.desktops.columns).map((name) => h('th', { scope: 'col' }, name));
  const rows = use.busiest.map(({ id, name, project, processors, memoryMiB }) =>
    h(
      'tr',
      { key: id },
      h('td', {}, name, h('small', {}, project)),
      h('td', {}, processors.toFixed(2)),
      h('td', {}, memoryMiB === null ? UNKNOWN : `${(memoryMiB / 1024).toFixed(1)} GiB`),
    ),
  );
  return h('div', { class: 'card list' }, h('table', {}, h('thead', {}, h('tr', {}, head)), h('tbody', {}, rows)));
}
