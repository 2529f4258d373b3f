// The live diagnosis as text, HTML and findings. It precedes everything that comes from logs. Pure.
import { stripVTControlCharacters } from 'node:util';

import { escapeMarkup, foldedList, labelledMarkup } from '../../lib/markup.ts';
import { listed, plural } from '../../lib/text.ts';
import type { Finding } from '../../model/finding.ts';
import type { LiveReport, RootProblem } from '../live/problem.ts';

const MOST_LINES = 5;

export function liveText(report: LiveReport, verbose: boolean): string {
  const some = (lines: readonly string[], prefix: string): readonly string[] => {
    const more = verbose ? 0 : lines.length - MOST_LINES;
    const shown = more > 1 ? [...lines.slice(0, MOST_LINES), `and ${more} more (--verbose)`] : lines;
    return shown.map((line) => `${prefix}${line}`);
  };
  const problems = report.problems.flatMap(({ severity, headline, evidence, steps, effects }) => [
    `${severity} now: ${headline}`,
    ...some(evidence, '   | '),
    ...steps.flatMap(({ command, does }, index) => [
      `   ${index === 0 ? ' run' : 'then'}: ${command}`,
      `         ${does}`,
    ]),
    ...(effects.length === 0 ? [] : ['   probable effects:', ...some(effects, '     - ')]),
    '',
  ]);
  return stripVTControlCharacters([...problems, liveVerdict(report), '', ''].join('\n'));
}

export function liveVerdict({ cluster, healthy, checks, hosts, problems }: LiveReport): string {
  const where = hosts.length > MOST_LINES ? plural(hosts.length, 'host') : listed(hosts);
  return healthy
    ? `${cluster} is healthy: ${plural(checks, 'live check')} passed on ${where}.`
    : `${cluster} is not healthy: ${plural(problems.length, 'problem')} found by live checks.`;
}

export function liveHtml({ problems }: LiveReport): readonly string[] {
  return problems.map(({ severity, headline, evidence, steps, effects }) => {
    const items = steps.map(
      ({ command, does }) => `<li><code>${escapeMarkup(command)}</code> ${escapeMarkup(does)}</li>`,
    );
    return [
      `<article class="${severity}"><h3><span class="severity">${severity} now</span> ${escapeMarkup(headline)}</h3>`,
      evidence.length === 0 ? '' : `<pre>${escapeMarkup(evidence.join('\n'))}</pre>`,
      `${labelledMarkup('What to do')}<ol>${items.join('')}</ol>`,
      effects.length === 0
        ? ''
        : labelledMarkup('Probable effects') + foldedList(effects.map(escapeMarkup), MOST_LINES, 'effects'),
      '</article>',
    ].join('');
  });
}

/** A live problem has no log line: its location is its first host. */
export function liveFinding({ rule, severity, headline, hosts, effects, steps }: RootProblem): Finding {
  return {
    rule,
    severity,
    message: headline,
    impact: effects.join('\n'),
    at: { file: hosts[0] ?? '' },
    remediation: steps.map(({ command, does }) => `\`${command}\` ${does}`).join('\n'),
    source: 'live health checks',
  };
}
