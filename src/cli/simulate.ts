// hastack simulate: what every failure costs, before anything is installed. Reads the spec and nothing else.
// Exit 1 when a promise of the spec is broken.
import type { SimulationReport } from '../model/simulation.ts';
import { HastackError, formatPosition } from '../model/error.ts';
import { command, toggle } from './command.ts';
import type { Call } from './command.ts';
import { specArgument } from './spec-argument.ts';

interface SimulateFlags {
  readonly failures?: 1 | 2;
  readonly all?: boolean;
  readonly html?: string;
  readonly svg?: string;
  readonly layout?: string;
}

const file = (brief: string) =>
  ({ kind: 'parsed', parse: (text: string) => text, optional: true, placeholder: 'FILE', brief }) as const;

export const simulateCommand = command<SimulateFlags, [string]>({
  brief: 'Predict the downtime of every failure, before anything is installed',
  usage: '[--failures 1|2] [--all] [--html FILE] [--svg FILE] [--layout FILE] [SPEC]',
  description: [
    'For every failure (host, disk, NIC, switch, rack, power feed, process dead or frozen, external services; with',
    '--failures 2 every pair) and everything users do: unaffected, interrupted for about N seconds, or down, and why.',
    'Contacts no host. Exits 1 when an availability target is missed.',
  ].join('\n'),
  examples: [
    { command: 'hastack simulate', does: 'single failures of ./cluster.yaml' },
    { command: 'hastack simulate --verbose', does: 'with the reason for each result' },
    { command: 'hastack simulate --html matrix.html', does: 'an interactive page, including pairs of failures' },
    { command: 'hastack simulate --svg cluster.svg', does: 'the map of the cluster, for a document' },
    { command: 'hastack simulate --layout layout.svg', does: 'a compact diagram of the roles' },
    { command: 'hastack simulate --json', does: 'every class of failures, with the timeouts behind it' },
  ],
  flags: {
    failures: {
      kind: 'parsed',
      parse: parseFailures,
      optional: true,
      placeholder: '1|2',
      brief: '2: also every pair of failures (implied by --html)',
    },
    all: toggle('Also failures without effect'),
    html: file('Write the map and the matrix as one page'),
    svg: file('Write the map as a drawing'),
    layout: file('Write a compact diagram of the roles'),
  },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: runSimulate,
});

function parseFailures(text: string): 1 | 2 {
  if (text === '1') return 1;
  if (text === '2') return 2;
  throw new Error('must be 1 or 2');
}

async function runSimulate(call: Call<SimulateFlags>, spec: string): Promise<number> {
  const { flags, world, color } = call;
  const [{ loadSpec }, { requirePlanned }, { declaredInstances, simulateCluster }, { printable }] = await Promise.all([
    import('../spec/load.ts'),
    import('../spec/check.ts'),
    import('../operations/simulate/simulate.ts'),
    import('../render/style.ts'),
  ]);
  const loaded = await loadSpec(spec);
  const planned = requirePlanned(loaded);
  for (const { severity, at, message } of loaded.findings) {
    if (severity === 'critical')
      world.stderr.write(`warning: ${formatPosition(at)}: blocks deployment: ${printable(message)}\n`);
  }
  const report = simulateCluster(planned, {
    // On the page two things can be failed at once.
    failures: flags.failures ?? (flags.html === undefined ? 1 : 2),
    all: flags.all ?? false,
    declared: declaredInstances(loaded.cloudFiles),
  });
  await writeFiles(call, report);
  if (flags.json) world.stdout.write(`${JSON.stringify(report, null, 2)}\n`);
  else {
    const [{ simulationText }, { styleFor }] = await Promise.all([
      import('../render/simulation-text.ts'),
      import('../render/style.ts'),
    ]);
    world.stdout.write(simulationText(report, { style: styleFor(color), verbose: flags.verbose ?? false }));
  }
  return report.brokenPromises.some(({ severity }) => severity === 'critical') ? 1 : 0;
}

/** What is drawn for each flag. */
const DRAWINGS = {
  html: async (report: SimulationReport) => (await import('../render/simulation-html.ts')).simulationHtml(report),
  svg: async (report: SimulationReport) => (await import('../render/simulation-svg.ts')).simulationSvg(report),
  layout: async (report: SimulationReport) => (await import('../render/layout-drawing.ts')).layoutDrawing(report),
} as const;

async function writeFiles({ flags, world }: Call<SimulateFlags>, report: SimulationReport): Promise<void> {
  const wanted = (Object.keys(DRAWINGS) as (keyof typeof DRAWINGS)[]).flatMap((flag) => {
    const path = flags[flag];
    return path === undefined ? [] : [{ flag, path }];
  });
  for (const { flag, path } of wanted) {
    const other = wanted.find((each) => each.flag !== flag && each.path === path);
    if (other === undefined) continue;
    throw new HastackError({
      code: 'usage',
      message: `--${flag} and --${other.flag} name the same file ${path}`,
      hint: 'give them two names',
    });
  }
  for (const { flag, path } of wanted) {
    // One after the other: what is said about them is in their order.
    // oxlint-disable-next-line no-await-in-loop
    await world.files.write(path, await DRAWINGS[flag](report), { exclusive: false });
    world.stderr.write(`wrote ${path}\n`);
  }
}
