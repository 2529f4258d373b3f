// How busy a server was in the last 30 days: a line each for processors, memory and the fullest disk, and what it says in words.
// What was not measured is a gap, and never a line.
import type { HostPast } from '../contract/hosts.ts';
import type { Texts } from '../texts/en.ts';
import { dayOf, shortDayOf } from '../time.ts';
import { h } from '../view.ts';
import type { Element } from '../view.ts';

const DAYS = 30;
const DAY = 86_400;
/** Between two points there are two hours. */
const GAP = 3 * 3600;

/** `now`: ISO 8601. Undefined: it was not answered yet. */
export function pastSection(past: HostPast | undefined, now: string, texts: Texts): Element {
  const { past: say } = texts.servers;
  return h('section', { class: 'past', key: 'past' }, h('h3', {}, say.title), ...content(past, now, texts));
}

function content(past: HostPast | undefined, now: string, texts: Texts): readonly Element[] {
  const { past: say } = texts.servers;
  const words = (text: string): readonly Element[] => [h('p', { class: 'small soft' }, text)];
  if (past === undefined) return words(say.asking);
  if (past.state === 'not-kept') return words(say['not-kept']);
  if (past.state === 'silent') return words(say.silent(past.why ?? ''));
  const known = past.series.filter(({ points }) => points.length > 0);
  if (known.length === 0) return words(say.empty);
  const end = Date.parse(now) / 1000;
  const first = Math.min(...known.map(({ points }) => points[0]?.[0] ?? end));
  const isWhole = end - first > (DAYS - 1) * DAY;
  return [
    h(
      'div',
      { class: 'lines' },
      known.map((series) => line(series, end, texts)),
    ),
    ...(isWhole ? [] : words(say.since(dayOf(iso(first), texts.locale)))),
  ];
}

function line({ what, points }: HostPast['series'][number], end: number, texts: Texts): Element {
  const { servers: say, locale } = texts;
  const average = points.reduce((sum, [, share]) => sum + share, 0) / points.length;
  const [at, most] = points.reduce((highest, point) => (point[1] > highest[1] ? point : highest));
  return h(
    'figure',
    { key: what },
    h(
      'svg',
      { viewBox: '0 0 300 50', preserveAspectRatio: 'none', 'aria-hidden': 'true' },
      h('path', { class: 'frame', d: 'M0 0H300M0 50H300' }),
      h('path', { class: most > 0.9 ? 'much' : 'some', d: drawn(points, end) }),
    ),
    h(
      'figcaption',
      {},
      h('b', {}, say.past.names[what]),
      ' ',
      say.past.said(say.percent(average), say.percent(most), shortDayOf(iso(at), locale)),
    ),
  );
}

function drawn(points: HostPast['series'][number]['points'], end: number): string {
  const begin = end - DAYS * DAY;
  return points
    .map(([at, share], index) => {
      const before = points[index - 1]?.[0] ?? Number.NEGATIVE_INFINITY;
      const x = ((at - begin) / (DAYS * DAY)) * 300;
      const point = `${x.toFixed(1)} ${(50 - share * 50).toFixed(1)}`;
      // A point that is alone is a line too, of no length.
      return at - before > GAP ? `M${point}h0` : `L${point}`;
    })
    .join('');
}

function iso(seconds: number): string {
  return new Date(seconds * 1000).toISOString();
}
