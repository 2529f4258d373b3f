// The operator's SSH public key, for commands that put it on hosts.
import { join } from 'node:path';
import type { SshOptions } from '../model/cluster.ts';
import { HastackError } from '../model/error.ts';
import { publicKeyIn } from '../remote/authorize.ts';
import type { World } from './world.ts';

export const keyFlag = {
  kind: 'parsed',
  parse: String,
  optional: true,
  placeholder: 'FILE',
  brief: 'Public key; that of ssh.identity, or the usual one in ~/.ssh, unless given',
} as const;

/** `given`: by --key. */
export async function operatorKey(world: World, ssh: SshOptions, given: string | undefined): Promise<string> {
  return readKey(world, given === undefined ? usualKeys(world, ssh) : [given]);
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
