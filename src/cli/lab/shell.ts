// hastack lab shell: a root shell on a twin, by its out-of-band console: works without any network.
// With a command: runs it and exits with its status.
import { command } from '../command.ts';
import { hostArgument, openTwins, specFlag } from './twins.ts';
import type { SpecFlag } from './twins.ts';

export const labShellCommand = command<SpecFlag, string[]>({
  brief: 'Open a root shell on a twin, or run a command there',
  usage: '[--spec SPEC] HOST [-- COMMAND…]',
  description:
    'Uses the out-of-band console, which works during network faults. The exit status is that of the command.',
  examples: [
    { command: 'hastack lab shell ctl1', does: 'a root shell' },
    { command: 'hastack lab shell ctl1 -- systemctl --failed', does: 'one command' },
  ],
  uses: ['state'],
  flags: { spec: specFlag },
  positional: { kind: 'array', parameter: hostArgument, minimum: 1 },
  async run(call, host = '', ...words) {
    const { consoleArgv } = await import('../../lab/console.ts');
    const { lab } = await openTwins(call, call.flags.spec);
    const argv = [`TERM=${call.world.env['TERM'] ?? 'dumb'}`, ...(words.length === 0 ? ['bash', '-l'] : words)];
    return call.world.attach(await consoleArgv(lab, host, { argv, terminal: call.world.interactive }));
  },
});
