// A lost server and the new machine in its place, on the screen "Servers": the offer, what would be done before anybody agrees, and
// how far it is.
import type { Replacement } from '../contract/replacement.ts';
import type { Texts } from '../texts/en.ts';
import { h } from '../view.ts';
import type { Element } from '../view.ts';
import { isUnderWay, jobCard } from './task.ts';

export interface ReplacementView {
  readonly mayAct: boolean;
  /** Somebody says that the old machine is off for good. */
  readonly oldIsOff: boolean;
  readonly sayOff: (isOff: boolean) => void;
  /** Finds out what would be done. */
  readonly replace: (host: string) => void;
  readonly answer: (host: string, agreed: boolean) => void;
  readonly texts: Texts;
}

export function replacementOffer(
  name: string,
  known: Replacement | null,
  { mayAct, replace, texts }: ReplacementView,
): Element {
  const { replacement: say } = texts;
  return h(
    'div',
    { class: 'plan', key: 'replacement' },
    h('p', { class: 'small soft' }, say.offer),
    h('button', { disabled: !mayAct || isUnderWay(known), on: { click: () => replace(name) } }, say.act),
  );
}

export function replacementCard(known: Replacement, view: ReplacementView): Element {
  const { host, state, plan } = known;
  const { texts } = view;
  const asked = state === 'asks' && plan !== null && question(host, plan, view);
  return jobCard({ ...known, key: 'replacing', title: texts.replacement.title(host) }, texts, asked);
}

function question(
  host: string,
  { steps, warnings, doubt, deploys, changes }: NonNullable<Replacement['plan']>,
  { mayAct, oldIsOff, sayOff, answer, texts }: ReplacementView,
): Element {
  const { replacement: say, instances, list } = texts;
  const isOpen = doubt !== null && !oldIsOff;
  return h(
    'div',
    { class: 'plan', role: 'group', key: 'question' },
    h('p', {}, h('b', {}, say.ask(host))),
    steps.map((step) => h('p', {}, step)),
    h('p', {}, say.gets(list(deploys), changes)),
    warnings.map((warning) => h('p', { class: 'trouble' }, warning)),
    doubt !== null &&
      h(
        'label',
        { class: 'sure' },
        h('input', {
          type: 'checkbox',
          disabled: !mayAct,
          on: { change: ({ target }) => sayOff((target as HTMLInputElement).checked) },
        }),
        h('span', {}, say.off(host), h('small', { class: 'soft' }, doubt)),
      ),
    h(
      'button',
      { class: 'main', key: 'yes', disabled: !mayAct || isOpen, on: { click: () => answer(host, true) } },
      say.act,
    ),
    h('button', { key: 'no', disabled: !mayAct, on: { click: () => answer(host, false) } }, instances.no),
  );
}
