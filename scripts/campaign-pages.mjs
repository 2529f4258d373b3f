// Writes docs/reference/campaigns.md from campaigns/*.jsonl: what was measured again and again, when, with which
// versions and which command. --check: only says whether the page is up to date.
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { counted, figures, readLines } from './campaign-results.mjs';

const DIRECTORY = 'campaigns';
const PAGE = 'docs/reference/campaigns.md';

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
    'Written by `node scripts/campaign-pages.mjs` from the runs in `campaigns/`; do not edit. Each was made with',
    '`npm run campaign NAME` on the twins of `examples/three-controllers.yaml`, or of the spec before the slash in its name. They were',
    'up and healthy, on a machine with two cores and nothing beside it. Seconds are the longest time in which no request that was sent succeeded; for',
    '`mariadb-set` the longest time without an acknowledged row. A run is discarded, and made up for, when the control probe',
    'shows that the machine itself was held up. A run without `--strict` passes with up to three times its limits.',
    '',
    ...overview(names),
    ...names.flatMap((name) => section(name, readLines(join(DIRECTORY, `${name}.jsonl`)))),
  ].join('\n');
}

const COLUMNS = ['http-get', 'token-validate', 'token-issue', 'mariadb-set', 'rabbitmq-publish', 'instance-ping'];

/** One line each: what the worst run cost, and how long the part took to come back. */
function overview(names) {
  return [
    `| Drill | Passed | Rows lost | ${COLUMNS.join(' | ')} | healed after |`,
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
    'Seconds, of the worst run. `power-cut-staggered-runbook` is no drill of hastack: it shows what a recipe that many follow',
    'after a power cut loses, where `recover` loses nothing. The seconds of both `power-cut-staggered` campaigns end when the',
    'power returned; those of `power-cut-total` count until users were served again, as reports do now.',
    '`pair-unflushed` must fail: it is the control for flushing at commit. The runs of `pair/mirror-both-off` had a second lab',
    'beside them; in the first of `newer-first` the server had not yet gone on alone when it was cut, and so waited.',
    'Runs before 2026-12-18 were made while dead hosts were given up later (`docs/design/0032`).',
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

const text = page();
if (process.argv.includes('--check')) {
  if (readFileSync(PAGE, 'utf8') !== text) {
    console.error(`${PAGE} is out of date: node scripts/campaign-pages.mjs`);
    process.exitCode = 1;
  }
} else writeFileSync(PAGE, text);
