// Writes docs/reference/campaigns.md from campaigns/*.jsonl: what was measured again and again, when, with which
// versions and which command; and the failover table of the measurements page. --check: only says whether they are up to date.
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { counted, figures, readLines } from './campaign-results.mjs';

const DIRECTORY = 'campaigns';
const PAGE = 'docs/reference/campaigns.md';
const MEASUREMENTS = 'docs/reference/measurements.md';
const MARKED = /(?<=<!-- campaigns:failover -->\n)[^]*?(?=<!-- \/campaigns -->)/;
const HEADLINE_DRILLS = [
  'vip-holder-off',
  'galera-writer-off',
  'haproxy-killed',
  'rabbitmq-leader-off',
  'rabbitmq-partition',
  'rolling-reboot',
];
const HEADLINE_PROBES = {
  'http-get': 'API reads',
  'token-issue': 'Logins',
  'mariadb-set': 'Database writes',
  'rabbitmq-publish': 'Messages',
};

function page() {
  const names = readdirSync(DIRECTORY, { withFileTypes: true })
    .filter(({ name }) => !name.startsWith('.'))
    .flatMap((entry) =>
      entry.isDirectory()
        ? readdirSync(join(DIRECTORY, entry.name)).map((file) => `${entry.name}/${file}`)
        : entry.name,
    )
    .filter((file) => file.endsWith('.jsonl'))
    .map((file) => file.slice(0, -'.jsonl'.length))
    .toSorted();
  return [
    '# Campaigns',
    '',
    '<!-- Generated from campaigns/ by `node scripts/campaign-pages.mjs`; do not edit. -->',
    '',
    'The drill results behind the [measurements](measurements.md). Each campaign is `npm run campaign NAME` on healthy twins of',
    '`examples/three-controllers.yaml`, or of the spec before the slash in its name, on an otherwise idle 2-core machine.',
    'Times are the longest period without a successful request; for `mariadb-set`, without an acknowledged row. A run is discarded',
    'and repeated when the control probe stalls. A run without `--strict` passes with up to three times its limits.',
    '',
    ...overview(names),
    ...names.flatMap((name) => section(name, readLines(join(DIRECTORY, `${name}.jsonl`)))),
  ].join('\n');
}

const COLUMNS = ['http-get', 'token-validate', 'token-issue', 'mariadb-set', 'rabbitmq-publish', 'instance-ping'];

/** One line each: what the worst run cost, and how long the part took to come back. */
function overview(names) {
  return [
    `| Drill | Passed | Rows lost | ${COLUMNS.join(' | ')} | healthy after |`,
    `|---|---|---|${COLUMNS.map(() => '---|').join('')}---|`,
    ...names.map((name) => {
      const lines = readLines(join(DIRECTORY, `${name}.jsonl`));
      const good = counted(lines);
      const worst = new Map(figures(lines).map((each) => [each.probe, each.worst]));
      return [
        `| [${name}](#${name.replace('/', '')})`,
        `${good.filter((line) => line.verdict === 'pass').length} of ${good.length}`,
        good.reduce((sum, line) => sum + line.lostWrites, 0),
        ...COLUMNS.map((probe) => worst.get(probe)?.toFixed(1) ?? ''),
        `${Math.round(Math.max(0, ...good.map((line) => line.healSeconds ?? 0)))} |`,
      ].join(' | ');
    }),
    '',
    'Times are seconds, from the worst run.',
    '',
    '- `power-cut-staggered-runbook` (a common manual procedure) and `pair-unflushed` (no flush at commit) are negative controls and must fail.',
    '- Probe times of `power-cut-staggered` end when power returns; those of `power-cut-total` end when users are served again.',
    '- `pair/mirror-both-off` shared the machine with a second lab. In the first `newer-first` run the server lost power before it',
    '  had continued alone, so it waited for its peer.',
    '',
  ];
}

function section(name, lines) {
  const good = counted(lines);
  const lost = good.reduce((sum, line) => sum + line.lostWrites, 0);
  const failed = good.filter((line) => line.verdict !== 'pass');
  const discarded = lines.flatMap((line) => [
    ...(line.repeated ?? []).map((reason) => `run ${line.run}, repeated: ${reason}`),
    ...(line.discarded === undefined ? [] : [`run ${line.run}: ${line.discarded}`]),
  ]);
  const [first] = good;
  const last = good.at(-1);
  const versions = Object.entries(first?.versions ?? {}).map(([what, version]) => `${what} ${version}`);
  return [
    `## ${name}`,
    '',
    `${good.length} runs, ${good.length - failed.length} passed, ${lost} acknowledged rows lost, ${discarded.length} attempts discarded.`,
    first === undefined ? '' : `From ${first.startedAt} to ${last.startedAt}. ${versions.join(', ')}.`,
    `Command of a run: \`${first?.command ?? ''}\``,
    '',
    '| Probe | n | Median, s | Worst, s |',
    '|---|---|---|---|',
    ...figures(lines).map(
      ({ probe, n, median, worst }) => `| ${probe} | ${n} | ${median.toFixed(3)} | ${worst.toFixed(3)} |`,
    ),
    '',
    ...failed.map((line) => `- run ${line.run}: ${line.verdict}: ${line.reason}`),
    ...discarded.map((text) => `- discarded: ${text}`),
    ...(failed.length + discarded.length > 0 ? [''] : []),
  ];
}

function failoverTable() {
  const probes = Object.keys(HEADLINE_PROBES);
  const rows = HEADLINE_DRILLS.map((name) => {
    const lines = readLines(join(DIRECTORY, `${name}.jsonl`));
    const worst = new Map(figures(lines).map((each) => [each.probe, each.worst.toFixed(1)]));
    return [`[${name}](campaigns.md#${name})`, counted(lines).length, ...probes.map((probe) => worst.get(probe) ?? '')];
  });
  const head = [
    ['Drill', 'Runs', ...Object.values(HEADLINE_PROBES)],
    ['---', '--:', ...probes.map(() => '--:')],
  ];
  return `\n${[...head, ...rows].map((cells) => `| ${cells.join(' | ')} |\n`).join('')}\n`;
}

const pages = { [PAGE]: page(), [MEASUREMENTS]: readFileSync(MEASUREMENTS, 'utf8').replace(MARKED, failoverTable) };
for (const [file, text] of Object.entries(pages)) {
  if (!process.argv.includes('--check')) writeFileSync(file, text);
  else if (readFileSync(file, 'utf8') !== text) {
    console.error(`${file} is out of date: node scripts/campaign-pages.mjs`);
    process.exitCode = 1;
  }
}
