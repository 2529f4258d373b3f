// hastack host replace: a blank host takes the place of a lost one.
import { exitCodeOf, HastackError } from '../../model/error.ts';
import type { Replacement } from '../../operations/replace/replace.ts';
import { command, toggle } from '../command.ts';
import type { Call } from '../command.ts';
import { planText } from '../confirm-plan.ts';
import type { Question } from '../confirm-plan.ts';
import { askingOutput } from '../asking-output.ts';
import { hostArgument } from '../lab/twins.ts';
import { prepareRun } from '../run-input.ts';
import { isSpecPath, specArgument } from '../spec-argument.ts';

interface ReplaceFlags {
  readonly oldIsOff?: boolean;
  readonly ignoreHostChecks?: boolean;
}

export const hostReplaceCommand = command<ReplaceFlags, [string, string]>({
  brief: 'Replace a lost host with a freshly installed one',
  usage: '[--old-is-off] [--ignore-host-checks] [--yes] [--lab] HOST [SPEC]',
  description: [
    'The new host needs the same name and addresses, a plain Debian, and its SSH host key in known_hosts. The other',
    'hosts must be healthy. After showing its plan and asking, the command removes the lost member from RabbitMQ,',
    'OVN, Ceph and etcd, and deploys the new host like `apply --limit HOST`. If it is interrupted, run it again to',
    'resume.',
    'The old host must stay powered off. If its BMC cannot confirm that, you are asked; scripts pass --old-is-off.',
  ].join('\n'),
  examples: [
    { command: 'hastack host replace ctl3', does: 'ctl3 was lost; a new machine with its addresses is on' },
    { command: 'hastack host replace --yes --old-is-off ctl3', does: 'the same from a script' },
  ],
  uses: ['lab', 'state', 'yes'],
  flags: {
    oldIsOff: toggle('Confirm that the old host is powered off and will stay off'),
    ignoreHostChecks: toggle('Deploy the new host even if the host checks find a critical fault'),
  },
  positional: { kind: 'tuple', parameters: [hostArgument, specArgument] },
  run: replaceHost,
});

async function replaceHost(call: Call<ReplaceFlags>, ...words: readonly [string, string]): Promise<number> {
  // Most commands take the spec first, and here too nobody should have to remember.
  const [host, spec] = isSpecPath(words[0]) && !isSpecPath(words[1]) ? [words[1], words[0]] : words;
  const output = await askingOutput(call);
  try {
    const prepared = await prepareRun(call, { spec, command: 'host replace', emit: output.emit });
    if ('entered' in prepared) return prepared.entered;
    const { replaceHostFlow } = await import('../../operations/replace/flow.ts');
    const { error } = await replaceHostFlow(prepared.input, {
      host,
      ignoreHostChecks: call.flags.ignoreHostChecks ?? false,
      confirm: confirmReplacement(call, output.question),
    });
    return error === undefined ? 0 : exitCodeOf(error);
  } finally {
    output.close();
  }
}

/** Twins have one machine under each name, so the old one is off when the new one answers. */
export function confirmReplacement(
  { flags, world, color }: Pick<Call<ReplaceFlags>, 'flags' | 'world' | 'color'>,
  question: Question,
): (replacement: Replacement) => Promise<void> {
  return async (replacement) => {
    const { host, doubt } = replacement;
    const asks = world.interactive && !flags.json && !flags.yes;
    const open = doubt !== undefined && !flags.oldIsOff && !flags.lab;
    if (open && !asks)
      throw refused(doubt, `make sure that the old ${host} is off and cannot start again, then add --old-is-off`);
    if (flags.yes || flags.lab) return;
    if (!asks) throw refused(`${host} would be replaced`, 'to proceed, add --yes');
    const yes = await question.around(async () => {
      world.stdout.write(await replacementText(replacement, color));
      if (open && !(await question.ask(`${capital(doubt)}. Is the old ${host} permanently off?`))) return false;
      return question.ask(`Replace the old ${host} with the new one?`);
    });
    if (!yes) throw refused('nothing was changed', 'run it again when you are ready');
  };
}

async function replacementText({ steps, warnings, plan }: Replacement, color: boolean): Promise<string> {
  const lines = [
    ...steps.map((step) => `${step.host}: ${step.does}`),
    ...steps.flatMap(({ destroys }) => (destroys === undefined ? [] : [`! ${destroys}`])),
    ...warnings.map((warning) => `! ${warning}`),
    '',
  ];
  return `${lines.join('\n')}${await planText(plan, color)}`;
}

function capital(text: string): string {
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}`;
}

function refused(message: string, hint: string): HastackError {
  return new HastackError({ code: 'refused', message, hint });
}
