// `hastack check --hosts`: looks at the servers before anything is installed, and changes nothing on them.
//   connect to all → facts of every host, probes between them, log-in to the BMCs, side by side → checks → findings
// A host that does not answer is a finding; what could not be decided is listed with what lacked. No journal, no lock.
import type { CheckInput, FencePath, HostCheck } from '../../checks/check.ts';
import { CHECKS } from '../../checks/registry.gen.ts';
import { COMPONENTS } from '../../components/registry.gen.ts';
import { onHosts } from '../../engine/parallel.ts';
import type { HostIdentity } from '../../model/bmc-identity.ts';
import type { Position } from '../../model/error.ts';
import type { Finding, FindingReport, Undecided } from '../../model/finding.ts';
import { bmcClients } from '../../run/bmc/bmc-clients.ts';
import { bmcFacts } from '../../run/bmc/bmc-facts.ts';
import { bmcIdentities, hostIdentity } from '../../run/bmc/bmc-identity.ts';
import type { Deployed } from '../../run/context.ts';
import { clusterComponents } from '../../run/desired.ts';
import { fencePathsFrom } from '../../run/bmc/fence-paths.ts';
import { checkInputOf, hostReader } from './host-readings.ts';
import type { HostReadings } from './host-readings.ts';
import type { RunInput } from '../../run/run.ts';
import { transportTo } from '../../run/transport.ts';
import { stateLayout } from '../../store/state-directory.ts';
import type { ProviderFact } from '../../checks/check.ts';
import { providerSeenFrom } from './identity-provider.ts';

export interface HostReport extends FindingReport {
  /** Hosts that answered. */
  readonly reached: readonly string[];
}

/** Where a path of the spec stands in its file. */
export type Locate = (path: readonly (string | number)[]) => Position;

export async function checkHostsFlow(input: RunInput, locate: Locate): Promise<HostReport> {
  const boards = bmcFacts(input, stateLayout(input.stateRoot), 'power and right');
  const deployed = clusterComponents(input.cluster, COMPONENTS);
  const [gathered, bmcs] = await Promise.all([gather(input, deployed), boards]);
  input.signal?.throwIfAborted();
  const { done, failed: unreachable } = gathered;
  const fencePaths = [...done.values()].flatMap(({ fences }) => fences);
  // A BMC that refused the log-in is not asked again: it may lock the account.
  const clients = [...(await bmcClients(input, stateLayout(input.stateRoot)))].filter(
    ([name]) => bmcs.get(name)?.state === 'answers',
  );
  const systems = new Map([...done].map(([name, { system }]) => [name, system] as const));
  const identities = await bmcIdentities(input, new Map(clients), systems);
  const identityProvider = new Map([...done].flatMap(([name, { provider }]) => (provider ? [[name, provider]] : [])));
  const read = checkInputOf(input.cluster, deployed, done);
  return {
    ...judge({ ...read, unreachable, bmcs, fencePaths, identityProvider, bmcIdentities: identities }, locate),
    reached: [...done.keys()],
  };
}

/** Pure: what all checks say about these facts. */
export function judge(input: CheckInput, locate: Locate): FindingReport {
  const checks: readonly HostCheck[] = CHECKS;
  const said = checks.flatMap((check) => check.check(input).map((outcome) => ({ check, outcome })));
  const findings = said.flatMap(({ check, outcome }): readonly Finding[] => {
    if ('missing' in outcome) return [];
    const { path, ...hit } = outcome;
    const { id, severity, impact, source } = check;
    return [{ rule: id, severity, impact, source, ...hit, at: locate(path) }];
  });
  const undecided = said.flatMap(({ check, outcome }): readonly Undecided[] =>
    'missing' in outcome ? [{ rule: check.id, missing: outcome.missing }] : [],
  );
  return { findings, undecided };
}

interface FullReadings extends HostReadings {
  readonly system: HostIdentity;
  readonly fences: readonly FencePath[];
  readonly provider: ProviderFact | undefined;
}

async function gather(input: RunInput, deployed: readonly Deployed[]) {
  const { cluster, signal } = input;
  const read = await hostReader(input, deployed);
  const transport = transportTo(input);
  const names = cluster.hosts.map((host) => host.name);
  return onHosts<FullReadings>({}, names, async (name) => {
    const session = await transport.connect(name, signal);
    try {
      const readings = await read(name, session);
      const system = await hostIdentity(session, signal);
      const provider = await providerSeenFrom(session, name, input);
      // Afterwards: the agents would keep the host busy while its clock is compared.
      return { ...readings, system, provider, fences: await fencePathsFrom(session, deployed, signal) };
    } finally {
      await session.close();
    }
  });
}
