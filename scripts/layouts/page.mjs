// docs/reference/layouts.md: what every layout's last rehearsal showed. Pure.
import { LAYOUTS } from './layouts.mjs';

/** `results`: by the name of the layout; one that was not rehearsed has none. */
export function pageText(results) {
  return [
    '# Layout rehearsals',
    '',
    '<!-- Generated from campaigns/layouts/ by `npm run layouts`; do not edit. -->',
    '',
    'The rehearsal results behind the [measurements](measurements.md). `npm run layouts` deploys each layout to twins, runs `verify`,',
    'checks that a second plan is empty, and drills the failures that the layout is designed to survive.',
    'Each result holds for the commit in its row; the command repeats a layout whose source or spec has changed since.',
    '',
    '| Layout | Deployed in | `verify` | Plan afterwards | Drills passed | Rehearsed | Commit |',
    '|---|--:|---|---|--:|---|---|',
    ...LAYOUTS.map((layout) => overviewRow(layout, results.get(layout.name))),
    '',
    'Seconds in the tables below are the longest time in which no request succeeded; for log-ins and writes the longest time',
    'between two answers. Twins share the processors of one machine: a drill passes within three times its limit.',
    '',
    ...LAYOUTS.flatMap((layout) => section(layout, results.get(layout.name))),
  ].join('\n');
}

function overviewRow({ name }, result) {
  const link = `[${name}](#${name})`;
  if (result === undefined) return `| ${link} | | | | | not yet | |`;
  const step = (wanted) => result.steps.find((each) => each.name === wanted);
  const passed = result.drills.filter(({ verdict }) => verdict === 'pass').length;
  return [
    `| ${link}`,
    step('apply')?.ok === true ? duration(step('apply').seconds) : 'failed',
    word(step('verify'), 'passed'),
    word(step('plan'), 'empty'),
    result.drills.length === 0 ? word(step('drill'), '') : `${passed} of ${result.drills.length}`,
    result.startedAt.slice(0, 10),
    `${result.hastack.commit} |`,
  ].join(' | ');
}

/** A step that was not reached has no word. */
function word(step, good) {
  if (step === undefined) return '';
  return step.ok ? good : 'failed';
}

function section(layout, result) {
  const head = [`## ${layout.name}`, '', `${layout.title}: ${source(layout)}.`, ''];
  if (result === undefined) return head;
  const { machine, hastack, versions } = result;
  // Drills that ended without a report have left no table.
  const broken = result.drills.length === 0 ? result.steps.find(({ ok }) => !ok) : undefined;
  const failure = result.failure ?? broken?.detail;
  return [
    ...head,
    ...(failure === undefined ? [] : [`**Failed**: ${cell(failure)}`, '']),
    ...(result.drills.length === 0 ? [] : [...drillTable(result.drills), '']),
    `Rehearsed on ${result.startedAt.slice(0, 10)} in ${duration(result.seconds)}, ${machine.cores} cores (${machine.processor}) and ${Math.round(machine.memoryMiB / 1024)} GiB, hastack ${hastack.hastack}.`,
    ...(Object.keys(versions).length === 0 ? [] : [`${versionText(versions)}.`]),
    '',
  ];
}

function source({ spec, with: added, init }) {
  if (init !== undefined) return `\`hastack init ${init.join(' ')}\``;
  return added === undefined ? `\`${spec}\`` : `\`${spec}\` with \`${added}\``;
}

function drillTable(drills) {
  return [
    '| Drill | Hit | Probe | Predicted, s | Measured, s | Rows lost | Verdict |',
    '|---|---|---|--:|--:|--:|---|',
    ...drills.flatMap((drill) => {
      const probes = Object.entries(drill.measured);
      const first = `| ${drill.name} | ${drill.target.replaceAll('host/', '')}`;
      const last = `${drill.lostWrites} | ${drill.verdict}${neededTolerance(drill) ? ', with tolerance' : ''} |`;
      // One that was refused has measured nothing.
      if (probes.length === 0) return [`${first} | | | | ${last}`];
      return probes.map(([probe, seconds], at) =>
        [
          at === 0 ? first : '| | ',
          `${probe} | ${range(drill.predicted[probe])} | ${seconds.toFixed(1)}`,
          at === 0 ? last : '| |',
        ].join(' | '),
      );
    }),
    ...drills
      .filter((drill) => drill.verdict !== 'pass' || neededTolerance(drill))
      .flatMap(({ name, reason }) => ['', `${name}: ${cell(reason)}`]),
  ];
}

/**
 * The drill passed, but missed a limit that holds for real servers.
 * @param {{ reason: string }} drill
 * @returns {boolean}
 */
function neededTolerance({ reason }) {
  return reason.includes("passed only with the twins'");
}

function range(predicted) {
  if (predicted === null || predicted === undefined) return '';
  return predicted.high === 0 ? '0' : `${predicted.low.toFixed(1)} to ${predicted.high.toFixed(1)}`;
}

function versionText(versions) {
  return Object.entries(versions)
    .map(([what, version]) => `${what} ${version}`)
    .join(', ');
}

function duration(seconds) {
  return seconds < 60 ? `${seconds} s` : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}

/** Messages of programs in a line of Markdown. */
function cell(text) {
  return text.replaceAll(/\s+/g, ' ').replaceAll('|', '\\|').replaceAll('<', '&lt;');
}
