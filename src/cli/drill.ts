// hastack drill: fails real parts and measures what users lose.
import type { DrillReport } from '../model/drill.ts';
import { HastackError } from '../model/error.ts';
import { command, toggle } from './command.ts';
import type { Call } from './command.ts';
import { eventOutput } from './event-output.ts';
import { prepareRun } from './run-input.ts';
import { imageFlags, imageFor } from './guest-image.ts';
import { randomDrill, randomFlags, refuseMixedModes } from './drill-random.ts';
import type { RandomFlags } from './drill-random.ts';
import { DEFAULT_SPEC, isSpecPath } from './spec-argument.ts';
import { bootsInstance, isUsualFor } from '../drills/drill.ts';
import type { Drill } from '../drills/drill.ts';

interface DrillFlags extends RandomFlags {
  readonly list?: boolean;
  readonly strict?: boolean;
}

const drillArgument = {
  parse: (text: string) => text,
  placeholder: 'SPEC|NAME',
  brief: 'The spec, then the drills to run; all of them unless named',
  proposeCompletions: async (partial: string) =>
    (await allDrills()).map(({ name }) => name).filter((name) => name.startsWith(partial)),
} as const;

export const drillCommand = command<DrillFlags, string[]>({
  brief: 'Inject faults and measure failover and downtime',
  usage: '[--list] [--strict] [--lab] [--random] [--image FILE [--ssh-user NAME]] [SPEC] [NAME...]',
  description: [
    'Checks that the cluster is healthy, starts probes, injects a fault, removes it and waits for recovery. The',
    'measured downtime is compared with the availability targets of the spec and with the prediction. Writes HTML and',
    'JSON reports.',
    'On real servers it first shows what will be interrupted and asks. Exits 1 when a drill did not pass.',
    'With --random it injects overlapping faults into the twins, and checks that no acknowledged write is lost, no',
    'instance runs twice, no healthy host is fenced, and the cluster recovers unattended. Exits 1 when one of these is',
    'violated or could not be observed.',
  ].join('\n'),
  examples: [
    { command: 'hastack drill --list', does: 'lists the drills' },
    { command: 'hastack drill --lab', does: 'all drills on the twins' },
    { command: 'hastack drill vip-holder-off', does: 'one drill on the real servers' },
    { command: 'hastack drill --random --seed 7 --for 1h', does: 'an hour of random faults on the twins' },
    { command: 'hastack drill --random --faults 100', does: '100 random faults, with a new seed' },
  ],
  uses: ['lab', 'state', 'yes'],
  flags: {
    list: toggle('List the drills and what they do'),
    strict: toggle('Judge twins by the limits of real servers'),
    ...randomFlags,
    ...imageFlags,
  },
  positional: { kind: 'array', parameter: drillArgument },
  run: drill,
});

async function drill(call: Call<DrillFlags>, ...words: readonly string[]): Promise<number> {
  const { flags, world } = call;
  const { spec, names } = splitWords(words);
  refuseMixedModes(flags, [...names, ...(flags.list ? ['--list'] : []), ...(flags.strict ? ['--strict'] : [])]);
  if (flags.random) return randomDrill(call, spec, programOf(call));
  if (flags.list) {
    const all = await allDrills();
    world.stdout.write(flags.json ? `${JSON.stringify(all.map(described))}\n` : listText(all));
    return 0;
  }
  const { TWIN_TOLERANCE, chosenDrills } = await import('./drill-options.ts');
  const chosen = names.length > 0 ? chosenDrills(names) : (await allDrills()).filter(({ total }) => total !== true);
  await confirmed(
    call,
    chosen.map(({ title, description }) => `${title}. ${description}`),
  );
  const output = await eventOutput({ ...call, flags: { ...flags, json: false } });
  try {
    const prepared = await prepareRun(call, {
      spec,
      command: 'drill',
      emit: flags.json ? () => undefined : output.emit,
    });
    if ('entered' in prepared) return prepared.entered;
    const { drillFlow } = await import('../operations/drill/flow.ts');
    const lab = flags.lab ?? false;
    const { cluster } = prepared.input;
    const drills = names.length > 0 ? chosen : chosen.filter((each) => isUsualFor(each, cluster));
    const { report, ok, file } = await drillFlow(prepared.input, {
      drills,
      program: programOf(call),
      tolerance: lab && !flags.strict ? TWIN_TOLERANCE : 1,
      lab,
      image: drills.some(bootsInstance) ? await imageFor(flags, prepared.input) : undefined,
      command: again(flags, [spec, ...names]),
    });
    output.close();
    world.stdout.write(flags.json ? `${JSON.stringify(report)}\n` : `${verdictText(report)}report: ${file}\n`);
    return ok ? 0 : 1;
  } finally {
    output.close();
  }
}

/** What the user types to do this again. */
function again({ lab = false, strict = false }: Call<DrillFlags>['flags'], words: readonly string[]): string {
  return ['hastack', 'drill', ...(lab ? ['--lab'] : []), ...(strict ? ['--strict'] : []), ...words].join(' ');
}

/** A spec may be left out; drills have names without a dot or a slash. */
function splitWords(words: readonly string[]): { readonly spec: string; readonly names: readonly string[] } {
  const [first, ...rest] = words;
  return first !== undefined && isSpecPath(first) ? { spec: first, names: rest } : { spec: DEFAULT_SPEC, names: words };
}

async function allDrills(): Promise<readonly Drill[]> {
  return (await import('../drills/catalogue/registry.gen.ts')).DRILLS;
}

export function programOf(call: Call<object>): readonly [string, ...string[]] {
  const [first, ...rest] = call.world.program;
  if (first === undefined) throw new Error('the program does not know how it was started');
  return [first, ...rest];
}

async function confirmed({ flags, world }: Call<DrillFlags>, drills: readonly string[]): Promise<void> {
  if (flags.lab || flags.yes) return;
  const refused = new HastackError({
    code: 'refused',
    message: `these drills interrupt a real cluster: ${drills.join(' ')}`,
    hint: 'run them on twins with --lab, or add --yes',
  });
  if (!world.interactive) throw refused;
  const { confirm } = await import('@clack/prompts');
  const answer = await confirm({
    message: `This interrupts the real cluster, one after another:\n${drills.join('\n')}\nGo on?`,
    initialValue: false,
  });
  if (answer !== true) throw refused;
}

function described({ name, title, description, fault, component, wants, probes, noFailures = [] }: Drill) {
  return { name, title, description, fault, component: component ?? 'host', target: wants, probes, noFailures };
}

function listText(drills: readonly Drill[]): string {
  return drills
    .map(({ name, title, description, fault, wants, probes, total, variant }) =>
      [
        name,
        `  ${title}. ${description}`,
        `  ${fault} on ${wants}; measured: ${probes.join(', ')}`,
        ...(total === true ? ['  on twins only, and only when it is named'] : []),
        ...(variant === undefined ? [] : [`  special cases: ${name}:${variant.help}`]),
        '',
      ].join('\n'),
    )
    .join('');
}

function verdictText(report: DrillReport): string {
  return report.drills
    .map(({ name, verdict, reason, probes, previous }) => {
      const figures = probes.map((probe) => `${probe.name} ${probe.measuredSeconds.toFixed(2)} s`).join(', ');
      const worse = (previous?.worse ?? []).map((line) => `\n             worse than last time: ${line}`).join('');
      const gaps = figures === '' ? '' : `\n             longest gaps: ${figures}`;
      return `${verdict.padEnd(12)} ${name}: ${reason}${gaps}${worse}\n`;
    })
    .join('');
}
