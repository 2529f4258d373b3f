// What monitoring says now, on the first screen: each alert with what users notice and what to do. When it does not
// answer that is said, and nothing from before is shown.
import type { Alert, Now } from '../contract/now.ts';
import { marked } from '../marked.ts';
import type { Texts } from '../texts/en.ts';
import { momentOf } from '../time.ts';
import { h } from '../view.ts';
import type { Element } from '../view.ts';

/** One failure of a large cluster raises many. */
const SHOWN = 6;

export function alertsCard({ alerts, at, verdict }: Now, texts: Texts): Element | false {
  const { alerts: say, locale } = texts;
  // When no server answers at all, that was said.
  if (alerts === null || alerts.state === 'asking' || verdict === 'silent') return false;
  const { firing, since, why } = alerts;
  if (alerts.state === 'known' && firing.length === 0) return false;
  const rows = firing.map((alert) => row(alert, at, texts));
  return h(
    'section',
    { class: 'card', key: 'alerts' },
    h(
      'div',
      { class: 'head' },
      h('h2', {}, say.title),
      firing.length > 0 && h('span', { class: firing[0]?.severe === true ? 'chip bad' : 'chip mind' }, firing.length),
    ),
    alerts.state === 'silent' && [
      h('p', {}, say.silent(momentOf(since, at, locale))),
      h('p', { class: 'small soft' }, why ?? ''),
    ],
    h('ul', { class: 'rows alerts' }, rows.slice(0, SHOWN)),
    rows.length > SHOWN &&
      h(
        'details',
        {},
        h('summary', {}, say.more(rows.length - SHOWN)),
        h('ul', { class: 'rows alerts' }, rows.slice(SHOWN)),
      ),
  );
}

function row({ id, severe, since, summary, users, remedy }: Alert, now: string, texts: Texts): Element {
  const { alerts: say, happened, locale } = texts;
  return h(
    'li',
    { key: id },
    h(
      'span',
      { class: 'name' },
      h('b', {}, summary),
      users !== null && h('small', {}, `${say.users} ${users}`),
      remedy !== null && h('small', {}, `${happened.doctor.remedy} `, marked(remedy)),
    ),
    h('span', { class: severe ? 'chip bad' : 'chip mind' }, say.since(momentOf(since, now, locale))),
  );
}
