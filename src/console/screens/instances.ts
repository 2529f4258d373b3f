// "Instances": those of all projects, found while one types. What is done with one is said first and done when it is meant.
import type { DesktopUse } from '../contract/desktops.ts';
import type { Usage } from '../contract/usage.ts';
import type { Instance } from '../contract/instances.ts';
import type { InstanceAct } from '../../model/operator-act.ts';
import { foundInstances, groupOf, GROUPS } from '../search.ts';
import type { Catalogue, Group } from '../search.ts';
import type { Texts } from '../texts/en.ts';
import { timeOf } from '../time.ts';
import { h } from '../view.ts';
import type { Child, Element } from '../view.ts';
import { backupsSection } from './backups.ts';
import type { BackupsView } from './backups.ts';
import { desktopsSection } from './desktops.ts';
import { usageSection } from './usage.ts';

/** What somebody has typed and chosen. */
export interface Choice {
  readonly words: string;
  readonly group: Group;
  readonly most: number;
  /** The instance that is looked at. */
  readonly open?: string | undefined;
  /** What would be done with it, before it is confirmed. */
  readonly act?: InstanceAct | undefined;
  /** The address of its screen, once it was asked for. */
  readonly screen?: string | undefined;
  /** The id of what would be restored from its backup, before that is confirmed. */
  readonly restore?: string | undefined;
}

/** More than a screen holds; the next ones come when somebody scrolls to the end (browser.ts). */
const SHOWN = 30;

export const NO_CHOICE: Choice = { words: '', group: 'all', most: SHOWN };

export interface InstancesView {
  readonly known: Catalogue | undefined;
  readonly desktops?: DesktopUse | undefined;
  readonly usage?: Usage | undefined;
  readonly backups: Pick<BackupsView, 'known' | 'now' | 'restore'>;
  readonly choice: Choice;
  readonly mayAct: boolean;
  readonly choose: (change: Partial<Choice>) => void;
  readonly act: (instance: Instance, act: InstanceAct) => void;
  readonly askScreen: (instance: Instance) => void;
  readonly texts: Texts;
}

export function instancesScreen(view: InstancesView): readonly Child[] {
  const { known, choice, texts } = view;
  const { instances: say, locale } = texts;
  if (known === undefined) return [h('p', { class: 'soft', key: 'loading' }, say.loading)];
  const found = foundInstances(known, choice.words, choice.group);
  const { at, trouble, instances } = known.answer;
  return [
    desktopsSection(view.desktops, texts),
    usageSection(view.usage, texts),
    backups(view),
    h(
      'section',
      { key: 'instances' },
      h(
        'div',
        { class: 'head' },
        h('h1', {}, say.title),
        h('span', { class: 'soft' }, say.found(found.length, instances.length)),
      ),
      trouble !== null &&
        h(
          'p',
          { class: 'trouble', role: 'alert' },
          at === null ? say.unknown(trouble) : say.old(timeOf(at, locale), trouble),
        ),
      finder(view),
      at !== null && found.length === 0 && h('p', { class: 'card soft' }, say.none),
      found.length > 0 && table(found.slice(0, choice.most), view),
      found.length > choice.most &&
        h('button', { class: 'earlier', on: { click: () => view.choose({ most: choice.most + SHOWN }) } }, say.more),
    ),
  ];
}

function backups({ backups: own, choice, choose, mayAct, texts }: InstancesView): Child {
  const ask = (restore: string | undefined): void => choose({ restore });
  return backupsSection({ ...own, words: choice.words, asked: choice.restore, ask, mayAct, texts });
}

function finder({ known, choice, choose, texts }: InstancesView): Element {
  const { instances: say } = texts;
  const countOf = (group: Group): number => known?.counts.get(group) ?? 0;
  return h(
    'div',
    { class: 'finder' },
    h('input', {
      type: 'search',
      'aria-label': say.search,
      placeholder: say.search,
      autocomplete: 'off',
      spellcheck: 'false',
      on: { input: ({ target }) => choose({ words: (target as HTMLInputElement).value, most: NO_CHOICE.most }) },
    }),
    h(
      'div',
      { class: 'switch', role: 'group' },
      GROUPS.filter((group) => group === 'all' || group === choice.group || countOf(group) > 0).map((group) =>
        h(
          'button',
          {
            key: group,
            'aria-pressed': String(group === choice.group),
            on: { click: () => choose({ group, most: NO_CHOICE.most }) },
          },
          `${say.groups[group]} `,
          h('span', { class: 'small' }, countOf(group)),
        ),
      ),
    ),
  );
}

function table(found: readonly Instance[], view: InstancesView): Element {
  const { columns } = view.texts.instances;
  const head = Object.values(columns).map((name) => h('th', { scope: 'col' }, name));
  return h(
    'div',
    { class: 'card list' },
    h(
      'table',
      { class: 'fit' },
      h('thead', {}, h('tr', {}, head)),
      h(
        'tbody',
        {},
        found.map((each) => rows(each, view)),
      ),
    ),
  );
}

const TONES = { runs: 'good', stopped: '', ill: 'bad', other: 'mind' } as const;

function rows(instance: Instance, view: InstancesView): readonly Child[] {
  const { choice, choose, texts } = view;
  const { instances: say } = texts;
  const { id, name, project, status, task, host, processors, memoryMiB, addresses } = instance;
  const isOpen = choice.open === id;
  const gib = String(Number((memoryMiB / 1024).toFixed(1)));
  return [
    h(
      'tr',
      { key: id },
      h(
        'td',
        {},
        h(
          'button',
          {
            class: 'plain',
            'aria-expanded': String(isOpen),
            on: { click: () => choose({ open: isOpen ? undefined : id, act: undefined, screen: undefined }) },
          },
          name,
        ),
        h('small', {}, project),
      ),
      h('td', {}, h('span', { class: `chip ${TONES[groupOf(instance)]}` }, task ?? status.toLowerCase())),
      h('td', {}, host ?? say.nowhere),
      h('td', {}, say.size(processors, gib)),
      h('td', {}, addresses.join(', ')),
    ),
    isOpen && h('tr', { key: `open ${id}`, class: 'open' }, h('td', { colspan: 5 }, acts(instance, view))),
  ];
}

function possible(instance: Instance): readonly InstanceAct[] {
  const group = groupOf(instance);
  if (group === 'runs') return ['stop', 'restart', ...(instance.pin ? [] : (['move'] as const)), 'snapshot'];
  return group === 'stopped' ? ['start', 'snapshot'] : [];
}

function acts(instance: Instance, view: InstancesView): Element {
  const { choice, choose, act, mayAct, texts } = view;
  const { instances: say } = texts;
  const chosen = choice.act;
  if (chosen !== undefined) {
    return h(
      'div',
      { class: 'plan', role: 'group', key: chosen },
      h('p', {}, say.asks[chosen](instance.name)),
      h('button', { class: 'main', on: { click: () => act(instance, chosen) } }, say.yes),
      h('button', { on: { click: () => choose({ act: undefined }) } }, say.no),
    );
  }
  return h(
    'div',
    { class: 'plan', key: 'acts' },
    instance.pin !== undefined && h('p', { key: 'pin', class: 'small soft' }, say.pins[instance.pin]),
    possible(instance).map((each) =>
      h('button', { key: each, disabled: !mayAct, on: { click: () => choose({ act: each }) } }, say.acts[each]),
    ),
    groupOf(instance) === 'runs' && screen(instance, view),
    !mayAct && h('p', { class: 'small soft' }, say.lookOnly),
    h('p', { class: 'small soft' }, `${instance.flavor} · ${instance.id}`),
  );
}

/** A window that a page opens by itself, after it has waited for Nova, browsers take for an advertisement. */
function screen(instance: Instance, { choice, mayAct, askScreen, texts }: InstancesView): Element {
  const { instances: say } = texts;
  if (choice.screen !== undefined)
    return h('a', { key: 'link', href: choice.screen, target: '_blank', rel: 'noreferrer' }, say.openScreen);
  return h('button', { key: 'screen', disabled: !mayAct, on: { click: () => askScreen(instance) } }, say.screen);
}
