// An audit for other programs and for browsers: SARIF 2.1.0, JUnit XML, one self-contained HTML file. Pure.
// Formats: https://docs.oasis-open.org/sarif/sarif/v2.1.0, https://github.com/testmoapp/junitxml
import {
  escapeMarkup as xml,
  findingsPage,
  foldedList,
  headedList,
  labelledMarkup,
  proseMarkup,
} from '../../lib/markup.ts';
import { sarifDocument } from '../../lib/sarif.ts';
import { formatPosition } from '../../model/error.ts';
import { UNTESTED, destructiveMark } from '../../model/remedy.ts';
import type { AuditFinding } from '../finding.ts';
import { EFFECTS, severityOf } from '../rule.ts';
import type { Rule } from '../rule.ts';
import type { AuditReport } from '../run.ts';
import { MESSAGES, MOST_PLACES, adviceOf, countsText, effectsOf } from './terminal.ts';
import type { TextOptions } from './terminal.ts';

export function sarifText(report: AuditReport, rules: readonly Rule[], version: string): string {
  const results = [
    ...report.findings.map((finding) => ({ finding, fingerprint: finding.fingerprint })),
    ...report.setAside.map(({ finding, reason }) => ({ finding, fingerprint: finding.fingerprint, reason })),
  ];
  const described = rules.map((rule) => ({
    ...rule,
    severity: severityOf(rule),
    remediation: `${destructiveMark(rule)}${rule.remediation}\nRemedy: ${UNTESTED}`,
  }));
  return sarifDocument({ rules: described, results, version });
}

export function junitText(report: AuditReport): string {
  const cases = report.findings.map((finding) => {
    const name = xml(`${finding.rule} ${formatPosition(finding.at)}`);
    const body = xml(`${finding.message}\n${finding.impact}\n${finding.remediation}\nRemedy: ${UNTESTED}`);
    const failure =
      finding.severity === 'info'
        ? `<system-out>${body}</system-out>`
        : `<failure type="${finding.severity}" message="${xml(finding.message)}">${body}</failure>`;
    return `    <testcase classname="${finding.rule}" name="${name}" file="${xml(finding.at.file)}" line="${finding.at.line ?? 1}">${failure}</testcase>`;
  });
  const failures = report.findings.filter(({ severity }) => severity !== 'info').length;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites tests="${cases.length}" failures="${failures}">`,
    `  <testsuite name="hastack audit" tests="${cases.length}" failures="${failures}">`,
    ...cases,
    '  </testsuite>',
    '</testsuites>',
    '',
  ].join('\n');
}

export function htmlText(report: AuditReport, messages: TextOptions['messages'] = []): string {
  const groups = effectsOf(report).map((effect) => {
    const own = report.findings.filter((finding) => finding.effect === effect);
    const rules = [...new Set(own.map(({ rule }) => rule))];
    const articles = rules.map((rule) => htmlRule(own.filter((finding) => finding.rule === rule)));
    return `<h2>${xml(EFFECTS[effect])}</h2>\n${articles.join('\n')}`;
  });
  const undecided = report.undecided.map(({ rule, missing }) => `${rule}: needs ${proseMarkup(missing)}`);
  const said = messages.map((each) => `${placeHtml(each)}<br>${proseMarkup(each.meaning)}`);
  return findingsPage('What will fail', `hastack audit: ${countsText(report)}`, [
    headedList(MESSAGES, said),
    ...groups,
    headedList('Not decided, because these files do not tell', undecided),
  ]);
}

/** One rule with all its places. */
function htmlRule(findings: readonly AuditFinding[]): string {
  const [first] = findings;
  if (first === undefined) return '';
  const { writes, advice } = adviceOf(findings);
  return [
    `<article class="${first.severity}"><h3><span class="severity">${first.severity}</span> ${xml(first.title)} <small>${first.rule}</small></h3>`,
    `<p>${proseMarkup(first.impact.slice(3))}</p>`,
    foldedList(findings.map(placeHtml), MOST_PLACES, 'places'),
    first.destructive === undefined ? '' : `<p><strong>${xml(destructiveMark(first))}</strong></p>`,
    writes.length === 0 ? '' : `${labelledMarkup('Write')}<pre>${xml(writes.join('\n'))}</pre>`,
    ...advice.map((text) => (writes.length === 0 ? labelledMarkup('What to do', text) : `<p>${proseMarkup(text)}</p>`)),
    `<small>Remedy: ${UNTESTED}. Source: ${xml(first.source)}</small></article>`,
  ].join('\n');
}

function placeHtml({ at, message }: Pick<AuditFinding, 'at' | 'message'>): string {
  return `<code>${xml(formatPosition(at))}</code> ${proseMarkup(message)}`;
}
