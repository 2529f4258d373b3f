// hastack ssh: a shell on a host, over the way that apply takes: its address, user, key and host key as the spec has them.
import { quote } from '../remote/shell.ts';
import { command } from './command.ts';
import type { Call } from './command.ts';
import { hostArgument, specFlag } from './lab/twins.ts';
import type { SpecFlag } from './lab/twins.ts';
import { prepareRun } from './run-input.ts';
import { DEFAULT_SPEC } from './spec-argument.ts';

export const sshCommand = command<SpecFlag, string[]>({
  brief: 'Open a shell on a host, or run a command there',
  usage: '[--spec SPEC] [--lab] HOST [-- COMMAND…]',
  description: "Uses the same SSH settings as hastack's other commands. The exit status is that of the command.",
  examples: [
    { command: 'hastack ssh ctl1', does: 'a shell' },
    { command: 'hastack ssh ctl1 -- journalctl --unit haproxy --lines 20', does: 'one command' },
  ],
  uses: ['lab', 'state'],
  flags: { spec: specFlag },
  positional: { kind: 'array', parameter: hostArgument, minimum: 1 },
  run: openShell,
});

async function openShell(call: Call<SpecFlag>, host = '', ...words: readonly string[]): Promise<number> {
  const spec = call.flags.spec ?? DEFAULT_SPEC;
  const prepared = await prepareRun(call, { spec, command: 'ssh', emit: () => undefined, withoutFiles: true });
  if ('entered' in prepared) return prepared.entered;
  const { input } = prepared;
  const [{ requireHost }, { writtenSshConfig }] = await Promise.all([
    import('./limit.ts'),
    import('../run/transport.ts'),
  ]);
  requireHost(input.cluster, host, `you named ${host}`);
  // What is for scripts only in the configuration of apply: no terminal, no questions, no way to break off.
  const person = ['-o', 'BatchMode=no', '-o', 'EscapeChar=~', ...(words.length === 0 ? ['-t'] : [])];
  return call.world.attach(['ssh', '-F', writtenSshConfig(input), ...person, host, ...words.map(quote)]);
}
