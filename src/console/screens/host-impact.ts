// What the loss of a server would cost: one line for the services, then its running instances by outcome.
// Without data from the cloud, the line also covers instances, as predicted from the spec.
import { NAMED_INSTANCES } from '../contract/evacuation.ts';
import type { Evacuation } from '../contract/evacuation.ts';
import type { Effect } from '../contract/now.ts';
import type { Texts } from '../texts/en.ts';
import { h } from '../view.ts';
import type { Child } from '../view.ts';
import { costWords, outcomesOn } from '../words.ts';

interface Impact {
  /** Several: similar servers that share a card. */
  readonly names: readonly string[];
  readonly effects: readonly Effect[];
  readonly evacuation: Evacuation | undefined;
}

export function hostImpact({ names, effects, evacuation }: Impact, texts: Texts): readonly Child[] {
  const { evacuation: say } = texts;
  const groups = outcomesOn(evacuation?.hosts.filter(({ name }) => names.includes(name)) ?? []);
  if (groups.length === 0) return [h('p', {}, costWords(effects, texts).text)];
  const services = effects.filter(({ capability }) => capability !== 'instance-survival');
  return [
    services.length > 0 && h('p', {}, costWords(services, texts).text),
    h('p', {}, names.length === 1 ? say.onHost : say.onHosts),
    ...groups.map(({ outcome, count, names: instances }) =>
      h(
        'details',
        { class: 'outcome', key: outcome },
        h(
          'summary',
          {},
          h('span', { class: `chip ${outcome === 'reboots' ? 'mind' : 'bad'}` }, count),
          ` ${say.outcomes[outcome]}`,
        ),
        h(
          'p',
          { class: 'small soft' },
          texts.list([
            ...instances.slice(0, NAMED_INSTANCES),
            ...(count > NAMED_INSTANCES ? [texts.alerts.more(count - NAMED_INSTANCES)] : []),
          ]),
        ),
      ),
    ),
  ];
}
