// A repair or a drill: the buttons that begin one, and above every screen what it would do, how far it is, how it ended.
import type { JobProgress } from '../contract/job.ts';
import type { DrillOffer, Task } from '../contract/task.ts';
import { marked } from '../marked.ts';
import type { Texts } from '../texts/en.ts';
import { timeOf } from '../time.ts';
import { h } from '../view.ts';
import type { Child, Element } from '../view.ts';

export interface TaskView {
  readonly task: Task | null;
  readonly mayAct: boolean;
  readonly twins: boolean;
  readonly repair: () => void;
  readonly drill: (name: string) => void;
  readonly answer: (agreed: boolean) => void;
  readonly putAway: () => void;
  readonly texts: Texts;
}

const TONES = { looks: '', asks: 'mind', works: '', done: 'good', left: 'mind' } as const;

export function isUnderWay(job: JobProgress | null): boolean {
  return job !== null && job.state !== 'done' && job.state !== 'left';
}

export function repairButton({ task, mayAct, repair, texts }: TaskView): Element | false {
  const disabled = isUnderWay(task);
  return mayAct && h('button', { class: 'repair', key: 'repair', disabled, on: { click: repair } }, texts.task.repair);
}

export function drillChoice(offer: DrillOffer | undefined, { task, mayAct, drill, texts }: TaskView): Element | false {
  if (!mayAct || offer === undefined) return false;
  const { task: say } = texts;
  const submit = (event: Event): void => {
    event.preventDefault();
    drill((event.target as HTMLFormElement).querySelector('select')?.value ?? '');
  };
  const options = offer.drills.map(({ name, title }) => h('option', { value: name }, texts.drills[name] ?? title));
  return h(
    'form',
    { class: 'finder', key: 'drill', on: { submit } },
    h('select', { required: true, 'aria-label': say.which }, h('option', { value: '' }, say.which), options),
    h('button', { disabled: isUnderWay(task) }, say.drill),
  );
}

export function taskCard(task: Task, view: TaskView): Element {
  const { drill, state, plan } = task;
  const { task: say, happened, drills, map } = view.texts;
  const title =
    drill === null ? happened.commands['recover'] : `${happened.commands['drill']}: ${drills[drill] ?? drill}`;
  const ending = drill === null ? say[plan === null ? 'nothing' : 'repaired'] : say.passed;
  return jobCard({ ...task, key: 'begun', title: title ?? '' }, view.texts, [
    state === 'asks' && plan !== null && question(task, plan, view),
    state === 'done' && h('p', {}, ending),
    !isUnderWay(task) && h('p', { key: 'close' }, h('button', { on: { click: view.putAway } }, map.close)),
  ]);
}

/** Of anything that asks first. */
export function jobCard(
  { key, title, at, by, state, said, trouble }: JobProgress & { readonly key: string; readonly title: string },
  { job: say, happened, locale }: Texts,
  more: Child,
): Element {
  return h(
    'section',
    { class: 'card task', key, role: 'status' },
    h('p', {}, h('b', {}, title), ' ', h('span', { class: `chip ${TONES[state]}` }, say[state])),
    h('p', { class: 'small soft' }, `${timeOf(at, locale)} · ${happened.by(by)}`),
    state === 'works' && said.length > 0 && h('pre', {}, said.join('\n')),
    trouble !== null && h('p', { class: 'trouble' }, marked(trouble)),
    more,
  );
}

function question(
  { drill }: Task,
  { found, steps, warnings }: NonNullable<Task['plan']>,
  { mayAct, twins, answer, texts }: TaskView,
): Element {
  const { task: say, instances } = texts;
  return h(
    'div',
    { class: 'plan', role: 'group', key: 'question' },
    found.length > 0 && h('details', {}, h('summary', {}, say.found), h('pre', {}, found.join('\n'))),
    steps.map((step) => h('p', {}, step)),
    warnings.map((warning) => h('p', { class: 'trouble' }, warning)),
    drill !== null && !twins && h('p', { class: 'trouble' }, say.real),
    h('button', { class: 'main', key: 'yes', disabled: !mayAct, on: { click: () => answer(true) } }, instances.yes),
    h('button', { key: 'no', disabled: !mayAct, on: { click: () => answer(false) } }, instances.no),
  );
}
