// hastack state bmc: the password of the hosts' boards, kept where drills and recovery find it.
import { HastackError } from '../../model/error.ts';
import type { PowerRight } from '../../net/board.ts';
import type { BoardLogIn, UnknownBoard } from '../../operations/state/state-bmc.ts';
import { askPassword } from '../ask-password.ts';
import { command } from '../command.ts';
import type { Call, NoFlags } from '../command.ts';
import { prepareRun } from '../run-input.ts';
import { specArgument } from '../spec-argument.ts';

export const stateBmcCommand = command<NoFlags, [string]>({
  brief: "Store the password of the hosts' BMCs",
  usage: '[--limit HOST] [--yes] [SPEC]',
  description: [
    'BMC access is needed for fencing, for power drills, and for `recover` to confirm that a host is off. The',
    'password is read from a prompt or from the first line of standard input; user and address are in the spec',
    '(hosts.NAME.bmc).',
    'It is tested on one BMC at a time and stored encrypted with the other secrets. The first rejection stops the',
    'command, to avoid account lockouts. A certificate from an unknown CA is shown, then pinned. Exits 1 when a BMC',
    'login fails.',
  ].join('\n'),
  examples: [
    { command: 'hastack state bmc', does: 'one password for all BMCs' },
    { command: 'hastack state bmc --limit ctl3', does: 'another one for the BMC of ctl3' },
    { command: 'pass show cloud/bmc | hastack state bmc --yes', does: 'from a password store' },
  ],
  uses: ['limit', 'yes', 'state'],
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: keepPasswords,
});

async function keepPasswords(call: Call<NoFlags>, spec: string): Promise<number> {
  const { flags, world } = call;
  const prepared = await prepareRun(call, { spec, command: 'state bmc', emit: () => undefined, withoutFiles: true });
  if ('entered' in prepared) return prepared.entered;
  const { stateBmcFlow } = await import('../../operations/state/state-bmc.ts');
  const boards = await stateBmcFlow(prepared.input, {
    password: async () => boardPassword(call),
    trust: async (unknown) => askTrust(call, unknown),
  });
  world.stdout.write(flags.json ? `${JSON.stringify({ boards })}\n` : boardsText(boards));
  return boards.every(({ kept }) => kept) ? 0 : 1;
}

function boardsText(boards: readonly BoardLogIn[]): string {
  return boards
    .map(({ host, address, kept, detail, right, hint }) =>
      kept && right !== undefined
        ? `${host}  ${address}  stored; the host is ${detail.toLowerCase()}; ${rightText(right)}\n`
        : `${host}  ${address}  NOT kept: ${detail}\n${hint === undefined ? '' : `  ${hint}\n`}`,
    )
    .join('');
}

function rightText({ granted, why }: PowerRight): string {
  if (granted === 'yes') return `power control is allowed (${why})`;
  return granted === 'no' ? `power control is NOT allowed: ${why}` : `power control is unverified: ${why}`;
}

async function boardPassword({ world }: Call<NoFlags>): Promise<string> {
  const given = await askPassword(world, 'BMC password');
  if (given !== undefined && given !== '') return given;
  throw new HastackError({
    code: 'usage',
    message: 'there is no password',
    hint: 'Type it when asked, or give it as the first line of standard input.',
  });
}

async function askTrust({ flags, world }: Call<NoFlags>, boards: readonly UnknownBoard[]): Promise<void> {
  const list = boards.map(({ host, address, fingerprint256 }) => `  ${host}  ${address}  ${fingerprint256}\n`).join('');
  world.stderr.write(`No CA that this machine trusts signed the certificates of:\n${list}`);
  if (flags.yes) return;
  if (world.interactive) {
    const { confirm } = await import('@clack/prompts');
    if ((await confirm({ message: 'Are these your BMCs?', initialValue: false })) === true) return;
  }
  throw new HastackError({
    code: 'refused',
    message: 'the BMC certificates were not confirmed; nothing was stored',
    hint: 'Compare them with those in the web interfaces of the BMCs, then say yes, or add --yes.',
  });
}
