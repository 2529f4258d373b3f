// hastack host power: the power button of a server, through its board (BMC).
import { HastackError } from '../../model/error.ts';
import { command } from '../command.ts';
import type { Call, NoFlags } from '../command.ts';
import { hostArgument, report } from '../lab/twins.ts';
import { prepareRun } from '../run-input.ts';
import { specArgument } from '../spec-argument.ts';
import { wordArgument } from '../word-argument.ts';

const ACTIONS = ['on', 'off'] as const;
type Action = (typeof ACTIONS)[number];

export const hostPowerCommand = command<NoFlags, [Action, string, string]>({
  brief: 'Power a host on or off through its BMC',
  usage: 'on|off [--yes] [--lab] HOST [SPEC]',
  description: [
    'Returns when the BMC reports the new power state. The BMC is set in the spec (hosts.NAME.bmc); `hastack state',
    'bmc` stores its password. `off` asks first, then cuts the power without a shutdown: services fail over to other',
    'hosts.',
  ].join('\n'),
  examples: [
    { command: 'hastack host power on ctl3', does: 'after a drill that could not bring it back' },
    {
      command: 'hastack host power off ctl3',
      does: 'makes sure that a lost host is off, before `recover --without ctl3`',
    },
  ],
  uses: ['lab', 'state', 'yes'],
  positional: {
    kind: 'tuple',
    parameters: [wordArgument('ACTION', ACTIONS), hostArgument, specArgument],
  },
  run: switchHost,
});

async function switchHost(
  call: Call<NoFlags>,
  ...[action, host, spec]: readonly [Action, string, string]
): Promise<void | number> {
  const prepared = await prepareRun(call, { spec, command: 'host power', emit: () => undefined, withoutFiles: true });
  if ('entered' in prepared) return prepared.entered;
  const [{ powerHostFlow }, { requireHost }] = await Promise.all([
    import('../../operations/power/flow.ts'),
    import('../../operations/recover/flow.ts'),
  ]);
  // A misspelt name is said before anybody agrees to a power cut.
  requireHost(prepared.input, host, `host power ${action} ${host}`);
  if (action === 'off') await confirmCut(call, host);
  await powerHostFlow(prepared.input, host, action);
  report(call, { host, power: action }, `${host} is ${action}`);
}

async function confirmCut({ flags, world }: Call<NoFlags>, host: string): Promise<void> {
  if (flags.yes || flags.lab) return;
  if (world.interactive && !flags.json) {
    const { confirm } = await import('@clack/prompts');
    if ((await confirm({ message: `Cut the power of ${host}?`, initialValue: false })) === true) return;
  }
  throw new HastackError({
    code: 'refused',
    message: `the power of ${host} would be cut; nothing was done`,
    hint: 'confirm, or add --yes',
  });
}
