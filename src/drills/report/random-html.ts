// The report of a random drill as one HTML file without scripts or assets, drawn from the JSON report alone.
import { escapeMarkup as escape, pageFile, sectionMarkup, tableMarkup } from '../../lib/markup.ts';
import type { InvariantResult, PowerEvent, RandomDrillReport, RoundResult } from '../../model/random-drill.ts';
import { INVARIANT_TITLES, clockText, faultText, powerText } from '../random/text.ts';
import { at, count, duration } from './figures.ts';

const HEADINGS = {
  pass: 'No violation under random faults',
  fail: 'An invariant was violated',
  inconclusive: 'The drill is inconclusive',
};
const TONES: Readonly<Record<InvariantResult['status'], string>> = {
  held: 'good',
  violated: 'bad',
  'not-observed': 'mind',
  'not-applicable': '',
};
const RECOVERY = {
  healthy: { label: 'Healthy after', color: 'good' },
  unhealthy: { label: 'Still unhealthy after', color: 'bad' },
  unknown: { label: 'Stopped waiting for recovery after', color: 'soft' },
};
const STYLE = `
.events li{display:grid;grid-template-columns:3.2rem minmax(0,1fr) 45%;gap:.6rem;align-items:center;padding:.15rem 0;overflow-wrap:anywhere}
.track{height:.8rem;background:var(--mute-bg);border-radius:3px}.track i{display:block;height:100%;min-width:3px;border-radius:3px}
`;

interface Bar {
  readonly from: number;
  readonly to: number;
  readonly text: string;
  readonly color: string;
}

export function randomHtmlReport(report: RandomDrillReport): string {
  const { rounds, power } = report;
  const invariants = report.invariants.map(({ name, status, detail }) => [
    INVARIANT_TITLES[name],
    `<span class="chip ${TONES[status]}">${status.replace('-', ' ')}</span>`,
    escape(detail),
  ]);
  const roundOf = (event: PowerEvent) => rounds.findLast(({ from }) => from <= event.at) ?? rounds[0];
  const versions = Object.entries(report.versions).map((entry) => entry.map(escape));
  const timelines = rounds.map((round) =>
    roundMarkup(
      round,
      power.filter((event) => roundOf(event) === round),
    ),
  );
  return pageFile({
    title: `Random drill of ${report.cluster}: ${report.verdict}`,
    about: `Random drill on the twins of ${report.cluster}`,
    heading: HEADINGS[report.verdict],
    lead: `Seed ${report.seed}: ${report.reason} · started ${report.startedAt} · run ${report.runId}`,
    style: STYLE,
    body: [
      sectionMarkup('Invariants', tableMarkup(['Invariant', 'Result', 'Evidence'], invariants)),
      sectionMarkup('Replay', `<pre><code>${escape(report.command)}</code></pre>`),
      sectionMarkup('Timeline', timelines.join('\n')),
      sectionMarkup('Versions', tableMarkup([], versions)),
    ],
  });
}

function roundMarkup(round: RoundResult, power: readonly PowerEvent[]): string {
  const recovery = RECOVERY[round.recovery];
  const bars: readonly Bar[] = [
    ...round.faults.map((each) => ({
      ...each,
      text: faultText(each),
      color: each.outcome === 'injected' ? 'blue' : 'soft',
    })),
    ...power.map((each) => ({ from: each.at, to: each.at, text: powerText(each), color: 'bad' })),
    {
      from: round.healedAt,
      to: round.to,
      text: `${recovery.label} ${duration(round.to - round.healedAt)}`,
      color: recovery.color,
    },
  ].toSorted((a, b) => a.from - b.from);
  const start = bars[0]?.from ?? 0;
  const length = Math.max(1, ...bars.map(({ to }) => to - start));
  const share = (seconds: number): string => `${at((100 * seconds) / length)}%`;
  const items = bars.map(({ from, to, text, color }) => {
    const bar = `<i style="margin-left:${share(from - start)};width:${share(to - from)};background:var(--${color})"></i>`;
    return `<li><span class="soft">${clockText(from)}</span><span>${escape(text)}</span><span class="track">${bar}</span></li>`;
  });
  const writes = round.writes.map(
    ({ kind, lost, acknowledged, unread }) =>
      `${count(lost)} of ${count(acknowledged)} ${kind}${unread === undefined ? '' : ` (${unread})`}`,
  );
  const outages = Object.entries(round.longestOutageSeconds).map(([probe, seconds]) => `${probe} ${duration(seconds)}`);
  const notes = Object.entries({ Problems: round.problems, Lost: writes, 'Longest outage': outages })
    .filter(([, lines]) => lines.length > 0)
    .map(([label, lines]) => `<p class="small"><strong>${label}:</strong> ${escape(lines.join('; '))}</p>`);
  return `<h3>Round ${round.round}</h3><ol class="events">${items.join('\n')}</ol>${notes.join('')}`;
}
