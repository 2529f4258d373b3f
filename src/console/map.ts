// The map of the cluster, as `simulate` draws it, with how every server is now, and what the loss of the chosen part costs.
import type { Evacuation } from './contract/evacuation.ts';
import type { Effect, HostNow, Now } from './contract/now.ts';
import { hostImpact } from './screens/host-impact.ts';
import { why } from './screens/safe.ts';
import type { Texts } from './texts/en.ts';
import { h } from './view.ts';
import type { Element } from './view.ts';

export interface Chosen {
  /** `host/ctl1`, `rack/r1` */
  readonly element: string;
  /** Absent until the server has answered. */
  readonly effects?: readonly Effect[];
}

interface MapOptions {
  readonly chosen: Chosen | undefined;
  readonly evacuation: Evacuation | undefined;
  readonly texts: Texts;
  readonly choose: (element: string | undefined) => Promise<void>;
}

export function mapSection({ chosen, evacuation, texts, choose }: MapOptions): Element {
  const { map: say } = texts;
  return h(
    'section',
    { class: 'card', key: 'map' },
    h('div', { class: 'head' }, h('h2', {}, say.title), h('span', { class: 'small soft' }, say.how)),
    h(
      'div',
      { 'aria-live': 'polite' },
      chosen?.effects !== undefined &&
        h(
          'div',
          { class: 'chosen', key: chosen.element },
          h(
            'header',
            {},
            h('h3', {}, say.cost(nameOf(chosen.element))),
            h('button', { on: { click: () => void choose(undefined) } }, say.close),
          ),
          hostImpact({ names: [nameOf(chosen.element)], effects: chosen.effects, evacuation }, texts),
          chosen.effects.length > 0 && why(chosen.effects, texts),
        ),
    ),
    h('div', { class: 'mapbox', made: (node) => place(node, choose) }),
  );
}

/** `rack/r1` → `rack r1`; a server is called by its name alone. */
function nameOf(element: string): string {
  return element.replace(/^host\//, '').replace('/', ' ');
}

/** The drawing came with the page. Its parts are buttons from here on. */
function place(node: globalThis.Element, choose: MapOptions['choose']): void {
  const drawing = document.getElementById('map');
  if (!(drawing instanceof HTMLTemplateElement)) return;
  node.append(document.importNode(drawing.content, true));
  for (const part of node.querySelectorAll<SVGElement>('[data-element]')) {
    const { element = '' } = part.dataset;
    const act = (): void => void choose(part.getAttribute('aria-pressed') === 'true' ? undefined : element);
    part.setAttribute('tabindex', '0');
    part.setAttribute('role', 'button');
    part.setAttribute('aria-label', nameOf(element));
    part.addEventListener('click', act);
    part.addEventListener('keydown', (event) => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      act();
    });
  }
}

const STATES: readonly HostNow['state'][] = ['away', 'ill', 'asking'];

/** A box that stands for many servers shows the worst of them. */
export function paintMap({ hosts }: Now, chosen: string | undefined): void {
  const states = new Map(hosts.map(({ name, state }) => [name, state]));
  for (const part of document.querySelectorAll<SVGElement>('.map [data-element]')) {
    const { element = '', hosts: names = element.replace(/^host\//, '') } = part.dataset;
    const own = new Set(names.split(' ').map((name) => states.get(name)));
    const worst = STATES.find((state) => own.has(state));
    for (const state of STATES) part.classList.toggle(state, state === worst);
    part.setAttribute('aria-pressed', String(element === chosen));
  }
}
