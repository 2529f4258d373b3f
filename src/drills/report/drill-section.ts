// One drill in the report: verdict and reason, what users noticed, the timeline, predicted against measured, the ledger, the
// attempts. What users do stands before the name of the probe that did it.
import type { DrillResult, DrillVerdict, ProbeResult } from '../../model/drill.ts';
import { PROBE_WORDS, WITHOUT } from '../../model/user-words.ts';
import { judgedSeconds } from '../verdict.ts';
import { escapeMarkup as escape, tableMarkup } from '../../lib/markup.ts';
import { count, duration, milliseconds } from './figures.ts';
import { limitText, predictedText, rangeSvg } from './range-svg.ts';
import { timelineSvg } from './timeline-svg.ts';

const SIGNS: Readonly<Record<DrillVerdict, string>> = { pass: '✓', fail: '✗', inconclusive: '?', refused: '–' };
const TONES: Readonly<Record<DrillVerdict, string>> = { pass: 'good', fail: 'bad', inconclusive: 'mind', refused: '' };
/** Seconds. Less is a hiccup. */
const NOTICED = 0.1;

export function chip(verdict: DrillVerdict): string {
  return `<span class="chip ${TONES[verdict]}">${SIGNS[verdict]} ${verdict}</span>`;
}

/** `Nobody could write for 2.9 s`, the longest first. Markup. */
export function noticed({ probes }: Pick<DrillResult, 'probes'>): readonly string[] {
  return probes
    .filter((probe) => judgedSeconds(probe) >= NOTICED)
    .toSorted((a, b) => judgedSeconds(b) - judgedSeconds(a))
    .map((probe) => `${escape(WITHOUT[probe.name])} <strong>${duration(judgedSeconds(probe))}</strong>`);
}

export function drillSection(drill: DrillResult): string {
  return [
    `<section class="card drill" id="${escape(drill.name)}" aria-labelledby="${escape(drill.name)}-heading">`,
    `<div class="title"><h2 id="${escape(drill.name)}-heading">${escape(drill.title)}</h2>${chip(drill.verdict)}</div>`,
    drill.probes.length === 0 ? '' : usersNoticed(drill),
    `<p>${escape(sentence(drill.reason))}</p>`,
    facts(drill),
    drill.probes.length === 0 ? '' : measured(drill),
    ledger(drill),
    attempts(drill),
    previous(drill),
    logs(drill),
    '</section>',
  ].join('\n');
}

function usersNoticed(drill: DrillResult): string {
  const lines = noticed(drill);
  if (lines.length === 0) return '<p><strong>Users noticed nothing.</strong></p>';
  return `<ul class="noticed">${lines.map((line) => `<li>${line}</li>`).join('')}</ul>`;
}

function facts(drill: DrillResult): string {
  const entries: readonly (readonly [string, string | undefined])[] = [
    ['Fault', drill.fault.kind],
    ['Target', drill.fault.target === '' ? undefined : drill.fault.target],
    ['VIP holder', drill.vipHolder],
    ['Galera writer', drill.writer],
    ['Service restored by', drill.probes.length === 0 ? undefined : drill.serviceRestoredBy],
    ['Part restored by', drill.probes.length === 0 ? undefined : drill.partRestoredBy],
    ['Healthy after the heal', drill.healSeconds === null ? undefined : duration(drill.healSeconds)],
    ['Took', duration(drill.seconds)],
  ];
  const items = entries.flatMap(([name, value]) =>
    value === undefined ? [] : [`<div><dt>${name}</dt><dd>${escape(value)}</dd></div>`],
  );
  return `<dl class="facts">${items.join('')}</dl>`;
}

function measured(drill: DrillResult): string {
  return [
    `<div class="scroll">${timelineSvg(drill)}</div>`,
    '<p class="small soft">Latency per tenth of a second on a logarithmic scale: line = median, area = slowest. Red = requests failed, with the time away. In the small pictures below the bar is what was predicted, the dot what was measured, the dashed line the limit.</p>',
    '<h3>Predicted and measured</h3>',
    tableMarkup(
      [
        'What users do',
        'Away, longest',
        'Predicted',
        'Limit',
        '',
        'Away, in all',
        'Requests',
        'Away, on return',
        'Latency',
      ],
      drill.probes.map(probeRow),
    ),
  ].join('\n');
}

function probeRow(probe: ProbeResult): readonly string[] {
  return [
    `${escape(PROBE_WORDS[probe.name])}<small>${escape(probe.name)}: ${escape(probe.does)}, from ${escape(probe.vantage)}</small>`,
    `<strong>${duration(judgedSeconds(probe))}</strong>`,
    `${predictedText(probe)}${outside(probe)}`,
    limitText(probe),
    rangeSvg(probe),
    `${duration(probe.unavailableSeconds)}${degraded(probe)}`,
    `<span>${count(probe.requests)}</span><small>${count(probe.failed)} failed</small><small>${errorKinds(probe)}</small>`,
    returnText(probe),
    `${milliseconds(probe.p50)}<small>p99 ${milliseconds(probe.p99)}</small><small>max ${milliseconds(probe.max)}</small>`,
  ];
}

/** Nothing where the outage counted until the repair. */
function returnText({ name, afterHeal }: ProbeResult): string {
  if (afterHeal.requests === 0) return '';
  const away = duration(judgedSeconds({ ...afterHeal, name }));
  return `${away}<small>${count(afterHeal.failed)} of ${count(afterHeal.requests)} failed</small><small>${errorKinds(afterHeal)}</small>`;
}

function errorKinds({ errors }: Pick<ProbeResult, 'errors'>): string {
  return Object.entries(errors)
    .toSorted(([, a], [, b]) => b - a)
    .map(([kind, times]) => `${escape(kind)} ${count(times)}`)
    .join(', ');
}

/** Flagged: the failure model was wrong about this one. */
function outside({ outsidePrediction: side }: ProbeResult): string {
  if (side === undefined) return '';
  return `<small>${side === 'above' ? 'took longer' : 'took less'} than predicted</small>`;
}

/** Only worth a line where a part of the requests failed for longer than all of them did. */
function degraded(probe: ProbeResult): string {
  if (probe.degradedSeconds <= probe.measuredSeconds) return '';
  return `<small>failing for ${duration(probe.degradedSeconds)}</small>`;
}

function ledger(drill: DrillResult): string {
  const writes = drill.probes.find((probe) => probe.name === 'mariadb-set');
  const messages = drill.probes.find((probe) => probe.name === 'rabbitmq-publish');
  const records = drill.probes.find((probe) => probe.name === 'instance-records');
  const parts = [writes && rowsOf(drill, writes), messages && queue(messages), records && volumes(records)];
  return parts.filter((text) => text !== undefined).join('\n');
}

function volumes({ acknowledgedWrites = 0, lostWrites = 0 }: ProbeResult): string {
  return [
    '<h3>What instances wrote</h3>',
    `<p>${count(acknowledgedWrites)} records had reached their volumes; <strong>${count(lostWrites)} are lost</strong>.</p>`,
  ].join('\n');
}

function queue(probe: ProbeResult): string {
  return [
    '<h3>Confirmed messages</h3>',
    `<p>${count(probe.acknowledgedWrites ?? 0)} messages were confirmed; <strong>${count(probe.lostWrites ?? 0)} are lost</strong>. `,
    `${count(probe.unknownWrites ?? 0)} were never confirmed (they may be there or not), ${count(probe.duplicates ?? 0)} came more than once.</p>`,
  ].join('\n');
}

function rowsOf(drill: DrillResult, writes: ProbeResult): string {
  const members = drill.members.map((member) => {
    const missing = member.missing === 0 ? 'all there' : `${member.missing} missing (${member.examples.join(', ')} …)`;
    return [escape(member.host), escape(missing)];
  });
  return [
    '<h3>Acknowledged writes</h3>',
    `<p>${count(writes.acknowledgedWrites ?? 0)} rows were acknowledged; <strong>${count(writes.lostWrites ?? 0)} are lost</strong>. `,
    `${count(writes.unknownWrites ?? 0)} writes got no answer (they may be there or not), ${count(writes.staleReads ?? 0)} reads were stale.</p>`,
    members.length === 0 ? '' : tableMarkup(['Member', 'Rows looked for afterwards'], members),
  ].join('\n');
}

function attempts(drill: DrillResult): string {
  if (drill.attempts.length < 2) return '';
  const rows = drill.attempts.map((attempt) => {
    const gap = attempt.controlGapSeconds === null ? '' : duration(attempt.controlGapSeconds);
    return [String(attempt.attempt), chip(attempt.verdict), gap, escape(attempt.reason)];
  });
  return `<h3>All ${drill.attempts.length} attempts</h3>${tableMarkup(['No.', 'Verdict', 'Control gap', 'Reason'], rows)}`;
}

function previous({ previous: last }: DrillResult): string {
  if (last === undefined) return '';
  const when = last.startedAt.replace('T', ' ').replace(/\.\d+Z$/, ' UTC');
  const worse =
    last.worse.length === 0
      ? '<p>Nothing got worse since.</p>'
      : `<ul>${last.worse.map((line) => `<li>${escape(line)}</li>`).join('')}</ul>`;
  return `<h3>Since the last time</h3><p>${escape(when)}, run ${escape(last.runId)}: ${chip(last.verdict)}</p>${worse}`;
}

/** Folded up: for whoever asks why. */
function logs(drill: DrillResult): string {
  const said = (drill.logs ?? []).filter(({ lines }) => lines.length > 0);
  return said
    .map(({ host, lines, cut }) => {
      const more = cut ? '\n… and more' : '';
      return `<details><summary>What the services on ${escape(host)} said</summary><pre><code>${escape(lines.join('\n') + more)}</code></pre></details>`;
    })
    .join('\n');
}

function sentence(text: string): string {
  // Names of probes stay as they are.
  const name = /^[a-z]+-[a-z]+\b/.test(text);
  return (name ? text : text.charAt(0).toUpperCase() + text.slice(1)) + (text.endsWith('.') ? '' : '.');
}
