// hastack rehearse: boots twins of the user's own cluster, deploys to them, breaks them, reports, removes them.
import { exitCodeOf, HastackError } from '../model/error.ts';
import { asTyped } from './as-typed.ts';
import { command, toggle } from './command.ts';
import type { Call } from './command.ts';
import { programOf } from './drill.ts';
import { eventOutput } from './event-output.ts';
import { imageFor } from './guest-image.ts';
import { labOpenText } from './log-in.ts';
import { specArgument } from './spec-argument.ts';

interface RehearseFlags {
  readonly keep?: boolean;
  readonly bare?: boolean;
  readonly drills?: readonly string[];
}

interface InsideFlags {
  readonly drills?: readonly string[];
}

const drillsFlag = {
  kind: 'parsed',
  parse: (text: string) => text,
  variadic: ',',
  optional: true,
  placeholder: 'NAME,...',
  brief: 'Other drills than the usual four; `hastack drill --list` shows them',
} as const;

export const rehearseCommand = command<RehearseFlags, [string]>({
  brief: 'Deploy, verify and drill the cluster on twins (containers on this machine)',
  usage: '[--keep] [--bare] [--drills NAME,...] [SPEC]',
  description: [
    'Runs lab up, apply, status, verify, plan (must be empty), four drills and lab down. Needs root, and leaves this',
    "machine's network unchanged. The report lists how twins differ from real servers. Exits 1 when a step failed.",
  ].join('\n'),
  examples: [
    { command: 'hastack rehearse', does: 'the cluster of ./cluster.yaml' },
    { command: 'hastack rehearse --keep', does: 'leaves the twins running afterwards' },
    { command: 'hastack rehearse --bare', does: 'with every package installed from apt on empty Debian' },
  ],
  uses: ['state'],
  flags: {
    keep: toggle('Leave the twins running; `hastack lab down` removes them'),
    bare: toggle('Twins without packages: the deployment installs them from apt'),
    drills: drillsFlag,
  },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: rehearse,
});

async function rehearse(call: Call<RehearseFlags>, spec: string): Promise<number> {
  const { flags, world } = call;
  const { chosenDrills } = await import('./drill-options.ts');
  // A misspelt drill is said before twins are booted for it.
  chosenDrills(flags.drills ?? []);
  const output = await eventOutput(call);
  let hint = '';
  try {
    const [{ openTwins }, { imageContents, needsBareTwins }] = await Promise.all([
      import('./lab/twins.ts'),
      import('./lab/up.ts'),
    ]);
    const { cluster, options } = await openTwins(call, spec, 'rehearse');
    const { rehearseFlow } = await import('../operations/rehearse/flow.ts');
    const { signal, ...lab } = options;
    const state = flags.state === undefined ? [] : ['--state', flags.state];
    const result = await rehearseFlow({
      lab: {
        ...lab,
        ...(await imageContents(cluster)),
        bare: flags.bare ?? needsBareTwins(cluster),
        onProgress: ({ stage, host, message }) =>
          output.emit({ event: 'note', message: `${stage}: ${message}`, ...(host === undefined ? {} : { host }) }),
        ...(signal === undefined ? {} : { signal }),
      },
      emit: output.emit,
      inside: [
        ...world.program.slice(1),
        'internal-rehearse',
        '--json',
        '--lab',
        ...(flags.drills === undefined ? [] : ['--drills', flags.drills.join(',')]),
        ...state,
        spec,
      ],
      keep: flags.keep ?? false,
      ...(signal === undefined ? {} : { signal }),
    });
    const isDeployed = result.steps.some(({ name, ok }) => name === 'apply' && ok);
    if (flags.keep === true && flags.json !== true && isDeployed) hint = labOpenText(cluster, [...state, spec]);
    return result.exitCode;
  } finally {
    output.close();
    world.stdout.write(asTyped(hint, world.env));
  }
}

/** The part inside the lab; prints events as JSON lines. */
export const internalRehearseCommand = command<InsideFlags, [string]>({
  brief: 'The part of a rehearsal inside the lab',
  usage: 'SPEC',
  description: 'Started by `hastack rehearse`.',
  examples: [{ command: 'hastack internal-rehearse --lab --json cluster.yaml', does: 'apply, status, plan, drills' }],
  uses: ['lab', 'state'],
  flags: { drills: drillsFlag },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: rehearseInside,
});

async function rehearseInside(call: Call<InsideFlags>, spec: string): Promise<number> {
  const output = await eventOutput(call);
  const { prepareRun } = await import('./run-input.ts');
  const prepared = await prepareRun(call, { spec, command: 'rehearse', emit: output.emit });
  if ('entered' in prepared) return prepared.entered;
  const { rehearseInsideFlow } = await import('../operations/rehearse/rehearse-inside.ts');
  const { rehearsedDrills, TWIN_TOLERANCE, chosenDrills } = await import('./drill-options.ts');
  try {
    await rehearseInsideFlow(prepared.input, {
      drills: {
        drills: chosenDrills(call.flags.drills ?? rehearsedDrills(prepared.input.cluster)),
        program: programOf(call),
        tolerance: TWIN_TOLERANCE,
        lab: true,
        image: await imageFor({}, prepared.input),
        command: `hastack rehearse ${spec}`,
      },
    });
    return 0;
  } catch (error) {
    if (!(error instanceof HastackError)) throw error;
    const { code, message, hint, host } = error;
    output.emit({ event: 'failed', code, message, hint, ...(host === undefined ? {} : { host }) });
    return exitCodeOf(error);
  }
}
