// The failure matrix as one page: nothing is fetched, everything is inside. Without scripts it shows the map, the
// matrix with the reason of every cell, points of failure, promises and the estimate; with scripts a click, or Enter,
// on a part of the map or a row fails it and shows what it costs users. Light, dark and print by the reader's setting.
import { escapeMarkup as escape, pageFile, sectionMarkup, tableMarkup } from '../lib/markup.ts';
import { formatDuration, listed } from '../lib/text.ts';
import type { Capability } from '../model/capability.ts';
import type { CapabilityEffect, Scenario, SimulationReport } from '../model/simulation.ts';
import { CAPABILITY_WORDS } from '../model/user-words.ts';
import { SCRIPT, STYLE } from './simulation-page.ts';
import { simulationMap } from './simulation-map.ts';
import { INSTANCES_HEADING, instanceRows } from './simulation-instances.ts';
import { pairsOfFailures } from './simulation-pairs.ts';
import { folded, worstFirst } from './simulation-rows.ts';
import { becauseText, cellText, minutesText, percent, sumText } from './simulation-words.ts';

export function simulationHtml(report: SimulationReport): string {
  const { cluster, examined, elements, singlePointsOfFailure: alone } = report;
  const verdict =
    alone.length === 0
      ? 'No single point of failure.'
      : `${alone.length} of ${elements} things take something down alone.`;
  return pageFile({
    title: `Failure matrix of ${cluster}`,
    about: 'hastack simulate',
    heading: `What every failure of ${cluster} costs`,
    lead: `${verdict} ${examined.toLocaleString('en')} failures looked at.`,
    style: STYLE,
    body: [
      live(report),
      points(report),
      promises(report),
      instances(report),
      matrix(report),
      cuts(report),
      estimate(report),
      capacity(report),
      `<script type="application/json" id="data">${json(data(report))}</script><script>${SCRIPT}</script>`,
    ],
  });
}

function live(report: SimulationReport): string {
  const tiles = report.capabilities.map(
    (capability) =>
      `<li data-capability="${capability}" class="tile unaffected"><b>${escape(CAPABILITY_WORDS[capability])}</b><small>${capability}</small><span class="state">unaffected</span></li>`,
  );
  return [
    '<section class="card" aria-labelledby="map-title"><h2 id="map-title">Fail something</h2>',
    '<p class="soft">Choose a host, rack or network on the map (click, or Tab and Enter), or anything from the list; choose a second one to fail both.</p>',
    '<div class="controls"><label>Fails <select id="pick"><option value="">choose…</option></select></label><button type="button" id="clear">Heal everything</button></div>',
    '<p id="failed" role="status" aria-live="polite">Nothing has failed.</p>',
    `<ul class="tiles" id="tiles">${tiles.join('')}</ul><div id="why"></div>`,
    `<div class="scroll">${simulationMap(report, { standalone: false })}</div></section>`,
  ].join('\n');
}

function matrix(report: SimulationReport): string {
  const { capabilities } = report;
  const head = capabilities.map(
    (capability) => `<th scope="col"><abbr title="${escape(CAPABILITY_WORDS[capability])}">${capability}</abbr></th>`,
  );
  const rows = worstFirst(report).map((scenario) => matrixRow(scenario, capabilities));
  return [
    '<section class="card" aria-labelledby="matrix-title"><h2 id="matrix-title">Single failures</h2>',
    '<p class="soft">The worst first; failures with the same effect share a row, host/ctl[1-3] is three of them. A time: some or all requests wait or fail for about that long. A cell opens to say why.</p>',
    `<div class="scroll"><table class="matrix fit"><thead><tr><th scope="col">fails</th>${head.join('')}</tr></thead><tbody>${rows.join('\n')}</tbody></table></div></section>`,
  ].join('\n');
}

function matrixRow({ members, capabilities }: Scenario, all: readonly Capability[]): string {
  const names = folded(members.flat()).map(
    ({ text, first }) => `<button type="button" class="plain" data-fail="${escape(first)}">${escape(text)}</button>`,
  );
  const cells = all.map((capability) => cell(capabilities[capability], CAPABILITY_WORDS[capability]));
  return `<tr><th scope="row">${names.join('<br>')}</th>${cells.join('')}</tr>`;
}

function cell(effect: CapabilityEffect | undefined, words: string): string {
  if (effect === undefined || effect.state === 'unaffected')
    return '<td class="unaffected"><span class="quiet">ok</span></td>';
  return `<td class="${heat(effect)}" data-label="${escape(words)}"><details><summary>${escape(cellText(effect))}</summary>${why(effect)}</details></td>`;
}

/** Seconds a user hardly notices, those who wait notice, those who give up. */
function heat({ state, seconds, part }: CapabilityEffect): string {
  if (state === 'down') return part === undefined ? 'down' : 'part';
  if (seconds.expected < 1) return 'blink';
  return seconds.expected < 10 ? 'short' : 'long';
}

function why(effect: CapabilityEffect): string {
  const terms = effect.because.map(
    (each) =>
      `<li>${escape(becauseText(each))}${each.explains === 'down' ? '' : `<small>${escape(each.source)}</small>`}</li>`,
  );
  const improve = effect.improve === undefined ? '' : `<p class="improve">Helps most: ${escape(effect.improve)}</p>`;
  return `<div class="why"><p>${escape(sumText(effect))}.</p><ol>${terms.join('')}</ol>${improve}</div>`;
}

function points({ singlePointsOfFailure: all }: SimulationReport): string {
  const rows = all.map(({ element, capabilities }) => [escape(element), inWords(capabilities)]);
  return section('Single points of failure', ['Thing', 'Takes down'], rows);
}

function inWords(capabilities: readonly Capability[]): string {
  return escape(listed(capabilities.map((capability) => CAPABILITY_WORDS[capability])));
}

function promises({ brokenPromises: all }: SimulationReport): string {
  const rows = all.map(({ severity, message, remediation }) => [
    `<span class="chip ${severity === 'critical' ? 'bad' : 'mind'}">${severity === 'critical' ? 'broken' : 'at risk'}</span>`,
    `${escape(message)}<small>${escape(remediation)}</small>`,
  ]);
  return section('Availability targets', ['', 'What is missed, and the fix'], rows);
}

function instances(report: SimulationReport): string {
  const rows = instanceRows(report).map((cells) => cells.map((text) => escape(text)));
  return section(INSTANCES_HEADING, ['Failure', 'Instances', 'Outcome'], rows);
}

function cuts(report: SimulationReport): string {
  const rows = pairsOfFailures(report, 5).map(({ capabilities, count, examples }) => [
    inWords(capabilities),
    count,
    examples.map((example) => escape(example)).join('<br>'),
  ]);
  const heading = 'Two failures that together take down what neither does alone';
  return section(heading, ['Users lose', 'Pairs', 'For example'], rows);
}

function estimate({ availability, assumptions, capabilities }: SimulationReport): string {
  const rows = capabilities.flatMap((capability) => {
    const each = availability[capability];
    if (each === undefined) return [];
    const { low, expected, high } = each.minutesPerYear;
    const most = each.contributors.map(({ what, minutes }) => `${what} ${minutesText(minutes)}`).join(', ');
    const name = `${escape(CAPABILITY_WORDS[capability])}<small>${capability}</small>`;
    return [[name, minutesText(expected), `${minutesText(low)} to ${minutesText(high)}`, escape(most)]];
  });
  const figures = assumptions.map(({ name, value, unit, origin, meaning }) => [
    `${escape(meaning)}<small><code>${name}</code></small>`,
    `${value.expected} ${unit}`,
    `${value.low} to ${value.high}`,
    origin === 'spec' ? 'from the spec' : 'assumed',
  ]);
  return [
    section('Downtime per year', ['What users do', 'Expected', 'Low to high', 'Most of it'], rows),
    section('What the estimate rests on', ['Assumption', 'Value', 'Low to high', 'Origin'], figures),
  ].join('\n');
}

function capacity({ capacity: all }: SimulationReport): string {
  const rows = all.map(({ failed, computeHosts, left, fillAtMost }) => [
    escape(failed),
    `${left} of ${computeHosts}`,
    left === 0 ? 'nothing can hold the instances' : `fill them to ${percent(fillAtMost)} at most`,
  ]);
  return section('Capacity for instances after a failure', ['Largest failure', 'Compute hosts left', 'So'], rows);
}

function section(heading: string, columns: readonly string[], rows: readonly (readonly string[])[]): string {
  return rows.length === 0 ? '' : sectionMarkup(heading, tableMarkup(columns, rows));
}

/** What the script needs: every named failure with its states, each distinct state once. */
function data({ scenarios, capabilities }: SimulationReport) {
  const states: { readonly heat: string; readonly text: string; readonly why: string }[] = [];
  const known = new Map<string, number>();
  const indexOf = (effect: CapabilityEffect | undefined): number => {
    if (effect === undefined || effect.state === 'unaffected') return -1;
    const state = { heat: heat(effect), text: stateText(effect), why: why(effect) };
    const key = `${state.heat} ${state.text} ${state.why}`;
    const index = known.get(key) ?? states.push(state) - 1;
    known.set(key, index);
    return index;
  };
  const indexed = scenarios.map((scenario) => ({
    members: scenario.members.map((member) => member.join(' + ')),
    states: capabilities.map((capability) => indexOf(scenario.capabilities[capability])),
  }));
  return { capabilities, states, scenarios: indexed };
}

function stateText(effect: CapabilityEffect): string {
  if (effect.state === 'interrupted') return `interrupted for about ${formatDuration(effect.seconds.expected)}`;
  return effect.part === undefined ? 'down' : `down for ${percent(effect.part.share)}: ${effect.part.what}`;
}

/** A closing script tag inside a text would end the element. */
function json(value: unknown): string {
  return JSON.stringify(value).replaceAll('<', String.raw`\u003c`);
}
