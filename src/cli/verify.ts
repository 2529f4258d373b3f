// hastack verify: uses the cloud as its users do, from log-in to an instance that answers, and cleans up.
import type { VerifyReport } from '../operations/verify/report.ts';
import { command, toggle } from './command.ts';
import type { Call } from './command.ts';
import { eventOutput } from './event-output.ts';
import { imageFlags, imageFor, word } from './guest-image.ts';
import type { ImageFlags } from './guest-image.ts';
import { prepareRun } from './run-input.ts';
import { specArgument } from './spec-argument.ts';

interface VerifyFlags extends ImageFlags {
  readonly clean?: boolean;
  readonly flavor?: string;
}

export const verifyCommand = command<VerifyFlags, [string]>({
  brief: 'Test the cloud end to end in a temporary project',
  usage: '[--lab] [--clean] [--image FILE [--ssh-user NAME] [--flavor NAME]] [SPEC]',
  description: [
    'Logs in, creates a project with a user, network, router, image, instances and volume, reaches the instances from',
    'outside and from each other, opens a console, migrates, snapshots and resizes an instance, runs a stack, logs in',
    'to the dashboard; then removes all of it, also when something failed. Objects of other projects are never removed.',
    'Steps whose service is not deployed are reported as skipped.',
    'Exit 1 when a step failed or something was left behind, 3 when the cloud could not be reached.',
  ].join('\n'),
  examples: [
    { command: 'hastack verify', does: 'the cloud of ./cluster.yaml' },
    { command: 'hastack verify --lab --json', does: 'the twins; prints one JSON document' },
    { command: 'hastack verify --clean', does: 'only removes what earlier runs left' },
    {
      command: 'hastack verify --image debian-13-genericcloud-amd64.qcow2 --ssh-user debian --flavor m1.small',
      does: 'boots your own image',
    },
  ],
  uses: ['lab', 'state'],
  flags: {
    clean: toggle('Only remove what earlier runs left'),
    ...imageFlags,
    flavor: word('NAME', 'Use this existing flavor instead of a temporary one with 128 MiB'),
  },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: verify,
});

async function verify(call: Call<VerifyFlags>, spec: string): Promise<number> {
  const { flags, world } = call;
  const output = await eventOutput({ ...call, flags: { ...flags, json: false } });
  try {
    const emit = flags.json ? () => undefined : output.emit;
    const prepared = await prepareRun(call, { spec, command: 'verify', emit });
    if ('entered' in prepared) return prepared.entered;
    const { verifyFlow } = await import('../operations/verify/flow.ts');
    const report = await verifyFlow(prepared.input, {
      image: flags.clean ? undefined : await imageFor(flags, prepared.input),
      clean: flags.clean ?? false,
      ...(flags.flavor === undefined ? {} : { flavor: flags.flavor }),
    });
    output.close();
    world.stdout.write(flags.json ? `${JSON.stringify(report)}\n` : reportText(report));
    if (prepared.input.signal?.aborted === true) return 130;
    return report.ok ? 0 : 1;
  } finally {
    output.close();
  }
}

export function reportText({ ok, steps, skipped, leftBehind }: VerifyReport): string {
  const failed = steps.filter((step) => !step.ok);
  return [
    ...failed.map(({ name, detail }) => `failed: ${name}: ${detail}`),
    ...leftBehind.map((what) => `left behind: ${what}`),
    ...(skipped.length === 0 ? [] : [`skipped: ${skipped.map(({ name }) => name).join(', ')}`]),
    `${ok ? 'verified' : 'not verified'}: ${steps.length - failed.length} steps passed, ${failed.length} failed, ${skipped.length} skipped`,
    '',
  ].join('\n');
}
