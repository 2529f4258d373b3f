// "Proof": what was tried and not only configured. Drills with what was predicted beside what was measured, and their trend;
// backups, and whether one could be restored.
import { needsAttention } from '../../model/scheduled-backups.ts';
import type { Backups } from '../contract/backups.ts';
import type { Drill, Probe, Proof } from '../contract/proof.ts';
import type { Texts } from '../texts/en.ts';
import { daysUntil } from '../time.ts';
import { h } from '../view.ts';
import type { Child, Element } from '../view.ts';
import { lastScheduledBackup } from './backups.ts';

const DAY_OLD = { backup: 1, restore: 35, drill: 90 };

/** `scheduled` is undefined until the hosts have been asked. */
export type Proofs = Proof & { readonly scheduled: Backups | undefined };

interface Tile {
  readonly value: string;
  readonly mind: boolean;
  readonly how: string;
}

/** `choice`: of a drill to make now. */
export function proofScreen(
  proof: Proofs,
  { now, choice }: { readonly now: string; readonly choice: Child },
  texts: Texts,
): readonly Child[] {
  const { proof: say } = texts;
  return [
    h('section', { key: 'title' }, h('h1', {}, say.title)),
    proofTiles(proof, now, texts),
    choice,
    h(
      'section',
      { key: 'drills', class: 'drills' },
      proof.drills.toSorted((a, b) => (lastOf(a) < lastOf(b) ? 1 : -1)).map((each) => drill(each, now, texts)),
    ),
  ];
}

function lastOf({ trend }: Drill): string {
  return trend.at(-1)?.at ?? '';
}

/** How old what was proved is, and what helps when it is too old; on the first screen too. */
export function proofTiles(proof: Proofs, now: string, texts: Texts): Element {
  const { restore, drills } = proof;
  const { proof: say } = texts;
  const passed = drills.filter(({ trend }) => trend.at(-1)?.verdict === 'pass').length;
  const newest = drills.map(lastOf).toSorted().at(-1) ?? null;
  const old = (moment: string | null, days: number): boolean => moment === null || daysUntil(now, moment) > days;
  const tile = (name: string, { value, mind, how }: Tile): Element =>
    h(
      'li',
      { class: `card tile ${mind ? 'mind' : ''}` },
      h('span', { class: 'small soft' }, name),
      h('b', {}, value),
      mind && h('span', { class: 'small soft' }, how),
    );
  return h(
    'ul',
    { class: 'tiles', key: 'proof' },
    tile(say.backup, backupTile(proof, now, texts)),
    tile(say.restore, { value: age(restore, now, texts), mind: old(restore, DAY_OLD.restore), how: say.howRestore }),
    tile(say.drills, {
      value: drills.length === 0 ? say.never : `${say.ratio(passed, drills.length)}, ${age(newest, now, texts)}`,
      mind: old(newest, DAY_OLD.drill) || passed < drills.length,
      how: say.howDrill,
    }),
  );
}

/** The newer of this machine's last backup and the hosts' scheduled one. */
function backupTile({ backup, scheduled }: Proofs, now: string, texts: Texts): Tile {
  const { unknown, how } = texts.backups;
  if (scheduled?.state === 'not-kept') {
    const mind = backup === null || daysUntil(now, backup) > DAY_OLD.backup;
    return { value: age(backup, now, texts), mind, how: texts.proof.howBackup };
  }
  if (scheduled?.state !== 'known') return { value: unknown, mind: scheduled !== undefined, how };
  const last = [backup ?? [], lastScheduledBackup(scheduled) ?? []].flat().toSorted().at(-1) ?? null;
  const mind = last === null || scheduled.errors.length > 0 || scheduled.subjects.some(needsAttention);
  return { value: age(last, now, texts), mind, how };
}

function age(moment: string | null, now: string, { proof: say }: Texts): string {
  if (moment === null) return say.never;
  const days = daysUntil(now, moment);
  return days < 1 ? say.today : say.ago(days);
}

function drill({ name, title, twins, trend, last }: Drill, now: string, texts: Texts): Element {
  const { proof: say, happened, duration } = texts;
  const newest = trend.at(-1);
  if (newest === undefined) return h('article');
  const tone = { pass: 'good', fail: 'bad', inconclusive: 'mind', refused: 'mind' }[newest.verdict];
  return h(
    'article',
    { class: 'card drill', key: `${name} ${String(twins)}` },
    h(
      'header',
      {},
      h('h3', {}, texts.drills[name.split(':')[0] ?? name] ?? title),
      h('span', { class: `chip ${tone}` }, say.verdicts[newest.verdict]),
      twins && h('span', { class: 'chip' }, say.twins),
      h(
        'span',
        { class: 'small soft' },
        last === null ? name : `${name} · ${last.target}`,
        ` · ${age(newest.at, now, texts)}`,
      ),
    ),
    newest.verdict !== 'pass' && last !== null && h('p', {}, last.reason),
    last === null
      ? h('p', {}, `${say.measured}: ${duration(newest.longest)}`)
      : h(
          'ul',
          { class: 'probes' },
          last.probes.map((probe) => measured(probe, texts)),
        ),
    h(
      'footer',
      {},
      trendBars(trend),
      h('span', { class: 'small soft' }, say.trend(trend.length)),
      last !== null && h('a', { href: `/reports/${last.run}`, target: '_blank' }, happened.report),
    ),
  );
}

function measured({ name, does, measured: seconds, predicted, limit, lostWrites }: Probe, texts: Texts): Element {
  const { proof: say, duration } = texts;
  const most = Math.max(seconds, predicted?.high ?? 0, limit ?? 0) * 1.04 || 1;
  const x = (value: number): number => (value / most) * 100;
  const isOver = limit !== null && seconds > limit;
  return h(
    'li',
    { key: name, title: does },
    h('span', {}, `${say.without[name]} `, h('b', {}, seconds < 0.1 ? say.hardly : duration(seconds))),
    lostWrites > 0 && h('b', { class: 'lostwrites' }, say.lostWrites(lostWrites)),
    (predicted ?? limit) !== null &&
      h(
        'svg',
        { viewBox: '0 0 100 8', preserveAspectRatio: 'none', 'aria-hidden': 'true' },
        h('rect', { class: 'rail', x: 0, y: 3, width: 100, height: 2 }),
        predicted !== null &&
          h('rect', {
            class: 'predicted',
            x: x(predicted.low),
            y: 1,
            width: Math.max(0.8, x(predicted.high - predicted.low)),
            height: 6,
          }),
        h('rect', {
          class: isOver ? 'value over' : 'value',
          x: Math.max(0, x(seconds) - 0.5),
          y: 0,
          width: 1,
          height: 8,
        }),
      ),
    predicted !== null &&
      h(
        'small',
        { class: 'soft' },
        `${say.predicted}: ${say.range(duration(predicted.low), duration(predicted.high))}`,
      ),
  );
}

/** A bar for each run, the newest on the right. */
function trendBars(trend: Drill['trend']): Element {
  const most = Math.max(...trend.map(({ longest }) => longest), 0.1);
  return h(
    'svg',
    {
      viewBox: `0 0 ${trend.length * 6} 24`,
      class: 'trend',
      'aria-hidden': 'true',
      width: trend.length * 6,
      height: 24,
    },
    trend.map(({ longest, verdict }, index) => {
      const height = Math.max(2, (longest / most) * 24);
      return h('rect', { class: verdict, x: index * 6, y: 24 - height, width: 4, height, rx: 1 });
    }),
  );
}
