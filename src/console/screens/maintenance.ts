// Maintenance on the screen "Servers": what can be done with one, what waits for updates, what an order would do before it is
// given, and how far it has come.
import type { HostWork } from '../../model/operator-act.ts';
import type { HostLook } from '../contract/hosts.ts';
import type { MaintenancePlan, MaintenanceTask, Waiting } from '../contract/maintenance.ts';
import { marked } from '../marked.ts';
import type { Texts } from '../texts/en.ts';
import { timeOf } from '../time.ts';
import { h } from '../view.ts';
import type { Child, Element } from '../view.ts';

export interface MaintenanceView {
  readonly mayAct: boolean;
  /** What an order would do, once it was asked for. */
  readonly plan: MaintenancePlan | undefined;
  /** `asking`: it takes a while. */
  readonly waits: Waiting | 'asking' | undefined;
  readonly askPlan: (work: HostWork, hosts: readonly string[]) => void;
  readonly leavePlan: () => void;
  readonly askWaiting: () => void;
  readonly begin: (work: HostWork, hosts: readonly string[], stopInstances?: boolean) => void;
  readonly texts: Texts;
}

/** What can be done with one server. */
export function hostWorks({ name, isOut }: HostLook, task: MaintenanceTask | null, view: MaintenanceView): Element {
  const { plan, mayAct, askPlan, begin, texts } = view;
  const { maintenance: say } = texts;
  if (plan !== undefined && isAbout(plan, name)) return planned(plan, view);
  const disabled = !mayAct || isRunning(task);
  return h(
    'div',
    { class: 'plan', key: 'maintenance' },
    isOut && h('p', {}, say.isOut),
    isOut
      ? h('button', { key: 'return', disabled, on: { click: () => begin('return', [name]) } }, say.acts.return)
      : (['update', 'reboot', 'leave'] as const).map((work) =>
          h('button', { key: work, disabled, on: { click: () => askPlan(work, [name]) } }, say.acts[work]),
        ),
    !mayAct && h('p', { class: 'small soft' }, texts.instances.lookOnly),
  );
}

function isAbout({ hosts }: MaintenancePlan, name: string): boolean {
  return hosts.length === 1 && hosts[0]?.host === name;
}

function isRunning(task: MaintenanceTask | null): boolean {
  return task !== null && task.now !== null;
}

/** Above the list: what is being done, and updates for all. `open`: the server whose plan is shown with it. */
export function maintenanceCards(
  task: MaintenanceTask | null,
  open: string | undefined,
  view: MaintenanceView,
): readonly Child[] {
  const { plan, mayAct, waits } = view;
  const isElsewhere = plan !== undefined && open !== undefined && isAbout(plan, open);
  return [
    task !== null && progress(task, view.texts),
    mayAct &&
      !isRunning(task) &&
      h(
        'div',
        {
          class: waits === undefined && (plan === undefined || isElsewhere) ? 'updates' : 'card updates',
          key: 'updates',
        },
        plan !== undefined && !isElsewhere ? planned(plan, view) : updates(view),
      ),
  ];
}

function updates({ waits, askWaiting, askPlan, texts }: MaintenanceView): readonly Child[] {
  const { maintenance: say } = texts;
  if (waits === undefined) return [h('button', { key: 'look', on: { click: askWaiting } }, say.look)];
  if (waits === 'asking') return [h('p', { role: 'status', key: 'asking' }, say.asking)];
  const due = waits.hosts.filter(({ updates: some, kernel }) => some.length > 0 || kernel !== null);
  const silent = waits.hosts.filter(({ unread }) => unread !== null);
  const names = due.map(({ host }) => host);
  return [
    due.length === 0 && silent.length === 0 && h('p', { key: 'none' }, say.noUpdates),
    h(
      'ul',
      { class: 'rows', key: 'due' },
      due.map(({ host, updates: some, kernel }) =>
        h(
          'li',
          {},
          h('span', { class: 'name' }, h('b', {}, host), some.length > 0 && h('small', {}, few(some))),
          some.length > 0 && h('span', { class: 'chip' }, say.updates(some.length)),
          kernel !== null && h('span', { class: 'chip mind' }, say.kernel(kernel)),
        ),
      ),
      silent.map(({ host, unread }) => h('li', {}, h('span', { class: 'name' }, host), say.unread(unread ?? ''))),
    ),
    due.length > 0 &&
      h(
        'button',
        { class: 'main', key: 'all', on: { click: () => askPlan('update', names) } },
        say.updateAll(due.length),
      ),
  ];
}

function few(names: readonly string[]): string {
  return names.length > 6 ? `${names.slice(0, 5).join(', ')}, …` : names.join(', ');
}

function planned({ work, hosts }: MaintenancePlan, { begin, leavePlan, texts }: MaintenanceView): Element {
  const { maintenance: say, instances, capabilities, list } = texts;
  const names = hosts.map(({ host }) => host);
  const stuck = hosts.some(({ refusal, pinned }) => refusal !== null || pinned.length > 0);
  return h(
    'div',
    { class: 'plan', role: 'group', key: 'plan' },
    h('p', {}, h('b', {}, say.asks[work](list(names)))),
    hosts.length > 1 && h('p', {}, say.inTurn),
    hosts.map(({ host, instances: running, refusal, pinned, obstacles, cpuWarning, lost }) => [
      running.length > pinned.length &&
        h('p', {}, say[refusal === null ? 'move' : 'stuck'](host, running.length - pinned.length)),
      [...pinned, ...obstacles, cpuWarning].map((text) => text !== null && h('p', { class: 'trouble' }, text)),
      lost.length > 0 &&
        h('p', { class: 'trouble' }, say.lost(host, list(lost.map((capability) => capabilities[capability])))),
    ]),
    h('p', { class: 'small soft' }, say.how),
    stuck
      ? h('button', { key: 'stop', on: { click: () => begin(work, names, true) } }, say.stopThem)
      : h('button', { class: 'main', key: 'yes', on: { click: () => begin(work, names) } }, instances.yes),
    h('button', { key: 'no', on: { click: leavePlan } }, instances.no),
  );
}

function progress({ work, hosts, at, by, steps, now, trouble }: MaintenanceTask, texts: Texts): Element {
  const { maintenance: say, happened, list, locale } = texts;
  const result = now !== null ? 'running' : trouble === null ? 'ok' : 'failed';
  const tone = { running: '', ok: 'good', failed: 'mind' }[result];
  const named = (host: string, step: string): string => `${host}: ${say.steps[step] ?? step}`;
  const [host = '', ...doing] = (now ?? '').split(': ');
  return h(
    'section',
    { class: 'card task', key: 'task', role: 'status' },
    h(
      'p',
      {},
      h('b', {}, `${say.acts[work]}: ${list(hosts)}`),
      ' ',
      h('span', { class: `chip ${tone}` }, happened.results[result]),
    ),
    h('p', { class: 'small soft' }, `${timeOf(at, locale)} · ${happened.by(by)}`),
    // Of what went well the journal is enough.
    result !== 'ok' &&
      h(
        'ol',
        { class: 'steps' },
        steps.map(({ host: on, step, ok, detail }) =>
          h('li', { class: ok ? 'done' : 'broken' }, named(on, step), detail !== null && h('small', {}, ` ${detail}`)),
        ),
        now !== null && h('li', {}, now === '' ? say.begins : named(host, doing.join(': '))),
      ),
    trouble !== null && h('p', { class: 'trouble' }, marked(trouble)),
  );
}
