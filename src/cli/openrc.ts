// hastack openrc: the variables with which the stock client logs in as the administrator, for a shell to take in.
import { join } from 'node:path';
import { command } from './command.ts';
import type { Call, NoFlags } from './command.ts';
import { prepareRun } from './run-input.ts';
import { specArgument } from './spec-argument.ts';

export const openrcCommand = command<NoFlags, [string]>({
  brief: 'Print the OS_* environment variables of the administrator',
  usage: '[--lab] [SPEC]',
  description: [
    'Prints OS_AUTH_URL, OS_PASSWORD and the other variables that OpenStack clients read. The output contains the',
    'password, so source it instead of displaying it. Contacts no host.',
  ].join('\n'),
  examples: [
    { command: 'source <(hastack openrc)', does: 'logs this shell in' },
    { command: 'hastack openrc --json', does: 'the paths of openrc and clouds.yaml' },
  ],
  uses: ['lab', 'state'],
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: printOpenrc,
});

async function printOpenrc(call: Call<NoFlags>, spec: string): Promise<number> {
  const prepared = await prepareRun(call, { spec, command: 'openrc', emit: () => undefined });
  if ('entered' in prepared) return prepared.entered;
  const { logInFlow } = await import('../operations/log-in/flow.ts');
  const directory = await logInFlow(prepared.input);
  const { files, stdout } = call.world;
  const openrc = join(directory, 'openrc');
  const paths = { openrc, clouds: join(directory, 'clouds.yaml') };
  stdout.write(call.flags.json ? `${JSON.stringify(paths)}\n` : await files.read(openrc));
  return 0;
}
