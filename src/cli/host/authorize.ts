// hastack host authorize: from the password of a fresh Debian install to the key login that all other commands need.
import { join } from 'node:path';
import type { SshOptions } from '../../model/cluster.ts';
import { HastackError } from '../../model/error.ts';
import { publicKeyIn } from '../../remote/authorize.ts';
import { command } from '../command.ts';
import type { Call } from '../command.ts';
import { prepareRun } from '../run-input.ts';
import { specArgument } from '../spec-argument.ts';
import type { World } from '../world.ts';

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
    key: {
      kind: 'parsed',
      parse: String,
      optional: true,
      placeholder: 'FILE',
      brief: 'Public key; that of ssh.identity, or the usual one in ~/.ssh, unless given',
    },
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
  const key = await readKey(world, flags.key === undefined ? usualKeys(world, ssh) : [flags.key]);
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

function usualKeys({ env }: World, { identityFile }: SshOptions): readonly string[] {
  if (identityFile !== undefined) return [`${identityFile}.pub`];
  return ['ed25519', 'ecdsa', 'rsa'].map((kind) => join(env['HOME'] ?? '', '.ssh', `id_${kind}.pub`));
}

/** The first of them that is there. */
async function readKey({ files }: World, paths: readonly string[]): Promise<string> {
  for (const path of paths) {
    const text = await files.readIfThere(path);
    if (text === undefined) continue;
    const key = publicKeyIn(text);
    if (key !== undefined) return key;
    throw new HastackError({
      code: 'usage',
      message: `${path} is not one public key`,
      hint: 'name the .pub file of your key',
    });
  }
  throw new HastackError({
    code: 'usage',
    message: `there is no public key at ${paths.join(', ')}`,
    hint: 'make one with ssh-keygen, or name it with --key',
  });
}
