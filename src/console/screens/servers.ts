// "Servers": how busy each is and what failed on it; taking one out of use, with what that would do said first.
import type { HostLook, HostPast, Hosts } from '../contract/hosts.ts';
import type { HostNow, Now } from '../contract/now.ts';
import { momentOf } from '../time.ts';
import { h } from '../view.ts';
import type { Child, Element } from '../view.ts';
import { hostWorks, maintenanceCards } from './maintenance.ts';
import type { MaintenanceView } from './maintenance.ts';
import { pastSection } from './past.ts';
import { replacementCard, replacementOffer } from './replacement.ts';
import type { ReplacementView } from './replacement.ts';

export interface ServersView extends MaintenanceView, ReplacementView {
  readonly now: Now;
  readonly known: Hosts | undefined;
  /** The server that is looked at. */
  readonly open: string | undefined;
  /** The last 30 days of that server. */
  readonly past: HostPast | undefined;
  readonly look: (host: string | undefined) => void;
  /** Nova may put instances there again. */
  readonly use: (host: string) => void;
}

export function serversScreen(view: ServersView): readonly Child[] {
  const { now, known, open, texts } = view;
  const { servers: say } = texts;
  const looks = new Map((known?.hosts ?? []).map((each) => [each.name, each]));
  const head = Object.values(say.columns).map((name) => h('th', { scope: 'col' }, name));
  const trouble = known?.trouble ?? null;
  const replacement = known?.replacement ?? null;
  return [
    h(
      'section',
      { key: 'servers' },
      h('div', { class: 'head' }, h('h1', {}, say.title), h('span', { class: 'soft' }, now.hosts.length)),
      trouble !== null && h('p', { class: 'trouble', role: 'alert' }, say.cloud(trouble)),
      replacement !== null && replacementCard(replacement, view),
      maintenanceCards(known?.task ?? null, open, view),
      h(
        'div',
        { class: 'card list servers' },
        h(
          'table',
          { class: 'fit' },
          h('thead', {}, h('tr', {}, head)),
          h(
            'tbody',
            {},
            now.hosts.map((host) => rows(host, looks.get(host.name), view)),
          ),
        ),
      ),
    ),
  ];
}

function rows(host: HostNow, known: HostLook | undefined, view: ServersView): readonly Child[] {
  const { texts, open, look } = view;
  const { hosts } = texts;
  const { name, roles, state } = host;
  const isOpen = open === name;
  const isOut = known?.isOut === true;
  const tone = { well: '', ill: 'mind', away: isOut ? '' : 'bad', asking: '' }[state];
  return [
    h(
      'tr',
      { key: name },
      h(
        'td',
        {},
        h(
          'button',
          { class: 'plain', 'aria-expanded': String(isOpen), on: { click: () => look(isOpen ? undefined : name) } },
          name,
        ),
        h('small', {}, texts.list(roles.map((role) => hosts.roles[role] ?? role))),
        tone !== '' && h('span', { class: `chip ${tone}` }, hosts.state[state]),
        isOut && h('span', { class: 'chip mind' }, hosts.out),
      ),
      figures(host, known, view),
    ),
    isOpen &&
      known !== undefined &&
      h('tr', { key: `open ${name}`, class: 'open' }, h('td', { colspan: 6 }, details(host, known, view))),
  ];
}

function figures({ state, since }: HostNow, known: HostLook | undefined, view: ServersView): readonly Child[] {
  const { texts, now } = view;
  const { servers: say } = texts;
  const { columns } = say;
  const use = known?.use ?? undefined;
  const compute = known?.compute ?? undefined;
  const instances = h(
    'td',
    { 'data-label': compute === undefined ? undefined : columns.instances },
    compute === undefined ? '' : String(compute.instances),
    compute?.enabled === false && h('span', { class: 'chip mind' }, say.drained),
  );
  if (use === undefined) {
    const why = state === 'away' ? texts.hosts.awaySince(momentOf(since, now.at, texts.locale)) : say.unknown;
    return [h('td', { colspan: 4, class: 'soft' }, why), instances];
  }
  const fullest = use.disks.toSorted((a, b) => b.used - a.used)[0];
  const gib = (mib: number): string => String(Math.round(mib / 1024));
  return [
    h(
      'td',
      { 'data-label': columns.load },
      gauge(use.load / Math.max(1, use.processors), `${use.load.toFixed(1)} / ${use.processors}`),
    ),
    h(
      'td',
      { 'data-label': columns.memory },
      gauge(use.memoryUsedMiB / Math.max(1, use.memoryMiB), say.gib(gib(use.memoryUsedMiB), gib(use.memoryMiB))),
    ),
    h(
      'td',
      { 'data-label': columns.disk },
      fullest !== undefined && gauge(fullest.used, `${say.percent(fullest.used)} ${fullest.path}`),
    ),
    h(
      'td',
      { 'data-label': columns.up },
      use.upSeconds < 86_400 ? texts.duration(use.upSeconds) : say.days(Math.floor(use.upSeconds / 86_400)),
      use.failedUnits.length > 0 && h('span', { class: 'chip mind' }, say.failed(use.failedUnits.length)),
    ),
    instances,
  ];
}

/** More than nine tenths is too much of anything. */
export function gauge(share: number, text: string): Element {
  const width = Math.min(100, Math.max(0, share * 100));
  return h(
    'span',
    { class: 'gauge' },
    text,
    h(
      'svg',
      { viewBox: '0 0 100 6', preserveAspectRatio: 'none', 'aria-hidden': 'true' },
      h('rect', { class: 'rail', width: 100, height: 6, rx: 1 }),
      h('rect', { class: share > 0.9 ? 'much' : 'some', width, height: 6, rx: 1 }),
    ),
  );
}

function details({ state }: HostNow, known: HostLook, view: ServersView): Element {
  const { servers: say } = view.texts;
  const { name, use, board } = known;
  const fact = (term: string, text: string): readonly Child[] => [h('dt', {}, term), h('dd', {}, text)];
  return h(
    'div',
    { class: 'details' },
    h(
      'dl',
      {},
      use !== null && fact(say.disks, use.disks.map(({ path, used }) => `${path} ${say.percent(used)}`).join(', ')),
      use !== null && use.failedUnits.length > 0 && fact(say.units, use.failedUnits.join(', ')),
      use !== null && fact(say.kernel, use.kernel),
      fact(say.board, say.boards[board]),
    ),
    pastSection(view.past, view.now.at, view.texts),
    known.compute?.enabled === false && !known.isOut && closed(known, view),
    hostWorks(known, view.known?.task ?? null, view),
    // A new machine that is there already answers, and nothing on it is well.
    state !== 'well' && replacementOffer(name, view.known?.replacement ?? null, view),
  );
}

/** Somebody else wanted that. */
function closed({ name, compute }: HostLook, { mayAct, use, texts }: ServersView): Element {
  const { servers: say } = texts;
  return h(
    'div',
    { class: 'plan', key: 'closed' },
    h('p', {}, `${say.drained}: ${compute?.reason ?? ''}`),
    h('button', { disabled: !mayAct, on: { click: () => use(name) } }, say.use),
  );
}
