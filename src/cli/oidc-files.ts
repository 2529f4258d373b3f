// Reads the files that `services.keystone.oidc` names. Errors never quote the value of `clientSecret`: it may be the
// secret itself, written there by mistake.
import type { Cluster } from '../model/cluster.ts';
import { HastackError } from '../model/error.ts';
import type { Oidc } from '../model/oidc.ts';
import type { RunInput } from '../run/run.ts';
import { readCa } from './ldap-files.ts';
import type { World } from './world.ts';

type Files = Pick<World, 'files'>;

export const OIDC_CA_KEY = 'services.keystone.oidc.ca';
export const OIDC_SECRET_KEY = 'services.keystone.oidc.clientSecret';

export async function withOidcFiles(cluster: Cluster, world: Files): Promise<Pick<RunInput, 'cluster' | 'oidcSecret'>> {
  const { oidc } = cluster;
  if (oidc === undefined) return { cluster };
  const ca = oidc.ca && { ca: { ...oidc.ca, text: await readCa(oidc.ca.file, world, OIDC_CA_KEY) } };
  return { cluster: { ...cluster, oidc: { ...oidc, ...ca } }, oidcSecret: await readOidcSecret(oidc, world) };
}

export async function readOidcSecret({ clientSecretFile }: Oidc, { files }: Files): Promise<string> {
  const secret = (await files.readIfThere(clientSecretFile))?.trim();
  // RFC 6749, appendix A.2.
  if (secret !== undefined && /^[ -~]{1,1024}$/.test(secret)) return secret;
  throw new HastackError({
    code: 'spec-invalid',
    message: `the file of the client secret ${secret === undefined ? 'does not exist' : 'is not one line of ASCII text'}`,
    hint: `Write the secret into a file, and its path, relative to the spec, into ${OIDC_SECRET_KEY}.`,
  });
}
