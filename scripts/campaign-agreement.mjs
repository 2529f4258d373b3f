// How many measurements of campaigns/*.jsonl lie outside of what the failure model predicts; at most 1 in 10 may.
// Exits 1 when there are more. Needs a build (npm run build).
//   node scripts/campaign-agreement.mjs [SPEC]     SPEC: what the campaigns ran on, examples/three-controllers.yaml
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { readLines } from './campaign-results.mjs';

const DIRECTORY = 'campaigns';
const load = (path) => import(new URL(`../build/${path}`, import.meta.url));
const [{ checkSpec }, { COMPONENTS }, { rulesOfCluster }, { agreements, ALLOWED_OUTSIDE }] = await Promise.all([
  load('spec/check.js'),
  load('components/registry.gen.js'),
  load('operations/simulate/predict.js'),
  load('operations/drill/agreement.js'),
]);

const spec = process.argv[2] ?? 'examples/three-controllers.yaml';
const { planned } = checkSpec(readFileSync(spec, 'utf8'), spec);
const lines = readdirSync(DIRECTORY)
  .filter((name) => name.endsWith('.jsonl'))
  .toSorted()
  .flatMap((name) => readLines(join(DIRECTORY, name)));
const all = agreements(rulesOfCluster(planned, COMPONENTS), lines);
const sum = (of) => all.reduce((total, each) => total + of(each), 0);
const total = sum(({ measurements }) => measurements);
const outside = sum(({ below, above }) => below + above);
const number = (seconds) => String(Number(seconds.toFixed(2)));

for (const { campaign, probe, measurements, predicted, below, above, afterwards } of all) {
  const range = `${number(predicted.low)} to ${number(predicted.high)} s, expected ${number(predicted.expected)} s`;
  const result = below + above === 0 ? 'all inside' : `${below} below, ${above} above`;
  console.log(`${campaign} ${probe}: ${measurements} runs, predicted ${range}: ${result}${afterwards ? ' *' : ''}`);
}
if (all.some(({ afterwards }) => afterwards))
  console.log('* recorded no prediction: compared with what the rules predict today');
console.log(
  `${outside} of ${total} measurements are outside (${((100 * outside) / total).toFixed(1)} %, at most 10 %)`,
);
process.exitCode = total > 0 && outside / total <= ALLOWED_OUTSIDE ? 0 : 1;
