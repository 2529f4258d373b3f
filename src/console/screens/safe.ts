// "Safe?": one answer, then what the loss of each server would cost now, what is not well, how much may still fail.
import type { Evacuation } from '../contract/evacuation.ts';
import type { Effect, HostNow, Now, Verdict } from '../contract/now.ts';
import type { Texts } from '../texts/en.ts';
import { marked } from '../marked.ts';
import { daysUntil, momentOf } from '../time.ts';
import { h } from '../view.ts';
import type { Child, Element } from '../view.ts';
import { costWords, hostGroups, instancesAtRisk, verdictWords } from '../words.ts';
import type { HostGroup } from '../words.ts';
import { alertsCard } from './alerts.ts';
import { hostImpact } from './host-impact.ts';

type Tone = 'good' | 'mind' | 'bad' | 'mute';

const TONES: Readonly<Record<Verdict, Tone>> = {
  safe: 'good',
  exposed: 'mind',
  'part-lost': 'mind',
  lost: 'bad',
  'no-address': 'bad',
  asking: 'mute',
  silent: 'bad',
};

const BROKEN: readonly Verdict[] = ['part-lost', 'lost', 'no-address'];

/** Drawn in a box of 24. */
const SIGNS: Readonly<Record<Tone, string>> = {
  good: 'M12 3l7 3v5c0 4.8-3 8.3-7 10-4-1.700-7-5.200-7-10V6zM9 12l2.200 2.200L15.500 10',
  mind: 'M12 4l9 16H3zM12 10v4M12 17v.01',
  bad: 'M12 3a9 9 0 100 18 9 9 0 000-18zM9 9l6 6M15 9l-6 6',
  mute: 'M12 3a9 9 0 100 18 9 9 0 000-18zM12 7v5l3 2',
};

interface Known {
  readonly now: Now;
  readonly evacuation: Evacuation | undefined;
}

/** `proof`: how old what was proved is. `repair`: the button, for when something is not well. */
export function safeScreen(
  known: Known,
  texts: Texts,
  { proof, repair }: { readonly proof: Element; readonly repair: Child },
): readonly Child[] {
  const { now } = known;
  const ill = now.hosts.filter(({ problems }) => problems.length > 0);
  return [
    verdict(known, texts, (ill.length > 0 || BROKEN.includes(now.verdict)) && repair),
    alertsCard(now, texts),
    ...(ill.length === 0 ? [] : [illHosts(ill, texts)]),
    hosts(known, texts),
    proof,
    spare(now, texts),
    lifetimes(now, texts),
  ];
}

function verdict({ now, evacuation }: Known, texts: Texts, repair: Child): Element {
  const { title, lines } = verdictWords(now, texts, evacuation);
  const tone = now.verdict === 'safe' && instancesAtRisk(evacuation) > 0 ? 'mind' : TONES[now.verdict];
  return h(
    'section',
    { class: `verdict ${tone}`, 'aria-live': 'polite', key: 'verdict' },
    h(
      'span',
      { class: 'sign', 'aria-hidden': 'true' },
      h('svg', { viewBox: '0 0 24 24' }, h('path', { d: SIGNS[tone] })),
    ),
    h('h1', {}, title),
    h(
      'ul',
      {},
      lines.map((line) => h('li', {}, line)),
    ),
    repair,
  );
}

function illHosts(ill: readonly HostNow[], texts: Texts): Element {
  const rows = ill.flatMap(({ name, problems: own }) =>
    own.map(({ component, title, check, detail }) =>
      h(
        'li',
        {},
        h(
          'span',
          { class: 'name' },
          h('b', {}, name),
          ` · ${texts.components[component] ?? title}`,
          h('small', {}, `${check}: ${detail}`),
        ),
      ),
    ),
  );
  return h(
    'section',
    { class: 'card', key: 'problems' },
    h(
      'div',
      { class: 'head' },
      h('h2', {}, texts.problems.title),
      h('span', { class: 'chip mind' }, texts.problems.checks(rows.length)),
    ),
    h('ul', { class: 'rows' }, rows),
  );
}

function hosts(known: Known, texts: Texts): Element {
  const trouble = known.evacuation?.trouble ?? null;
  return h(
    'section',
    { key: 'hosts' },
    h('div', { class: 'head' }, h('h2', {}, texts.hosts.title)),
    trouble !== null && h('p', { class: 'small soft', key: 'trouble' }, texts.evacuation.unknown(trouble)),
    h(
      'div',
      { class: 'hosts' },
      hostGroups(known.now.hosts).map((group) => host(group, known, texts)),
    ),
  );
}

const STATE_TONES: Readonly<Record<HostNow['state'], Tone>> = {
  well: 'good',
  ill: 'mind',
  away: 'bad',
  asking: 'mute',
};

function host({ first, names }: HostGroup, { now: { at: now }, evacuation }: Known, texts: Texts): Element {
  const { hosts: say } = texts;
  const { name, state, roles, holds, ifLost, since, reason, outOfUse } = first;
  const cost = costWords(ifLost, texts);
  const isOut = outOfUse !== null;
  const told =
    state === 'away'
      ? [
          !isOut && h('p', {}, say.awaySince(momentOf(since, now, texts.locale))),
          !isOut && h('p', { class: 'small soft' }, reason ?? ''),
        ]
      : [
          ...hostImpact({ names, effects: ifLost, evacuation }, texts),
          holds.length > 0 && h('p', { class: 'small soft' }, say.holds(texts.list(holds))),
          ifLost.length > 0 && why(ifLost, texts),
        ];
  return h(
    'article',
    { class: `card host ${isOut ? 'out' : state === 'well' ? cost.weight : state}`, key: name },
    h(
      'header',
      {},
      h('h3', {}, names.length === 1 ? name : say.alike(name, names.length - 1)),
      h('span', { class: 'small soft' }, texts.list(roles.map((role) => say.roles[role] ?? role))),
      isOut && h('span', { class: 'chip mind' }, say.out),
      !(isOut && state === 'away') && h('span', { class: `chip ${STATE_TONES[state]}` }, say.state[state]),
    ),
    absence(first, now, texts),
    told,
  );
}

/** Who wanted that, and what it costs until the server is back. */
function absence({ name, state, outOfUse }: HostNow, now: string, texts: Texts): readonly Child[] {
  if (outOfUse === null) return [];
  const { since, by, lost, needs } = outOfUse;
  const { hosts: say, maintenance, capabilities, list } = texts;
  return [
    h('p', {}, say.outSince(momentOf(since, now, texts.locale), by)),
    state !== 'away' && h('p', {}, say.mayGo),
    lost.length > 0 && h('p', {}, maintenance.lost(name, list(lost.map((each) => capabilities[each])))),
    needs.length > 0 && h('p', {}, say.needs(list(needs))),
    state === 'away' && lost.length + needs.length === 0 && h('p', {}, say.costless),
  ];
}

/** Every capability that notices, the longest first. */
export function why(effects: readonly Effect[], texts: Texts): Element {
  const weight = ({ effect, seconds }: Effect): number => (effect === 'lost' ? Infinity : seconds);
  const rows = effects
    .toSorted((a, b) => (weight(a) === weight(b) ? 0 : weight(b) - weight(a)))
    .map(({ capability, effect, seconds, why: reason }) =>
      h(
        'tr',
        {},
        h('td', {}, texts.capabilities[capability], h('small', {}, reason)),
        h('td', {}, effect === 'lost' ? texts.hosts.until : texts.duration(seconds)),
      ),
    );
  return h('details', {}, h('summary', {}, texts.hosts.why), h('table', { class: 'why' }, h('tbody', {}, rows)));
}

/** What no one needs, or everybody has for himself, is left out: any number of it may fail. */
function spare({ groups }: Now, texts: Texts): Element {
  const { spare: say } = texts;
  const rows = groups
    .filter(({ members, serving, mayLose }) => members > 1 && (mayLose < serving || serving === 0))
    .toSorted((a, b) => a.mayLose - b.mayLose)
    .map(({ component, title, members, serving, mayLose }) =>
      h(
        'li',
        { key: component },
        h(
          'span',
          { class: 'name' },
          texts.components[component] ?? title,
          h('small', {}, say.serving(serving, members)),
        ),
        members <= 8 &&
          h(
            'span',
            { class: 'pips', 'aria-hidden': 'true' },
            Array.from({ length: members }, (_, index) => h('i', { class: index < serving ? 'on' : 'off' })),
          ),
        h('span', { class: `chip ${mayLose === 0 ? 'mind' : 'good'}` }, say.mayLose(mayLose)),
      ),
    );
  return h(
    'section',
    { class: 'card', key: 'spare' },
    h('div', { class: 'head' }, h('h2', {}, say.title), h('span', { class: 'small soft' }, say.more)),
    h('ul', { class: 'rows many' }, rows),
  );
}

function lifetimes({ lifetimes: all, stateOn, at }: Now, texts: Texts): Element | false {
  const { lifetimes: say } = texts;
  if (all.length === 0 && stateOn === null) return false;
  const rows = all.map(({ name, ends, soon, remedy }) => {
    const days = ends === null ? undefined : daysUntil(ends, at);
    const left = days === undefined ? say.unknown : days < 1 ? say.due : say.days(days);
    return h(
      'li',
      { key: name },
      h('span', { class: 'name' }, say.names[name] ?? name, soon && h('small', {}, marked(remedy))),
      h('span', { class: `chip ${soon ? 'mind' : 'good'}` }, left),
    );
  });
  return h(
    'section',
    { class: 'card', key: 'lifetimes' },
    h('div', { class: 'head' }, h('h2', {}, say.title)),
    h('ul', { class: 'rows' }, rows),
    stateOn !== null && h('p', { class: 'small soft' }, say.elsewhere(stateOn)),
  );
}
