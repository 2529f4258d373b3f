// hastack restart: a rolling restart of one service.
import type { Turn } from '../operations/restart/flow.ts';
import { HastackError } from '../model/error.ts';
import { askingOutput } from './asking-output.ts';
import { command } from './command.ts';
import type { Call } from './command.ts';
import type { Question } from './confirm-plan.ts';
import { prepareRun } from './run-input.ts';
import { isSpecPath, specArgument } from './spec-argument.ts';

const serviceArgument = {
  parse: (text: string) => text,
  placeholder: 'SERVICE',
  brief: 'A service as `plan` names it, or one of its units',
} as const;

export const restartCommand = command<object, [string, string]>({
  brief: 'Restart a service, one host at a time',
  usage: '[--limit HOSTS] [--yes] [--lab] SERVICE [SPEC]',
  description: [
    'Moves to the next host only when the cluster is healthy. APIs are drained in HAProxy first, and a quorum member',
    'restarts only while all others run. HAProxy and Keepalived are reloaded. The hosts must match the spec.',
  ].join('\n'),
  examples: [
    { command: 'hastack restart rabbitmq', does: 'every broker, one after the other' },
    { command: 'hastack restart nova-conductor', does: 'one unit of Nova' },
    { command: 'hastack restart --limit cmp2 nova-compute', does: 'on one host; its instances keep running' },
  ],
  uses: ['lab', 'state', 'limit', 'yes'],
  flags: {},
  positional: { kind: 'tuple', parameters: [serviceArgument, specArgument] },
  run: restart,
});

async function restart(call: Call<object>, ...words: readonly [string, string]): Promise<number> {
  const [service, spec] = isSpecPath(words[0]) && !isSpecPath(words[1]) ? [words[1], words[0]] : words;
  const output = await askingOutput(call);
  try {
    const prepared = await prepareRun(call, { spec, command: 'restart', emit: output.emit });
    if ('entered' in prepared) return prepared.entered;
    const { restartFlow } = await import('../operations/restart/flow.ts');
    await restartFlow(prepared.input, { service, confirm: confirmRestart(call, output.question) });
    return 0;
  } finally {
    output.close();
  }
}

/** As with apply, nobody is asked in scripts. */
function confirmRestart({ flags, world }: Call<object>, question: Question): (turns: readonly Turn[]) => Promise<void> {
  return async (turns) => {
    if (!world.interactive || flags.json || flags.yes || flags.lab) return;
    const yes = await question.around(async () => {
      for (const { host, units } of turns) world.stdout.write(`${host}: ${units.map(({ name }) => name).join(', ')}\n`);
      return question.ask('Restart these, one host at a time?');
    });
    if (!yes) throw new HastackError({ code: 'refused', message: 'nothing was restarted', hint: '--yes does not ask' });
  };
}
