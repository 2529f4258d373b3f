// A diagnosis as one self-contained HTML file. It is handed on, so it tells what the terminal tells. Pure.
import { escapeMarkup, findingsPage, foldedList, headedList, labelledMarkup, proseMarkup } from '../../lib/markup.ts';
import { formatPosition } from '../../model/error.ts';
import { remedyStatus } from '../../model/remedy.ts';
import type { DoctorFinding, DoctorReport } from '../diagnose.ts';
import { isoTime } from '../diagnose.ts';
import { headOf, sentence } from '../sentence.ts';
import type { Episode } from '../episodes.ts';
import { standing } from '../incidents.ts';
import type { Incident } from '../incidents.ts';
import { liveHtml, liveVerdict } from './live.ts';
import {
  CONFIGURATION,
  GUESS,
  HARMLESS,
  MOST_CONFIGURATION,
  MOST_STORY,
  MOST_UNEXPLAINED,
  SIMILAR,
  cloudFirst,
  endingLines,
  hasProbableCause,
  summary,
  unknownText,
} from './terminal.ts';
import type { TextOptions } from './terminal.ts';

const MOST_UNDECIDED = 3;

export function htmlText(report: DoctorReport, options: Pick<TextOptions, 'zone'> = {}): string {
  const undecided = report.undecided.map(({ missing }) => `Needs ${proseMarkup(missing)}`);
  const configuration = report.configuration.map(
    ({ rule, at, message }) => `${rule} <code>${escapeMarkup(formatPosition(at))}</code> ${proseMarkup(message)}`,
  );
  const unexplained = cloudFirst(report.unexplained).map(
    (each) => `${timeHtml(each.first)}${escapeMarkup(unknownText(each))}`,
  );
  const told = new Map<string, number>();
  const { health } = report;
  const verdict = health === undefined ? '' : `${liveVerdict(health)} `;
  return findingsPage('What went wrong', `hastack doctor: ${verdict}${summary(report, options)}`, [
    ...(health === undefined ? [] : liveHtml(health)),
    ...report.incidents.map((incident) => incidentHtml(incident, report, told)),
    headedList('Not decided, because these logs do not tell', undecided, MOST_UNDECIDED),
    headedList(CONFIGURATION, configuration, MOST_CONFIGURATION),
    ...report.alike.map((episode) => remarkHtml(GUESS, episode)),
    headedList('Errors that no signature explains', unexplained, MOST_UNEXPLAINED),
    ...report.suspected.map((episode) => remarkHtml(HARMLESS, episode)),
    similarHtml(report),
  ]);
}

function timeHtml(iso: string | undefined): string {
  return iso === undefined ? '' : `<code>${iso.slice(0, 19)}</code> `;
}

function similarHtml({ similar }: DoctorReport): string {
  const each = similar.map(
    ({ id, title, meaning }) => `<h4>${escapeMarkup(title)} <small>${escapeMarkup(id)}</small></h4><p>${proseMarkup(meaning)}</p>`,
  ); // prettier-ignore
  return each.length === 0 ? '' : `<article class="info"><h3>${SIMILAR}</h3>${each.join('')}</article>`;
}

/** Of a line that is no incident. */
function remarkHtml(head: string, { signature, evidence }: Episode): string {
  const steps = signature.now.map((step) => `<li>${proseMarkup(step)}</li>`);
  return [
    `<article class="info"><h3>${head}</h3><pre>${escapeMarkup(evidence.map(({ text }) => text).join('\n'))}</pre>`,
    `<h4>${escapeMarkup(signature.title)} <small>${escapeMarkup(signature.id)}</small></h4>`,
    `<p>${proseMarkup(signature.meaning)}</p><ul>${steps.join('')}</ul>`,
    `${labelledMarkup('Remedy', remedyStatus(signature))}</article>`,
  ].join('');
}

/** What was said of a signature in an incident above is not said again. */
function incidentHtml(incident: Incident, { findings }: DoctorReport, told: Map<string, number>): string {
  const { id, cause, story, times, severity } = incident;
  const rows = story.map((episode) => {
    const time = episode.first === undefined ? '' : timeHtml(isoTime(episode.first));
    const often = episode.count === 1 ? '' : ` <small>${episode.count} lines</small>`;
    const text = `${escapeMarkup(`${episode.host ?? ''} ${sentence(episode)}`.trim())}${often}`;
    return `${time}${episode === cause && hasProbableCause(incident) ? `<strong>${text}</strong>, probably the cause` : text}`;
  });
  const advice = findings
    .filter((finding) => finding.incident === id)
    .map((finding) => adviceHtml(finding, incident, told));
  const often = times.length < 2 ? '' : ` (${times.length} times)`;
  const head = escapeMarkup(`${headOf(incident)}${often}`);
  const ended = endingLines(incident)
    .map((line) => `<p>${escapeMarkup(line)}</p>`)
    .join('');
  return `<article class="${severity}"><h3>${id}. <span class="severity">${standing(incident)}</span> ${head}</h3>${ended}${foldedList(rows, MOST_STORY, 'events')}${advice.join('')}</article>`;
}

function adviceHtml(finding: DoctorFinding, { story }: Incident, told: Map<string, number>): string {
  const head = `<h4>${escapeMarkup(finding.title)} <small>${escapeMarkup(finding.rule)}</small></h4>`;
  const before = told.get(finding.rule);
  if (before !== undefined) return `${head}<p>As in ${before}.</p>`;
  told.set(finding.rule, finding.incident);
  const steps = finding.remediation.split('\n').map((step) => `<li>${proseMarkup(step)}</li>`);
  const command = story.find(({ signature }) => signature.id === finding.rule)?.signature.hastack;
  const evidence = finding.evidence.slice(0, 3).map(({ at, text }) => `${formatPosition(at)}: ${text}`);
  return [
    head,
    labelledMarkup('What it means', finding.meaning),
    labelledMarkup('Effect on users', finding.impact),
    `${labelledMarkup('What to do')}<ul>${steps.join('')}</ul>`,
    command === undefined ? '' : labelledMarkup('With hastack', `\`${command}\``),
    `<details><summary>Lines of the log</summary><pre>${escapeMarkup(evidence.join('\n'))}</pre></details>`,
    `<small>Source: ${escapeMarkup(finding.source)}</small>`,
  ].join('');
}
