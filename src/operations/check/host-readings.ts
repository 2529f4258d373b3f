// What the host checks read over an open session, for `check --hosts` and for `apply`. Changes nothing.
import type { CephDisks, CephReach, CheckInput } from '../../checks/check.ts';
import { KEY_PACKAGES } from '../../checks/package-source.ts';
import type { HostFacts } from '../../facts/host-facts.ts';
import type { Cluster } from '../../model/cluster.ts';
import type { Session } from '../../remote/transport.ts';
import type { Deployed } from '../../run/context.ts';
import type { RunInput } from '../../run/run.ts';
import { secretsIfThere } from '../../store/secrets.ts';
import { stateLayout } from '../../store/state-directory.ts';
import { cephDisksOn } from './ceph-disks.ts';
import { cephSeenFrom } from './existing-ceph.ts';
import { gatherHostFacts } from './host-facts.ts';
import { hostNeeds } from './host-needs.ts';

export interface HostReadings {
  readonly facts: HostFacts;
  readonly disks?: CephDisks | undefined;
  readonly ceph?: CephReach | undefined;
}

type HostReader = (name: string, session: Session) => Promise<HostReadings>;

/** `localOnly`: one quick script per host, without probes of networks, package sources and Ceph. */
export async function hostReader(
  input: RunInput,
  deployed: readonly Deployed[],
  localOnly = false,
): Promise<HostReader> {
  const { cluster, cephKeys, clock, random, signal } = input;
  const { secrets: file, identity } = stateLayout(input.stateRoot);
  const secrets = localOnly
    ? undefined
    : await secretsIfThere({ secrets: file, identity, recipients: cluster.recipients, random });
  return async (name, session) => {
    const host = cluster.hosts.find((each) => each.name === name);
    if (host === undefined) throw new Error(`${name} is not a host of the cluster`);
    const reading = gatherHostFacts(
      session,
      { cluster, host, packages: KEY_PACKAGES },
      { clock, random, signal, localOnly },
    );
    if (localOnly) return { facts: await reading };
    const [facts, disks, ceph] = await Promise.all([
      reading,
      cephDisksOn(session, { cluster, host: name, secrets }, signal),
      cephSeenFrom(session, { cluster, host: name, deployed, ...(cephKeys === undefined ? {} : { cephKeys }) }, signal),
    ]);
    return { facts, disks, ceph };
  };
}

/** Without unreachable hosts and BMCs. */
export function checkInputOf(
  cluster: Cluster,
  deployed: readonly Deployed[],
  readings: ReadonlyMap<string, HostReadings>,
): CheckInput {
  const all = [...readings];
  return {
    cluster,
    facts: new Map(all.map(([name, { facts }]) => [name, facts])),
    cephDisks: new Map(all.flatMap(([name, { disks }]) => (disks === undefined ? [] : [[name, disks]]))),
    existingCeph: new Map(all.flatMap(([name, { ceph }]) => (ceph === undefined ? [] : [[name, ceph]]))),
    needs: hostNeeds(cluster, deployed),
    unreachable: new Map(),
    bmcs: new Map(),
  };
}
