// Asks the OpenID Connect provider from a host of Keystone. Changes nothing.
import type { ProviderFact } from '../../checks/check.ts';
import { discoveryScript } from '../../components/sso/discovery.ts';
import { serviceHosts } from '../../model/cluster.ts';
import type { Session } from '../../remote/transport.ts';
import type { RunInput } from '../../run/run.ts';

const NOT_FOUND = 127;

export async function providerSeenFrom(
  session: Session,
  host: string,
  { cluster, signal }: Pick<RunInput, 'cluster' | 'signal'>,
): Promise<ProviderFact | undefined> {
  const { oidc } = cluster;
  if (oidc === undefined || !serviceHosts(cluster, 'keystone').includes(host)) return undefined;
  const { code, stdout } = await session.run({ text: discoveryScript(oidc, oidc.ca?.text), timeout: 60 }, signal);
  const state = code === 0 ? 'answers' : code === NOT_FOUND ? 'untried' : 'fails';
  return { state, said: stdout.trim() || `exit status ${code}` };
}
