// Above the instances of a cluster with scheduled backups: their ages, problems first, and a restore beside the original.
import { needsAttention } from '../../model/scheduled-backups.ts';
import type { BackupSubject } from '../../model/scheduled-backups.ts';
import type { Backups } from '../contract/backups.ts';
import type { Texts } from '../texts/en.ts';
import { secondsBetween } from '../time.ts';
import { h } from '../view.ts';
import type { Child, Element } from '../view.ts';

export interface BackupsView {
  readonly known: Backups | undefined;
  readonly now: string;
  /** What is typed into the search. */
  readonly words: string;
  /** The id of what would be restored, before that is confirmed. */
  readonly asked: string | undefined;
  readonly mayAct: boolean;
  readonly ask: (id: string | undefined) => void;
  readonly restore: (id: string) => void;
  readonly texts: Texts;
}

const SHOWN = 30;

export function backupsSection(view: BackupsView): Child {
  const { known, words, texts } = view;
  const { backups: say } = texts;
  if (known === undefined || known.state === 'not-kept') return false;
  if (known.state === 'silent') return h('p', { key: 'backups', class: 'small soft' }, say.silent(known.why ?? ''));
  const { subjects, restore, retentionHeldSince } = known;
  const errors = retentionHeldSince === null ? known.errors : [say.held, ...known.errors];
  const troubles = errors.length + subjects.filter(needsAttention).length;
  const well = lastScheduledBackup(known) === undefined ? ['mind', say.noneYet] : ['good', say.current];
  const [tone, verdict] = troubles > 0 ? ['bad', say.troubles(troubles)] : well;
  const gaps = subjects.filter(({ notCovered }) => notCovered !== null).length;
  const rank = (each: BackupSubject): number => (needsAttention(each) ? 0 : each.notCovered === null ? 2 : 1);
  const found = subjects
    .filter(({ id, name, project }) => `${id} ${name} ${project}`.toLowerCase().includes(words.trim().toLowerCase()))
    .toSorted((a, b) => rank(a) - rank(b));
  const head = Object.values(say.columns).map((name) => h('th', { scope: 'col' }, name));
  const body = found.slice(0, SHOWN).map((each) => rows(each, view));
  return h(
    'details',
    { key: 'backups', class: 'card backups' },
    h(
      'summary',
      {},
      `${say.title} `,
      h('span', { class: `chip ${tone}` }, verdict),
      gaps > 0 && h('span', { class: 'chip mind' }, say.gaps(gaps)),
    ),
    errors.map((error) => h('p', { key: error, class: 'trouble' }, error)),
    restore !== null &&
      h('p', { key: 'restore', role: 'status' }, say.states[restore.state](restore.name, restore.detail)),
    h('table', { key: 'table' }, h('thead', {}, h('tr', {}, head, h('td', {}))), h('tbody', {}, body)),
    h(
      'p',
      { key: 'more', class: 'small soft' },
      found.length > SHOWN && `${say.hidden(found.length - SHOWN)} `,
      `${say.more} `,
      h('code', {}, 'hastack backups restore'),
    ),
  );
}

/** The time that `hastack status` gives as the last backup (report.py). */
export function lastScheduledBackup({ subjects }: Backups): string | undefined {
  return subjects
    .flatMap(({ backedUp, notCovered }) => (backedUp === null || notCovered !== null ? [] : [backedUp]))
    .toSorted()
    .at(-1);
}

function rows(subject: BackupSubject, view: BackupsView): readonly Child[] {
  const { id, kind, name, project, backup, consistency, notCovered } = subject;
  const { backups: say } = view.texts;
  const age = (time: string | null, isOld: boolean): Element =>
    h(
      'span',
      { class: isOld && 'chip bad' },
      time === null ? say.never : say.age(Math.floor(secondsBetween(time, view.now) / 3600)),
    );
  const remark = (text: string | null, tone = 'failed'): Child => text !== null && h('small', { class: tone }, text);
  const disabled = !view.mayAct || view.known?.restore?.state === 'running';
  const button = h('button', { disabled, on: { click: () => view.ask(id) } }, say.restore);
  return [
    h(
      'tr',
      { key: id },
      h('td', {}, name || id, h('small', {}, [project, say.kinds[kind]].filter(Boolean).join(' · '))),
      h(
        'td',
        {},
        age(subject.backedUp, subject.backupIsOld),
        remark(consistency && say.consistency[consistency], 'soft'),
        remark(subject.error),
        remark(notCovered && say.notCovered(notCovered), 'soft'),
      ),
      h('td', {}, kind === 'instance' && age(subject.proven, subject.proofIsOld), remark(subject.proofError)),
      h('td', {}, backup !== null && kind !== 'control-plane' && button),
    ),
    view.asked === id && h('tr', { key: `ask ${id}` }, h('td', { colspan: 4 }, question(subject, view))),
  ];
}

function question({ id, name }: BackupSubject, { ask, restore, texts }: BackupsView): Element {
  return h(
    'div',
    { class: 'plan', role: 'group' },
    h('p', {}, texts.backups.ask(name || id)),
    h('button', { class: 'main', on: { click: () => restore(id) } }, texts.instances.yes),
    h('button', { on: { click: () => ask(undefined) } }, texts.instances.no),
  );
}
