// Small parts that several views use.
import { h } from '../../console/view.ts';
import type { Child, Element } from '../../console/view.ts';
import type { DesktopState } from '../../model/portal.ts';
import type { Problem } from './browser.ts';
import type { App, Question } from './state.ts';
import type { Texts } from './texts.ts';

export interface View {
  readonly app: App;
  readonly t: Texts;
}

interface ButtonOptions {
  readonly class?: string;
  /** For screen readers, where many buttons have the same text. */
  readonly about?: string;
  readonly isOff?: boolean;
}

const TONES: Readonly<Partial<Record<DesktopState, string>>> = { running: 'good', off: '', broken: 'bad' };

/** A disabled button would lose the keyboard's focus, so it only says that it is. */
export function button(text: string, press: () => unknown, options: ButtonOptions = {}): Element {
  const { about, isOff = false } = options;
  const attributes = {
    type: 'button',
    class: options.class,
    'aria-label': about && `${text}: ${about}`,
    'aria-disabled': isOff ? 'true' : undefined,
  };
  return h('button', { ...attributes, on: { click: () => void (isOff || press()) } }, text);
}

export function stateChip(t: Texts, state: DesktopState): Element {
  return h('span', { class: `chip ${TONES[state] ?? 'mind'}` }, t.states[state]);
}

export function monitor(state: DesktopState): Element {
  return h(
    'svg',
    { class: `monitor ${state}`, viewBox: '0 0 96 76', 'aria-hidden': 'true' },
    h('rect', { class: 'glass', x: 3, y: 3, width: 90, height: 58, rx: 6 }),
    h('rect', { class: 'window', x: 14, y: 14, width: 40, height: 28, rx: 3 }),
    h('rect', { class: 'window', x: 44, y: 26, width: 38, height: 25, rx: 3 }),
    h('path', {
      class: 'case',
      d: 'M9 3h78a6 6 0 0 1 6 6v46a6 6 0 0 1-6 6H9a6 6 0 0 1-6-6V9a6 6 0 0 1 6-6zM48 61v12M32 73h32',
    }),
  );
}

export function trouble(t: Texts, problem: Problem | undefined): Child {
  return problem !== undefined && h('p', { key: problem, class: 'trouble', role: 'alert' }, t.problems[problem]);
}

/** Cancel comes first, so it has the focus when there is no field. */
export function questionDialog({ t }: View, { title, text, confirm, field, confirmed }: Question): Element {
  const close = (): void => document.querySelector('dialog')?.close();
  const submit = (event: Event): void => {
    event.preventDefault();
    const typed = document.querySelector<HTMLInputElement>('dialog input')?.value ?? '';
    close();
    confirmed(typed);
  };
  const input = { pattern: '[ -~]*', maxlength: 1000, autocomplete: 'off', spellcheck: 'false', title: text };
  return h(
    'dialog',
    { key: 'question', class: 'card', 'aria-labelledby': 'question', 'aria-describedby': 'consequence' },
    h(
      'form',
      { on: { submit } },
      h('h2', { id: 'question' }, title),
      h('p', { id: 'consequence' }, text),
      field !== undefined && h('label', {}, field, h('input', input)),
      h(
        'div',
        { class: 'actions' },
        button(t.cancel, close),
        h('button', { class: field === undefined ? 'danger' : 'main' }, confirm),
      ),
    ),
  );
}
