// hastack host authorize: from the password of a fresh Debian install to the key login that all other commands need.
import { HastackError } from '../../model/error.ts';
import { command } from '../command.ts';
import type { Call } from '../command.ts';
import { keyFlag, operatorKey } from '../public-key.ts';
import { prepareRun } from '../run-input.ts';
import { specArgument } from '../spec-argument.ts';

interface Flags {
  readonly user?: string;
  readonly key?: string;
}

export const hostAuthorizeCommand = command<Flags, [string]>({
  brief: 'Install your SSH key on freshly installed hosts',
  usage: '[--user NAME] [--key FILE] [--limit HOSTS] [--lab] [SPEC]',
  description: [
    'Logs in with a password wherever hastack cannot log in yet, and adds your public key for ssh.user of the spec.',
    'With ssh.sudo, that user also gets sudo without a password. ssh, sudo and su ask for the passwords themselves.',
  ].join('\n'),
  examples: [{ command: 'hastack host authorize --user anna', does: "as the user that Debian's installer created" }],
  uses: ['lab', 'limit', 'state'],
  flags: {
    user: {
      kind: 'parsed',
      parse: String,
      optional: true,
      placeholder: 'NAME',
      brief: 'User who can log in with a password; ssh.user unless given',
    },
    key: keyFlag,
  },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: authorize,
});

async function authorize(call: Call<Flags>, spec: string): Promise<number> {
  const { flags, world } = call;
  const prepared = await prepareRun(call, {
    spec,
    command: 'host authorize',
    emit: () => undefined,
    withoutFiles: true,
  });
  if ('entered' in prepared) return prepared.entered;
  const { input } = prepared;
  const { ssh } = input.access ?? input.cluster;
  const key = await operatorKey(world, ssh, flags.key);
  if (!world.interactive) {
    throw new HastackError({ code: 'usage', message: 'passwords need a terminal', hint: 'run this command in one' });
  }
  const { authorizeFlow } = await import('../../operations/authorize/flow.ts');
  const attach = async (host: string, argv: readonly string[]): Promise<number> => {
    world.stderr.write(`${host}:\n`);
    return world.attach(argv);
  };
  const hosts = await authorizeFlow(input, { user: flags.user ?? ssh.user, key, attach });
  const lines = hosts.map(
    (each) => `${each.host}: ${each.outcome === 'failed' ? `failed: ${each.why}` : `key ${each.outcome}`}\n`,
  );
  world.stdout.write(flags.json ? `${JSON.stringify({ hosts })}\n` : lines.join(''));
  return hosts.some(({ outcome }) => outcome === 'failed') || input.signal?.aborted === true ? 1 : 0;
}
