// `hastack openrc`, `hastack openstack`: how the operator logs in to the cloud, written anew from the secrets that are here.
// Asks no host.
import { writeCredentials } from '../../run/identity/credentials.ts';
import { HastackError } from '../../model/error.ts';
import { NO_RENEWAL, identityWish, keptIdentity } from '../../run/identity/identity.ts';
import { observe } from '../../run/observation.ts';
import type { RunInput } from '../../run/run.ts';

/** Resolves with the directory that holds openrc and clouds.yaml. */
export async function logInFlow(input: RunInput): Promise<string> {
  const { deployed, secrets } = await observe(input);
  const { cluster } = input;
  if (secrets === undefined) {
    throw new HastackError({
      code: 'environment',
      message: `this machine has no secrets of ${cluster.name}`,
      hint: 'deploy it with `hastack apply`; of a cluster that runs, `hastack state pull` fetches them',
    });
  }
  const identity = keptIdentity(identityWish(input, deployed, NO_RENEWAL), secrets);
  const directory = writeCredentials({ input, context: { cluster, deployed, identity } });
  if (directory !== undefined) return directory;
  throw new HastackError({
    code: 'usage',
    message: `${cluster.name} has no Keystone, and so nothing to log in to`,
    hint: 'leave services.keystone in the spec',
  });
}
