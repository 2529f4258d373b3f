// Writes the tables of the benches into documents, between the marks `<!-- bench:NAME -->` and `<!-- /bench -->`, from
// the last complete series in bench/results. Never written by hand.
//   node bench/table.mjs [--check] [FILE...]     FILE: default docs/reference/measurements.md
// Without results a table says so. --check writes nothing and fails when a document is stale.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { loadRows, rallyRows, timeRows } from './campus/tables.mjs';
import { allLines, lastSeries, median } from './lib/results.mjs';

const MARKED = /(?<=<!-- bench:(\w+) -->\n)[\s\S]*?(?=<!-- \/bench -->)/g;
const TABLES = {
  noop: noopTable,
  growth: growthTable,
  simulate: simulateTable,
  corpus: corpusTable,
  programs: programsTable,
  fuzz: fuzzTable,
  audit: auditTable,
  doctor: doctorTable,
  field: fieldTable,
  cloud: cloudTable,
  campus: ([summary]) => [...figureTable(timeRows(summary.figures)), '', made(summary)],
  load: ([{ figures }]) => figureTable(loadRows(figures)),
  rally: ([summary]) => [...figureTable(rallyRows(summary.figures)), '', made(summary)],
};
/** Where the lines of a table are, when its file is called otherwise. */
const FILES = { corpus: 'audit-corpus', programs: 'audit-programs', fuzz: 'audit-fuzz', load: 'campus' };

const { values, positionals } = parseArgs({ allowPositionals: true, options: { check: { type: 'boolean' } } });

function main() {
  const stale = [];
  for (const file of positionals.length > 0 ? positionals : ['docs/reference/measurements.md']) {
    if (!existsSync(file)) continue;
    const before = readFileSync(file, 'utf8');
    const after = before.replaceAll(MARKED, (_old, name) => text(name));
    if (after === before) continue;
    if (values.check) stale.push(file);
    else writeFileSync(file, after);
  }
  if (stale.length === 0) return;
  console.error(`stale: ${stale.join(', ')}; run \`node bench/table.mjs\` and commit the result`);
  process.exitCode = 1;
}

function text(name) {
  const table = TABLES[name];
  if (table === undefined) throw new Error(`there is no table ${name}; there are ${Object.keys(TABLES).join(', ')}`);
  const file = FILES[name] ?? name;
  // A campaign goes on over days: all its lines count.
  const lines = name === 'fuzz' ? allLines(file) : lastSeries(file);
  const content = lines === undefined ? ['Not measured yet.'] : table(lines);
  return `\n${content.join('\n')}\n\n`;
}

function noopTable(lines) {
  const [what] = lines.filter(({ kind }) => kind === 'what');
  const summary = lines.find(({ kind }) => kind === 'summary');
  const rows = [
    ['Ansible', 'ansible'],
    ['hastack', 'hastack'],
  ].map(([title, side]) => {
    const runs = lines.filter((line) => line.kind === 'run' && line.side === side);
    const memory = lines.find((line) => line.kind === 'memory' && line.side === side);
    const onHosts = runs.map((run) => Math.max(0, run.hostsCpuSeconds - run.idleCpuPerSecond * run.seconds));
    return row([
      title,
      seconds(median(runs.map((run) => run.seconds))),
      span(runs.map((run) => run.seconds)),
      seconds(median(runs.map((run) => run.cpuSeconds))),
      seconds(median(onHosts)),
      `${Math.round(memory.peakMiB)} MiB`,
      String(Object.values(what.counts[side]).reduce((sum, count) => sum + count, 0)),
    ]);
  });
  const { hosts } = what.counts;
  return [
    row(['', 'median', 'best to worst', 'CPU, deployer', 'CPU, hosts', 'peak memory', 'resources checked']),
    row(['---', '--:', '--:', '--:', '--:', '--:', '--:']),
    ...rows,
    '',
    `Ratio of the medians: **${summary.ratio.toFixed(1)}**. ${hosts} twins of \`${what.spec}\`, ${runsOf(lines)} runs each; ${what.ansible.tasks} tasks of ansible-core ${what.ansible.version}. ${where(what)}`,
  ];
}

function growthTable(lines) {
  const summary = lines.find(({ kind }) => kind === 'summary');
  const sizes = lines.filter(({ kind }) => kind === 'memory');
  const rows = sizes.map(({ size, peakMiB, twins }) => {
    const runs = lines.filter((line) => line.kind === 'run' && line.size === size);
    return row([
      String(size),
      seconds(median(runs.map((run) => run.seconds))),
      span(runs.map((run) => run.seconds)),
      seconds(median(runs.map((run) => run.cpuSeconds))),
      `${Math.round(peakMiB)} MiB`,
      `${Math.round(twins.perTwinMiB)} MiB`,
    ]);
  });
  const ratio =
    summary.ratio === undefined
      ? []
      : [`t(${summary.threshold.to}) / t(${summary.threshold.from}) = **${summary.ratio.toFixed(1)}**.`];
  return [
    row(['hosts', 'median', 'best to worst', 'CPU, deployer', 'peak memory', 'memory of a twin']),
    row(['--:', '--:', '--:', '--:', '--:', '--:']),
    ...rows,
    '',
    [...ratio, `${sizes.at(-1).resources} resources on each host. ${where(summary)}`].join(' '),
  ];
}

function corpusTable(lines) {
  const [summary] = lines.filter(({ kind }) => kind === 'summary');
  return [
    row(['sites', 'faults', 'found', 'recall', 'precision', 'false criticals']),
    row(['--:', '--:', '--:', '--:', '--:', '--:']),
    row([
      String(summary.sites),
      String(summary.faults),
      String(summary.found),
      summary.recall.toFixed(3),
      summary.precision.toFixed(3),
      String(summary.falseCriticals),
    ]),
    '',
    made(summary),
  ];
}

function programsTable(lines) {
  const programs = lines.filter(({ kind }) => kind === 'program');
  return [
    row([
      'program',
      'files',
      'with bad syntax',
      'reader agrees',
      'program stopped before',
      'reader says more',
      'unexplained',
    ]),
    row(['---', '--:', '--:', '--:', '--:', '--:', '--:']),
    ...programs.map(({ name, files, withBadSyntax, agreeing, notReached, stricter, different }) =>
      row([name, ...[files, withBadSyntax, agreeing, notReached, stricter, different].map(String)]),
    ),
    '',
    made(lines[0]),
  ];
}

function fuzzTable(lines) {
  const files = lines.reduce((sum, { count }) => sum + count, 0);
  const failed = lines.flatMap((line) => line.failed).length;
  const slowest = Math.max(...lines.map((line) => line.slowest.milliseconds ?? 0));
  return [
    `**${files.toLocaleString('en')}** damaged files, ${failed} failed; the slowest took ${slowest} ms of CPU time.`,
  ];
}

function doctorTable(lines) {
  const summary = lines.find(({ kind }) => kind === 'summary');
  const titles = {
    hints: '`grep -cF`',
    doctor: '`hastack doctor`',
    outage: `the same, one line in ${summary.outage} an error`,
  };
  const rows = Object.entries(titles).map(([side, title]) => {
    const runs = lines.filter((line) => line.kind === 'run' && line.side === side);
    return row([
      title,
      `${Math.round(runs[0].mebibytes)} MiB`,
      seconds(median(runs.map((run) => run.seconds))),
      seconds(median(runs.map((run) => run.cpuSeconds))),
      `${median(runs.map((run) => run.perSecond)).toFixed(1)} MiB/s`,
      `${Math.round(Math.max(...runs.map((run) => run.peakMiB)))} MiB`,
    ]);
  });
  return [
    row(['', 'log', 'median', 'CPU time', 'speed', 'peak memory']),
    row(['---', '--:', '--:', '--:', '--:', '--:']),
    ...rows,
    '',
    `\`doctor\` takes **${summary.ratio.hints.toFixed(1)}** times the CPU time of \`grep\`, with ${summary.patterns} signatures. One line in ${summary.oneEventIn} is an event. ${made(summary)}`,
  ];
}

function auditTable(lines) {
  const runs = lines.filter(({ kind }) => kind === 'run');
  return [
    row(['', 'median', 'best to worst', 'CPU time', 'peak memory']),
    row(['---', '--:', '--:', '--:', '--:']),
    ...runs.map(({ name, wall, best, worst, seconds: time, mebibytes }) =>
      row([
        name,
        seconds(wall),
        `${best.toFixed(2)} to ${seconds(worst)}`,
        seconds(time),
        `${Math.round(mebibytes)} MiB`,
      ]),
    ),
    '',
    made(runs[0]),
  ];
}

function cloudTable([summary]) {
  const { projects, ports, requests, pause, seconds: time, cpuSeconds, mebibytes } = summary;
  return [
    row(['projects', 'ports', 'requests', 'time', 'CPU time', 'peak memory']),
    row(['--:', '--:', '--:', '--:', '--:', '--:']),
    row([
      ...[projects, ports, requests].map(String),
      seconds(time),
      seconds(cpuSeconds),
      `${Math.round(mebibytes)} MiB`,
    ]),
    '',
    `The mock adds ${pause} ms to each response. ${made(summary)}`,
  ];
}

function fieldTable(lines) {
  const [summary] = lines.filter(({ kind }) => kind === 'summary');
  const { faults, foundAtFirst, found, sound, falseAtFirst, falseAlarms, latest } = summary;
  const share = (part, of = faults) => `${part} (${Math.round((part / of) * 100)} %)`;
  return [
    row(['', 'cases', 'when they were added', 'now']),
    row(['---', '--:', '--:', '--:']),
    row(['faults whose cause is on the first screen', String(faults), share(foundAtFirst), share(found)]),
    row([
      `of these the newest, added on ${latest.added} after all rules`,
      String(latest.faults),
      `**${share(latest.foundAtFirst, latest.faults)}**`,
      '',
    ]),
    row(['and named only among the similar messages', '', share(latest.listedAtFirst ?? 0, latest.faults), '']),
    row(['healthy inputs with a critical finding', String(sound), String(falseAtFirst), String(falseAlarms)]),
    '',
    made(summary),
  ];
}

function made({ machine, versions, series }) {
  return `Measured on ${series.slice(0, 10)}, ${machine.cores} cores (${machine.processor}), hastack ${versions.hastack} (${versions.commit}), Node ${versions.node}.`;
}

function simulateTable(lines) {
  const sizes = lines.filter(({ kind }) => kind === 'size');
  const summary = lines.find(({ kind }) => kind === 'summary');
  const rows = sizes.map((size, at) => {
    const before = sizes[at - 1];
    const growth = (of) => (before === undefined ? '' : (of(size) / of(before)).toFixed(1));
    return row([
      `${size.controllers} + ${size.computes} in ${size.racks}`,
      size.failures.toLocaleString('en'),
      size.classes.toLocaleString('en'),
      seconds(size.seconds),
      seconds(size.cpuSeconds),
      `${size.peakMiB} MiB`,
      `${Math.round(size.oneByOneSeconds / size.cpuSeconds).toLocaleString('en')} times`,
      growth(({ failures }) => failures),
      growth(({ cpuSeconds }) => cpuSeconds),
    ]);
  });
  const { command } = summary;
  return [
    row([
      'controllers + computes in racks',
      'failures',
      'classes',
      'time',
      'CPU',
      'peak memory',
      'one by one',
      'failures grow',
      'CPU grows',
    ]),
    row(['---', '--:', '--:', '--:', '--:', '--:', '--:', '--:', '--:']),
    ...rows,
    '',
    `The whole command for the smallest of them, \`hastack simulate --failures 2\` from start to end: **${seconds(command.seconds)}**, ${seconds(command.cpuSeconds)} CPU. ${where(summary, '')}${busy(summary)}`,
  ];
}

/** Wall clock is worth nothing when others had the processors. */
function busy({ load, machine }) {
  return load <= machine.cores ? '' : ` The machine was busy (load ${load.toFixed(0)}): only the CPU time counts.`;
}

function where({ machine, versions, series }, shared = ' for deployer and twins together') {
  const memory = `${Math.round(machine.memoryMiB / 1024)} GiB`;
  return `Measured on ${series.slice(0, 10)}, ${machine.cores} cores (${machine.processor}) and ${memory}${shared}, hastack ${versions.hastack} (${versions.commit}), Node ${versions.node}.`;
}

function runsOf(lines) {
  return lines.filter((line) => line.kind === 'run' && line.side === 'hastack').length;
}

function seconds(value) {
  return `${value.toFixed(2)} s`;
}

function span(all) {
  return `${Math.min(...all).toFixed(2)} to ${Math.max(...all).toFixed(2)} s`;
}

/** The first column is text, the others are numbers. */
function figureTable([head, ...rows]) {
  return [head, head.map((_, column) => (column === 0 ? '---' : '--:')), ...rows].map(row);
}

function row(cells) {
  return `| ${cells.join(' | ')} |`;
}

main();
