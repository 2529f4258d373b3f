// Above the instances of a cluster that records usage: a bar for each day, and the largest users.
// A day with a gap in the records is gray.
import { USAGE_FIGURES } from '../../model/usage.ts';
import type { UsageFigure } from '../../model/usage.ts';
import type { Usage } from '../contract/usage.ts';
import type { Texts } from '../texts/en.ts';
import { shortDayOf } from '../time.ts';
import { h } from '../view.ts';
import type { Child, Element } from '../view.ts';

const DAY_MS = 86_400_000;
const HEIGHT = 50;

export function usageSection(usage: Usage | undefined, texts: Texts): Child {
  if (usage === undefined || usage.state === 'not-kept') return false;
  const { usage: say } = texts;
  if (usage.state === 'silent') return h('p', { key: 'usage', class: 'small soft' }, say.silent(usage.why ?? ''));
  const estimated = usage.days.filter(({ day }) => hasGap(usage, day)).length;
  return h(
    'details',
    { key: 'usage', class: 'card usage' },
    h('summary', {}, say.title(usage.days.length)),
    h(
      'div',
      { class: 'lines' },
      USAGE_FIGURES.map((figure) => chart(usage, figure, texts)),
    ),
    usage.largest.length > 0 && largest(usage, texts),
    h(
      'p',
      { class: 'small soft' },
      estimated > 0 && `${say.gaps(estimated)} `,
      `${say.more} `,
      h('code', {}, 'hastack usage'),
    ),
  );
}

function hasGap({ gaps }: Usage, day: string): boolean {
  return gaps.some(({ from, to }) => Date.parse(from) < Date.parse(day) + DAY_MS && Date.parse(to) > Date.parse(day));
}

function chart(usage: Usage, figure: UsageFigure, texts: Texts): Element {
  const { usage: say } = texts;
  const values = usage.days.map((day) => day[figure]);
  const most = Math.max(...values);
  const total = values.reduce((sum, value) => sum + value, 0);
  const width = values.length * 10;
  const bars = usage.days.map(({ day, [figure]: value }, index) => {
    const height = most === 0 ? 0 : (HEIGHT * value) / most;
    const place = { x: index * 10 + 1, y: (HEIGHT - height).toFixed(1), width: 8, height: height.toFixed(1) };
    return h(
      'rect',
      { ...place, class: hasGap(usage, day) && 'gap' },
      h('title', {}, `${day}: ${shown(value, texts)}`),
    );
  });
  return h(
    'figure',
    { key: figure },
    h('figcaption', {}, h('b', {}, say.figures[figure]), say.sum(shown(total, texts), shown(most, texts))),
    h(
      'svg',
      { viewBox: `0 0 ${width} ${HEIGHT}`, preserveAspectRatio: 'none', 'aria-hidden': 'true' },
      h('path', { class: 'frame', d: `M0 ${HEIGHT}H${width}` }),
      bars,
    ),
    axis(usage, texts),
  );
}

function axis({ days }: Usage, { locale }: Texts): Element {
  // Without a zone, the moment is local and so keeps its day.
  const ends = [...days.slice(0, 1), ...days.slice(1).slice(-1)].map(({ day }) => shortDayOf(`${day}T12:00`, locale));
  return h(
    'div',
    { class: 'axis' },
    ends.map((text) => h('span', {}, text)),
  );
}

function largest(usage: Usage, texts: Texts): Element {
  const { usage: say } = texts;
  const head = [say.largest, ...Object.values(say.figures)].map((name) => h('th', { scope: 'col' }, name));
  const rows = usage.largest.map((each) =>
    h(
      'tr',
      { key: each.id },
      h('td', {}, each.name, each.isCourse && h('small', {}, say.course)),
      USAGE_FIGURES.map((figure) => h('td', {}, shown(each[figure], texts))),
    ),
  );
  return h('div', { class: 'largest' }, h('table', {}, h('thead', {}, h('tr', {}, head)), h('tbody', {}, rows)));
}

function shown(hours: number, { locale }: Texts): string {
  return hours.toLocaleString(locale, { maximumFractionDigits: hours < 100 ? 1 : 0 });
}
