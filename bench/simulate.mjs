// How long all single failures and all pairs of a cluster take, against trying pairs one by one in the same run, and
// how it grows; then the whole command for the smallest, as a user starts it. Needs a build (npm run build).
//   node bench/simulate.mjs [--largest 1000] [--record]
//     --largest  compute hosts of the largest cluster
//     --record   writes bench/results/simulate.jsonl; then `node bench/table.mjs`
// Wall clock and CPU time: on a machine that does something else only the latter says anything. Memory is the largest
// that the process ever held. Answers that differ from those of the plain evaluator end the bench.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { median, series } from './lib/results.mjs';

const built = new URL('../build/', import.meta.url);
const load = (path) => import(new URL(path, built));
const [{ checkSpec }, { predictedFailures }, { COMPONENTS }, { Evaluator }, { simulate }, { bruteForce }] =
  await Promise.all([
    load('spec/check.js'),
    load('operations/simulate/predict.js'),
    load('components/registry.gen.js'),
    load('simulate/evaluator.js'),
    load('simulate/simulate.js'),
    load('simulate/testing/brute-force.js'),
  ]);

const { values } = parseArgs({
  options: { largest: { type: 'string', default: '1000' }, record: { type: 'boolean', default: false } },
});

const SIZES = [
  { controllers: 3, computes: 20, racks: 4 },
  { controllers: 3, computes: 100, racks: 10 },
  { controllers: 5, computes: 400, racks: 20 },
  { controllers: 9, computes: 1000, racks: 40 },
];
const SAMPLE = 1000;

function spec({ controllers, computes, racks }) {
  let index = 0;
  const host = (name, roles, rack) => {
    index += 1;
    const tail = `${Math.floor(index / 250)}.${(index % 250) + 1}`;
    return `  ${name}: { roles: [${roles}], domains: { rack: r${rack}, power: ${'ab'[rack % 2]} }, addresses: { management: 10.0.${tail}, data: 10.1.${tail} } }`;
  };
  return [
    'cluster: bench',
    'preset: three-controllers',
    'networks:',
    '  management: { cidr: 10.0.0.0/16, interface: eno1 }',
    '  data: { cidr: 10.1.0.0/16, interface: bond0 }',
    '  external: { cidr: 203.0.113.0/24, zone: edge, interface: eno3, gateway: 203.0.113.1 }',
    'vips:',
    '  public: { network: management, address: 10.0.255.10 }',
    '  internal: { network: data, address: 10.1.255.10 }',
    'hosts:',
    ...Array.from({ length: controllers }, (_, at) => host(`ctl${at + 1}`, 'control, network', (at % racks) + 1)),
    ...Array.from({ length: computes }, (_, at) => host(`cmp${at + 1}`, 'compute', (at % racks) + 1)),
    'services: { cinder: { store: lvm } }',
    '',
  ].join('\n');
}

/** Seconds of CPU that the plain evaluator needs for one pair, from a sample; its answers must be those of the fast one. */
function plainSeconds(model) {
  const rules = model.nodes
    .filter((node) => !node.id.startsWith('vip/'))
    .map((node) => ({ ...node.rule, id: node.id, title: node.title }));
  const plain = bruteForce(model.cluster, rules);
  const fast = new Evaluator(model);
  const pick = (at) => model.elements[(at * 7919) % model.elements.length];
  const pairs = Array.from({ length: model.elements.length > 2000 ? SAMPLE / 50 : SAMPLE }, (_, at) => [
    pick(at),
    pick(3 * at + 1),
  ]);
  const before = process.cpuUsage();
  const answers = pairs.map((pair) =>
    model.capabilities.map(({ capability }) =>
      plain(
        pair.map(({ name }) => name),
        capability,
      ),
    ),
  );
  const { user, system } = process.cpuUsage(before);
  const seconds = (user + system) / 1e6 / pairs.length;
  pairs.forEach((pair, at) => {
    fast.effectsOf(pair).forEach((effect, index) => {
      const share = effect.loss?.share ?? 0;
      if (Math.abs(share - answers[at][index].share) > 1e-9)
        throw new Error(`disagreement about ${pair.map(({ name }) => name).join(' + ')}`);
    });
  });
  return seconds;
}

function measure(size) {
  const { planned } = checkSpec(spec(size), 'bench.yaml');
  const model = predictedFailures(planned, COMPONENTS);
  const start = performance.now();
  const cpu = process.cpuUsage();
  const report = simulate(model, { failures: 2 });
  const seconds = (performance.now() - start) / 1000;
  const { user, system } = process.cpuUsage(cpu);
  // Before the plain evaluator takes its own.
  const peakMiB = Math.round(process.resourceUsage().maxRSS / 1024);
  return {
    ...size,
    things: report.elements,
    failures: report.examined,
    classes: report.scenarios.length,
    seconds,
    cpuSeconds: (user + system) / 1e6,
    peakMiB,
    oneByOneSeconds: plainSeconds(model) * report.examined,
  };
}

const RUNS = 5;

/** `hastack simulate --failures 2`, from its start to its end: what a user waits for. */
function command(size) {
  const folder = mkdtempSync(join(tmpdir(), 'hastack-bench-'));
  const file = join(folder, 'cluster.yaml');
  writeFileSync(file, spec(size));
  const argv = [process.execPath, fileURLToPath(new URL('main.js', built)), 'simulate', '--failures', '2', file];
  const runs = Array.from({ length: RUNS }, () => {
    const script = 'TIMEFORMAT="%R %U %S"; time "$@" >/dev/null';
    const { stderr } = spawnSync('bash', ['-c', script, 'bash', ...argv], { encoding: 'utf8' });
    const [real, user, system] = stderr.trim().split('\n').at(-1).split(' ').map(Number);
    return { seconds: real, cpuSeconds: user + system };
  });
  rmSync(folder, { recursive: true });
  return {
    seconds: median(runs.map(({ seconds }) => seconds)),
    cpuSeconds: median(runs.map(({ cpuSeconds }) => cpuSeconds)),
  };
}

const record = values.record ? series('simulate') : () => undefined;
const sizes = SIZES.filter(({ computes }) => computes <= Number(values.largest));
for (const size of sizes) {
  const result = measure(size);
  record({ kind: 'size', ...result });
  const { controllers, computes, things, failures, classes, seconds, cpuSeconds, peakMiB, oneByOneSeconds } = result;
  console.log(
    `${controllers} + ${computes} hosts: ${things} things, ${failures} failures, ${classes} classes in ${seconds.toFixed(2)} s (${cpuSeconds.toFixed(2)} s CPU), at most ${peakMiB} MiB; one by one ${oneByOneSeconds.toFixed(0)} s, ${Math.round(oneByOneSeconds / cpuSeconds)} times as long`,
  );
}
const whole = command(SIZES[0]);
record({ kind: 'summary', command: whole });
console.log(
  `the command for ${SIZES[0].controllers} + ${SIZES[0].computes} hosts: ${whole.seconds.toFixed(2)} s (${whole.cpuSeconds.toFixed(2)} s CPU), median of ${RUNS} runs`,
);
