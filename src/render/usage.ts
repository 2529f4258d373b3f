// A usage report as tables and as CSV (RFC 4180). Project names are users' text, for a terminal and for a spreadsheet.
import { table } from '../lib/text.ts';
import { USAGE_FIGURES } from '../model/usage.ts';
import type { Hours, UsageGap, UsageReport } from '../model/usage.ts';

const HEADINGS = ['vCPU h', 'memory GiB h', 'disk GiB h', 'volume GiB h'];

const GAPS: Readonly<Record<UsageGap['reason'], string>> = {
  'before-recording':
    'before recording began; estimated from the last known sizes, without purged instances and volumes',
  'not-recorded':
    'not recorded; creations and deletions are counted, but resizes and shelving may be missed or misdated',
};

export function usageText(report: UsageReport): string {
  const { from, to, recordedUntil, projects, courses, total } = report;
  const width = total[widest(total)].toFixed(2).length;
  const right = (text: string, column: number): string => text.padStart(Math.max(width, HEADINGS[column]?.length ?? 0));
  const figures = (hours: Hours): readonly string[] => USAGE_FIGURES.map((name) => hours[name].toFixed(2)).map(right);
  const byProject = table([
    ['project', 'domain', 'course', ...HEADINGS.map(right)],
    ...projects.map((each) => [...[each.name ?? each.id, each.domain, each.course].map(printable), ...figures(each)]),
    ['total', '', '', ...figures(total)],
  ]);
  const byCourse = table([
    ['course', 'projects', ...HEADINGS.map(right)],
    ...courses.map((each) => [printable(each.name), String(each.projects), ...figures(each)]),
  ]);
  return [
    `Usage from ${from} to ${to}${recordedUntil < to ? `, recorded until ${recordedUntil}` : ''}`,
    byProject,
    ...(courses.length === 0 ? [] : [byCourse]),
    gapsText(report) || 'No gaps.\n',
  ].join('\n\n');
}

export function gapsText({ gaps }: UsageReport): string {
  return gaps.map(({ from, to, reason }) => `Gap from ${from} to ${to}: ${GAPS[reason]}.\n`).join('');
}

/** With a byte order mark, without which Excel reads names in the system's code page. */
export function usageCsv({ projects }: UsageReport): string {
  const rows = projects.map((each) => [
    ...[each.name, each.domain, each.course, each.id].map(textCell),
    ...USAGE_FIGURES.map((name) => each[name]),
  ]);
  const lines = [['project', 'domain', 'course', 'projectId', ...USAGE_FIGURES], ...rows];
  return `\uFEFF${lines.map((cells) => `${cells.join(',')}\r\n`).join('')}`;
}

/** An apostrophe keeps a spreadsheet from taking a name for a formula, a number, a date or a truth value. */
function textCell(text: string | null): string {
  if (text === null) return '';
  const converted = /^\P{L}|^(?:true|false)$|^(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[-/. ]*\d+$/iu;
  return `"${converted.test(text) ? "'" : ''}${text.replaceAll('"', '""')}"`;
}

function printable(text: string | null): string {
  return (text ?? '').replaceAll(/[\p{Cc}\p{Cf}]/gu, '\uFFFD');
}

function widest(hours: Hours): keyof Hours {
  return USAGE_FIGURES.reduce((a, b) => (hours[b] > hours[a] ? b : a));
}
