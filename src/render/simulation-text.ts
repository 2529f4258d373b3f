// The answers for a terminal: what takes something down alone and broken promises first, then the failure matrix with a
// column per capability, pairs, the availability estimate and what it rests on. `--verbose` adds to every
// row which failures it stands for, and to every cell why.
import { indent, plural, table } from '../lib/text.ts';
import type { Because, SimulationReport } from '../model/simulation.ts';
import { INSTANCES_HEADING, instanceRows } from './simulation-instances.ts';
import { pairsOfFailures } from './simulation-pairs.ts';
import { foldedNames, matrixRows, worstFirst } from './simulation-rows.ts';
import { becauseText, columnName, minutesText, percent, sumText } from './simulation-words.ts';
import { printable } from './style.ts';
import type { Style } from './style.ts';

export interface TextOptions {
  readonly style: Style;
  readonly verbose: boolean;
}

export function simulationText(report: SimulationReport, { style, verbose }: TextOptions): string {
  const sections = [
    headline(report, style),
    points(report, style),
    promises(report, style),
    instances(report, style),
    matrix(report, style),
    verbose ? reasons(report, style) : '',
    pairs(report, style),
    estimate(report, style),
    capacity(report, style),
    absent(report, style),
    assumptions(report, style),
    summary(report, verbose),
  ];
  return `${sections.filter((section) => section !== '').join('\n\n')}\n`;
}

/** The first lines have left the screen by now. */
function summary(
  { singlePointsOfFailure: alone, brokenPromises, instances: outcomes }: SimulationReport,
  verbose: boolean,
): string {
  const broken = brokenPromises.filter(({ severity }) => severity === 'critical').length;
  return [
    `In short: ${plural(alone.length, 'single point')} of failure, ${plural(broken, 'missed availability target')}; details above.`,
    ...(outcomes.some(({ kind, outcome }) => kind !== 'opted-out' && outcome !== 'reboots')
      ? [`Not all instances survive the loss of their host: see "${INSTANCES_HEADING}".`]
      : []),
    ...(verbose ? [] : ['For the reason of each result, use --verbose or --html FILE.']),
  ].join('\n');
}

function headline({ cluster, elements, examined }: SimulationReport, style: Style): string {
  return style.bold(`${cluster}: ${plural(elements, 'thing')} can fail, ${plural(examined, 'failure')} looked at`);
}

/** Names share a line up to this width; more of them go below. */
const LABEL = 46;

function matrix(report: SimulationReport, style: Style): string {
  const rows = matrixRows(report).flatMap(({ names, cells }) => {
    const [first = '', ...more] = linesOf(names);
    return [[first, ...cells], ...more.map((line) => [`  ${line}`])];
  });
  const head = ['fails', ...report.capabilities.map(columnName)];
  const [names = '', ...lines] = table([head, ...rows]).split('\n');
  return [
    style.bold('Effect of each single failure, worst first'),
    'down: until it is repaired. A time: some or all requests wait or fail for about that long. \u00b7: no effect.',
    '',
    style.bold(names),
    ...lines.map((line) => line.replaceAll(/(\d+(?:\.\d+)? % )?down/g, (cell) => style.red(cell))),
  ].join('\n');
}

function linesOf(names: readonly string[]): readonly string[] {
  const lines: string[] = [];
  for (const name of names) {
    const last = lines.at(-1);
    if (last === undefined || last.length + name.length + 2 > LABEL) lines.push(name);
    else lines[lines.length - 1] = `${last}, ${name}`;
  }
  return lines;
}

/** Per row: what it stands for; each different reason once, with the capabilities it holds for; then what would help. */
function reasons(report: SimulationReport, style: Style): string {
  const parts = worstFirst(report).map(({ members, capabilities }) => {
    const [why, advice] = [new Map<string, string[]>(), new Map<string, string[]>()];
    for (const capability of report.capabilities) {
      const effect = capabilities[capability];
      if (effect === undefined || effect.state === 'unaffected') continue;
      const text = [sumText(effect), ...effect.because.map(reasonText)].join('\n  ');
      why.set(text, [...(why.get(text) ?? []), capability]);
      const { improve } = effect;
      if (improve !== undefined) advice.set(improve, [...(advice.get(improve) ?? []), capability]);
    }
    return [
      style.bold(foldedNames(members.flat()).join(', ')),
      ...[...why].map(([text, names]) => indent(`${names.join(', ')}: ${text}`)),
      ...[...advice].map(([text, names]) =>
        indent(`helps most${advice.size === 1 ? '' : ` against ${names.join(', ')}`}: ${text}`),
      ),
    ].join('\n');
  });
  return `${style.bold('Why')}\n${parts.join('\n')}`;
}

function reasonText(because: Because): string {
  // How one thing leads to another needs no source; a duration does.
  return because.explains === 'down' ? becauseText(because) : `${becauseText(because)} (${because.source})`;
}

function points({ singlePointsOfFailure: all }: SimulationReport, style: Style): string {
  if (all.length === 0) return style.green('No single point of failure.');
  const rows = all.map(({ element, capabilities }) => [`  ${element}`, capabilities.join(', ')]);
  return `${style.bold('Single points of failure')}\n${table(rows)}`;
}

function promises({ brokenPromises: all }: SimulationReport, style: Style): string {
  if (all.length === 0) return '';
  const lines = all.map(({ severity, message, remediation }) => {
    const label = severity === 'critical' ? style.red('broken:') : style.yellow('at risk:');
    return `  ${label} ${message}\n    ${remediation}`;
  });
  return `${style.bold('Availability targets')}\n${lines.join('\n')}`;
}

function instances(report: SimulationReport, style: Style): string {
  const rows = instanceRows(report).map((cells) => cells.map((text) => printable(text)));
  return rows.length === 0 ? '' : `${style.bold(INSTANCES_HEADING)}\n${indent(table(rows))}`;
}

const SHOWN_PAIRS = 4;

/** Only what two failures do together: most pairs do what the worse of the two does alone. */
function pairs(report: SimulationReport, style: Style): string {
  if (report.failures === 1) return '';
  const all = pairsOfFailures(report, SHOWN_PAIRS);
  if (all.length === 0) return 'No two failures take down what neither takes down alone.';
  const lines = all.flatMap(({ capabilities, count, examples }) => [
    `  ${capabilities.join(', ')}: ${count}, for example`,
    ...examples.map((pair) => `    ${pair}`),
  ]);
  return [style.bold('Two failures that together take down what neither does alone'), ...lines].join('\n');
}

function estimate({ availability, failures, capabilities }: SimulationReport, style: Style): string {
  const rows = capabilities.flatMap((capability) => {
    const each = availability[capability];
    if (each === undefined) return [];
    const { low, expected, high } = each.minutesPerYear;
    const most = each.contributors.map(({ what, minutes }) => `${what} ${minutesText(minutes)}`).join(', ');
    return [[`  ${capability}`, minutesText(expected), `${minutesText(low)} to ${minutesText(high)}`, most]];
  });
  const note = failures === 1 ? ' (single failures only; --failures 2 adds pairs)' : '';
  return [
    style.bold(`Expected downtime per year${note}`),
    table([['', 'expected', 'low to high', 'most of it'], ...rows]),
  ].join('\n');
}

function capacity({ capacity: all }: SimulationReport, style: Style): string {
  if (all.length === 0) return '';
  const rows = all.map(({ failed, computeHosts, left, fillAtMost }) => [
    `  ${failed}`,
    `${left} of ${computeHosts} compute hosts left`,
    left === 0 ? 'nothing can hold the instances' : `fill them to ${percent(fillAtMost)} at most`,
  ]);
  return `${style.bold('Capacity for instances after a failure (hosts of equal size)')}\n${table(rows)}`;
}

function assumptions({ assumptions: all }: SimulationReport, style: Style): string {
  const rows = all.map(({ name, value, unit, origin, meaning }) => [
    `  ${name}`,
    `${value.expected}${unit === '' ? '' : ` ${unit}`}`,
    `${value.low} to ${value.high}`,
    origin === 'spec' ? 'from the spec' : 'assumed',
    meaning,
  ]);
  return `${style.bold('Assumptions (availability.assumptions of the spec)')}\n${table(rows)}`;
}

function absent({ notOffered }: SimulationReport, style: Style): string {
  if (notOffered.length === 0) return '';
  const lines = [...new Set(notOffered.map(({ why }) => why))].map((why) => {
    const names = notOffered.filter((each) => each.why === why).map(({ capability }) => capability);
    return `  ${names.join(', ')}: ${why}`;
  });
  return `${style.bold('Not judged, as this cluster does not give it')}\n${lines.join('\n')}`;
}
