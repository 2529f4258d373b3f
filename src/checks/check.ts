// What a check of hosts is: facts in, findings out, nothing else. Each check is one file with a default export and
// looks at one thing; it never throws and never reads a host itself. What it cannot decide it says, with what lacks.
import type { FactTypes, HostFacts } from '../facts/host-facts.ts';
import type { BridgePort } from '../facts/way-in.ts';
import type { CephAnswer } from '../model/ceph.ts';
import type { IdentityVerdict } from '../model/bmc-identity.ts';
import type { Cluster, Host } from '../model/cluster.ts';
import type { Severity } from '../model/finding.ts';
import type { MemoryBudget } from '../model/host-memory.ts';
import type { PowerRight } from '../net/board.ts';
import type { Reading } from '../model/resource.ts';
import type { CephOsdState } from '../resources/ceph-osd.ts';
import type { JudgedDisk } from '../resources/disk-rule.ts';

/** A port that a component will open on a host. */
export interface WantedPort {
  readonly component: string;
  readonly protocol: 'tcp' | 'udp';
  readonly port: number;
  /** Address it will be bound to. */
  readonly address: string;
}

/** What the components that will run on a host need of it. */
export interface HostNeeds {
  readonly ports: readonly WantedPort[];
  /** Units of these components: what they listen on is ours already. */
  readonly units: readonly string[];
  /** Interfaces that become ports of bridges. */
  readonly bridgePorts: readonly BridgePort[];
  /** To start at all; `budget` is what they need under load. */
  readonly memoryMiB: number;
  readonly budget: MemoryBudget;
  readonly diskMiB: number;
}

/** How the log-in to a BMC went. */
export type BmcFact =
  | { readonly state: 'answers'; readonly power: string; readonly right?: PowerRight }
  | { readonly state: 'fails'; readonly message: string; readonly remediation: string }
  | { readonly state: 'untried'; readonly missing: string };

/** The disks of a host that the spec names or its rule judges. */
export type CephDisks =
  | { readonly by: 'rule'; readonly disks: readonly JudgedDisk[] }
  | {
      readonly by: 'name';
      readonly disks: readonly { readonly device: string; readonly holds: CephOsdState }[];
      /** Of this cluster. */
      readonly fsid: string | undefined;
    }
  /** They could not be read. */
  | { readonly by: 'nobody'; readonly reason: string };

/** What a host sees of an existing Ceph. */
export interface CephReach {
  /** Monitors in its ceph.conf, and those of them that do not answer. */
  readonly monitors: number;
  readonly silent: readonly string[];
  /** Absent: the host has nothing to ask with. */
  readonly answers?: readonly CephAnswer[];
}

/** What a member of Pacemaker hears from the board of another host. */
export interface FencePath {
  readonly from: string;
  readonly target: string;
  /** `untried`: the member has no agent or no password yet. */
  readonly result: 'on' | 'off' | 'fails' | 'untried';
  /** Why it fails. */
  readonly said: string;
}

/** What a host hears from the OpenID Connect provider. `untried`: it has no Python. */
export interface ProviderFact {
  readonly state: 'answers' | 'fails' | 'untried';
  readonly said: string;
}

export interface CheckInput {
  readonly cluster: Cluster;
  /** Of the hosts that answered. */
  readonly facts: ReadonlyMap<string, HostFacts>;
  /** Why the others did not, and what to do. */
  readonly unreachable: ReadonlyMap<string, { readonly message: string; readonly hint: string }>;
  readonly needs: ReadonlyMap<string, HostNeeds>;
  /** Of the hosts that have one. */
  readonly bmcs: ReadonlyMap<string, BmcFact>;
  /** Of the storage hosts of Ceph. */
  readonly cephDisks?: ReadonlyMap<string, CephDisks>;
  /** Of the hosts whose services come to it. */
  readonly existingCeph?: ReadonlyMap<string, CephReach>;
  readonly identityProvider?: ReadonlyMap<string, ProviderFact>;
  readonly fencePaths?: readonly FencePath[];
  readonly bmcIdentities?: ReadonlyMap<string, IdentityVerdict>;
}

export interface HostHit {
  /** The place in the spec it is about. */
  readonly path: readonly (string | number)[];
  readonly message: string;
  readonly remediation: string;
  readonly host?: string;
  readonly severity?: Severity;
  readonly impact?: string;
}

/** A finding, or what was missing to decide. */
export type Outcome = HostHit | { readonly missing: string };

export interface HostCheck {
  readonly id: `host.${string}`;
  readonly severity: Severity;
  readonly impact: string;
  readonly source: string;
  readonly check: (input: CheckInput) => readonly Outcome[];
}

/** Checks the shape where a check is declared. */
export function hostCheck(check: HostCheck): HostCheck {
  return check;
}

/** Asks for one fact of every host that answered; what could not be read is undecided there. */
export function onEachHost<K extends keyof FactTypes>(
  input: CheckInput,
  fact: K,
  judge: (host: Host, state: FactTypes[K]) => readonly Outcome[],
): readonly Outcome[] {
  return input.cluster.hosts.flatMap((host) => {
    const reading: Reading<FactTypes[K]> | undefined = input.facts.get(host.name)?.[fact];
    if (reading === undefined) return [];
    return reading.known ? judge(host, reading.state) : [{ missing: `${fact} of ${host.name} (${reading.reason})` }];
  });
}

/** The fact of one host where it is known. */
export function factOf<K extends keyof FactTypes>(input: CheckInput, host: string, fact: K): FactTypes[K] | undefined {
  const reading: Reading<FactTypes[K]> | undefined = input.facts.get(host)?.[fact];
  return reading?.known === true ? reading.state : undefined;
}

/** `apply` has yet to configure this host's interfaces, so probes to and from it prove nothing. */
export function awaitsNetwork(input: CheckInput, host: string): boolean {
  const links = input.cluster.hosts.find(({ name }) => name === host)?.links ?? [];
  const found = factOf(input, host, 'interfaces') ?? [];
  const held = found.flatMap(({ addresses }) => addresses);
  return !links.every(
    (link) =>
      found.some(({ name, mtu }) => name === link.name && mtu >= link.mtu) &&
      link.addresses.every((each) => held.includes(each)),
  );
}
