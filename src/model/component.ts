// The contract of a component: everything about a service in one place, as data.
// Components contribute (databases, endpoints, ...) and providers read the contributions. One may import constants and
// pure helpers of another, but never in a cycle.
import type { AuthorityContribution } from './authority.ts';
import type { AfterRestore, Backup, NamedBackup } from './backup.ts';
import type { CephClient } from './ceph.ts';
import type { ClusterCheck } from './cluster-check.ts';
import type { Cluster, Host, NetworkUse, Role } from './cluster.ts';
import type { Departure, Leaving } from './departure.ts';
import type { ComponentRule, FailureRule } from './failure.ts';
import type { Guard, Hosted } from './guard.ts';
import type { Manager } from './manager.ts';
import type { MemberGroup } from './member-group.ts';
import type { Recovery } from './recovery.ts';
import type { Resource } from './resource.ts';
import type { Rotation } from './rotation.ts';
import type { Audience } from './vip.ts';

export interface DatabaseContribution {
  readonly name: string;
  readonly user: string;
  /** Name of the secret that holds the password. */
  readonly secret: string;
  /** Processes per host that keep a pool of connections to it; 1 unless given. The pools share max_connections. */
  readonly pools?: number;
}

/** An account in Keystone with which a service checks tokens and calls other services. */
export interface ServiceUserContribution {
  /** User in the project `service` of the domain `Default`. */
  readonly name: string;
  readonly secret: string;
  /** Roles in that project. */
  readonly roles: readonly string[];
}

export interface MessageUserContribution {
  readonly user: string;
  readonly vhost: string;
  readonly secret: string;
}

/** A port that HAProxy serves on a VIP. */
export interface EndpointContribution {
  /** HAProxy proxy name and service name: `keystone`. */
  readonly name: string;
  /** OpenStack service type, for the catalogue; absent: not in the catalogue. */
  readonly serviceType?: string;
  readonly serviceName?: string;
  readonly port: number;
  /** Port of the service on its hosts, where it is another one. */
  readonly backendPort?: number;
  /** URL path in the catalogue: `/v3`. */
  readonly path: string;
  /** Below `path`: a cheap GET that needs a token. The health checks use it to see that the API accepts tokens. */
  readonly authenticatedPath?: string;
  readonly mode: 'http' | 'tcp';
  /** Whom it answers. The spec says at which VIP (model/vip.ts). */
  readonly vips: readonly Audience[];
  /** With no `vips`: it has no port of its own, and gets the requests below `prefix` from these endpoints. */
  readonly routedFrom?: { readonly endpoints: readonly string[]; readonly prefix: string };
  readonly backendUse: NetworkUse;
  /** Encrypt on the VIP (http mode only). */
  readonly tls: boolean;
  readonly balance: 'roundrobin' | 'leastconn' | 'source' | 'first-is-writer';
  readonly check:
    | {
        readonly kind: 'http';
        readonly path: string;
        readonly port?: number;
        readonly expect: string;
        /** Seconds between two checks, where asking costs much. */
        readonly every?: number;
      }
    | { readonly kind: 'tcp' };
  /** Seconds. */
  readonly timeouts?: {
    readonly check?: number;
    readonly client?: number;
    readonly server?: number;
    /** Of a connection that became a tunnel: a WebSocket. */
    readonly tunnel?: number;
  };
  /** Paths whose POST is safe to send to another server after a failed attempt (a token request). GET, HEAD and OPTIONS are. */
  readonly retryPosts?: readonly string[];
  /**
   * Seconds after which the sessions of a server are cut that died, lost its network or froze; for APIs and databases.
   * Longer than what a request may keep all workers of the service busy: they cannot answer the check meanwhile.
   */
  readonly cutSessionsAfter?: number;
  /** After it refuses an upload, it reads the rest only on a connection that stays open. Else it resets, and users get 502. */
  readonly pretendKeepAlive?: true;
  /** It has its VIP to itself, which may face the Internet: components/haproxy/edge.ts. */
  readonly edge?: {
    /** Networks whose connections begin with a PROXY header. */
    readonly proxyFrom: readonly string[];
  };
  /** Of a service whose threads each take one request: the balancer sends it no more than it can answer at once. */
  readonly uwsgi?: {
    readonly file: string;
    /** Without it as many as the service has workers in the spec. */
    readonly processes?: number;
    readonly threads: number;
  };
}

export interface PortContribution {
  readonly port: number;
  /** Last port of a range that begins with `port`. */
  readonly through?: number;
  readonly protocol: 'tcp' | 'udp' | 'vrrp';
  readonly use: NetworkUse;
  /** Who may connect: other members of the cluster, or anybody on that network. */
  readonly from: 'members' | 'anyone';
  /** Only on those of the component's hosts that have one of these roles; absent: on all. */
  readonly hostRoles?: readonly Role[];
}

/** Measurements that Prometheus reads from every host of a component, where the cluster is measured. Opens their port. */
export interface MetricsContribution {
  /** What Prometheus calls them: `haproxy`. */
  readonly job: string;
  readonly port: number;
  readonly use: NetworkUse;
  /** Only those whose names match, of a source that has many more than anybody looks at. */
  readonly keep?: string;
  /** The source is asked for these only (HAProxy can be). */
  readonly only?: readonly string[];
}

export interface SecretContribution {
  readonly name: string;
  readonly kind: 'password' | 'fernet-key' | 'key-ring' | 'token-32' | 'cookie' | 'uuid' | 'ceph-key' | 'corosync-key';
  /** Why `rotate --all` cannot replace it. Empty: it is an identifier, which grants nothing. */
  readonly kept?: string;
  /** Of a key ring (lib/key-ring.ts), which is rotated. */
  readonly ring?: {
    /** Seconds for which what a key has signed must stay readable. */
    readonly life: (cluster: Cluster) => number;
    /** Secrets that were its keys 0 and 1 before they were rotated. */
    readonly formerly: readonly [string, string];
  };
}

/** How a running service takes up new certificates, without an end to its connections. */
export interface TakingUp {
  readonly unit: string;
  /** A shell command; its reload unless given. */
  readonly command?: string;
}

export interface CertificateContribution {
  /** `galera`; the file is /etc/hastack/tls/<name>.{crt,key}, the CA beside it as ca.crt. */
  readonly name: string;
  readonly owner: string;
  readonly group: string;
  /** Addresses and names in it: those of the host on these uses, and of these VIPs. */
  readonly uses: readonly NetworkUse[];
  readonly vips?: readonly string[];
  /** Without the names of these VIPs. */
  readonly addressesOnly?: boolean;
  /**
   * Names and addresses of all members are in every member's. For clients that check whichever member they reach against the
   * name of the first one they tried: Python's kombu does, and could not go to another broker.
   */
  readonly ofAllMembers?: boolean;
  /** Key and certificate in one file as well (`<name>.pem`), as HAProxy wants it. */
  readonly bundle?: boolean;
  /** The service that keeps what it read at its start. Without it the files are read again by themselves. */
  readonly takenUpBy?: TakingUp;
}

export interface CacheContribution {
  readonly port: number;
  readonly use: NetworkUse;
}

/** A client of Ceph: the Ceph components make the user and lay its keyring on the component's hosts. */
export interface CephUserContribution {
  /** Its name, and what it may do; the keyring is /etc/ceph/ceph.client.NAME.keyring, mode 0640. */
  readonly client: CephClient;
  /** Name of the secret that holds its key, of kind `ceph-key`. */
  readonly secret: string;
  /** Who may read the keyring on the hosts. */
  readonly owner: string;
  readonly group: string;
  /** Only on those of the component's hosts that have one of these roles; absent: on all. */
  readonly hostRoles?: readonly Role[];
}

/** A unit that runs on one host at a time: where the mirrored file system is. A cluster manager starts it there. */
export interface MirroredContribution {
  readonly unit: string;
  /** Units that are started before it, when they are started too. */
  readonly after?: readonly string[];
  /** All others wait for it: of a server that starts only a few things at once it is among the first. */
  readonly first?: true;
  /** Where its clients find it: the server takes this address when the unit runs. With the prefix of its network. */
  readonly address?: { readonly ip: string; readonly prefix: number };
  /** Seconds. */
  readonly startTimeout: number;
  readonly stopTimeout: number;
}

/** Where clients reach the message broker: every member, by TLS. */
export interface BrokerContribution {
  readonly port: number;
  readonly use: NetworkUse;
}

export interface Contributions {
  readonly database: DatabaseContribution;
  readonly serviceUser: ServiceUserContribution;
  readonly messageUser: MessageUserContribution;
  readonly endpoint: EndpointContribution;
  readonly port: PortContribution;
  readonly metrics: MetricsContribution;
  readonly secret: SecretContribution;
  readonly certificate: CertificateContribution;
  readonly cache: CacheContribution;
  readonly cephUser: CephUserContribution;
  readonly broker: BrokerContribution;
  readonly mirrored: MirroredContribution;
}

/** A contribution and who makes it. */
export type Contributed<T> = T & { readonly component: string; readonly hosts: readonly string[] };

export interface ClusterContext {
  readonly cluster: Cluster;
  /** All contributions of a kind, of deployed components, in component order. */
  contributions<K extends keyof Contributions>(kind: K): readonly Contributed<Contributions[K]>[];
  /** What deployed components contribute to a backup of the control plane, in the order of their deployment. */
  backupParts(): readonly NamedBackup[];
  /** Hosts a component runs on, in spec order. */
  members(component: string): readonly Host[];
  /** Address of a host for a use. Throws HastackError when the host has none. */
  addressOf(host: string, use: NetworkUse): string;
  /** URL of a catalogue entry: `https://cloud.example.org:5000/v3`. */
  endpointUrl(serviceType: string, audience: Audience): string;
  /** Name of the VIP at which a component answers users, or other services. */
  readonly vipOf: (component: string, audience: Audience) => string;
  /** The value of a secret; generated on first use. */
  secret(name: string): string;
  /** Absent: `rotate --all` has never run. */
  readonly rotation?: Rotation | undefined;
  /** PEM texts. */
  certificate(name: string, host: string): { readonly certificate: string; readonly key: string };
  /** Two certificates while the CA is being replaced. */
  caCertificate(): string;
  /** Of the board of a host; undefined: none was kept (`hastack state bmc`). */
  boardPassword(host: string): string | undefined;
  /** Options of a service from the spec. */
  options(service: string): Readonly<Record<string, unknown>>;
}

export interface HostContext extends ClusterContext {
  readonly host: Host;
  address(use: NetworkUse): string;
  /** Interface name that carries a use on this host. */
  interfaceOf(use: NetworkUse): string;
  /** Overrides the user wrote for a file (by base name) on this host, merged: all hosts, then this one. */
  overrides(file: string): Readonly<Record<string, Readonly<Record<string, unknown>>>>;
}

/** A component is deployed in steps, in this order; a step is finished on all hosts before the next starts. */
export type ComponentStep =
  /** `inTurn`: one host after the other, as long as all goes well. `alsoOn`: a component whose hosts take part too. */
  | {
      readonly on: 'each';
      readonly inTurn?: boolean;
      readonly alsoOn?: string;
      readonly resources: (ctx: HostContext) => readonly Resource[];
    }
  /** Cluster-wide things (a database, a user), done once, on a member that serves. No stamps: the member changes. */
  | { readonly on: 'one'; readonly resources: (ctx: ClusterContext) => readonly Resource[] }
  | { readonly on: 'members'; readonly group: (ctx: ClusterContext) => MemberGroup };

export interface Component {
  readonly id: string;
  readonly title: string;
  /** Service of the spec that it is a part of (`nova` for `nova-compute`); its id unless given. */
  readonly service?: string;
  /** The member that serves has what the others lack, as a mirrored disk: cluster-wide things of all components are done there. */
  readonly holdsData?: boolean;
  readonly roles: readonly Role[];
  /** Where it runs, by name, when neither `services.<id>.hosts` nor roles say so: one of several parts of a service. */
  readonly placedOn?: (
    cluster: Cluster,
    endpoints: () => readonly Contributed<EndpointContribution>[],
  ) => readonly string[];
  /** Components whose steps are finished before this one's begin, when both are deployed. */
  readonly after: readonly string[] | ((cluster: Cluster) => readonly string[]);
  /** Deployed only when this says so; default: always. */
  readonly when?: (cluster: Cluster) => boolean;
  /** Debian packages; installed in one transaction per host before anything is configured. */
  readonly packages?: readonly string[];
  /** On each of its hosts, before that transaction: an installation that needs a check first. */
  readonly beforePackages?: readonly Resource[];
  /** Packages of others that Debian does not install beside these. */
  readonly conflicts?: readonly string[];
  /** It needs of the kernel what containers do not have: twins of its hosts are given one of their own. */
  readonly ownKernel?: true | ((cluster: Cluster) => boolean);
  /** Units these packages bring that must not start before they are configured. */
  readonly units?: readonly string[];
  /** Template units of which it runs instances: `ceph-osd@`. */
  readonly templates?: readonly string[];
  /** `host`: systemd starts its units after a boot, also where a cluster manager starts those of the others. */
  readonly startedBy?: 'host';
  /** It writes to the databases without an account: a restore stops all of its units. */
  readonly writesAsRoot?: true;
  /** It is a cluster manager. */
  readonly manages?: Manager;
  readonly databases?: readonly DatabaseContribution[] | ((cluster: Cluster) => readonly DatabaseContribution[]);
  readonly serviceUsers?: readonly ServiceUserContribution[];
  readonly messageUsers?: readonly MessageUserContribution[];
  readonly endpoints?: readonly EndpointContribution[] | ((cluster: Cluster) => readonly EndpointContribution[]);
  readonly ports?: readonly PortContribution[] | ((cluster: Cluster) => readonly PortContribution[]);
  readonly metrics?: readonly MetricsContribution[] | ((cluster: Cluster) => readonly MetricsContribution[]);
  readonly secrets?: readonly SecretContribution[] | ((cluster: Cluster) => readonly SecretContribution[]);
  readonly certificates?:
    | readonly CertificateContribution[]
    | ((cluster: Cluster) => readonly CertificateContribution[]);
  readonly authorities?: readonly AuthorityContribution[];
  readonly caches?: readonly CacheContribution[];
  readonly cephUsers?: readonly CephUserContribution[] | ((cluster: Cluster) => readonly CephUserContribution[]);
  readonly brokers?: readonly BrokerContribution[];
  readonly mirrored?: readonly MirroredContribution[] | ((cluster: Cluster) => readonly MirroredContribution[]);
  readonly steps: readonly ComponentStep[];
  /** They refuse a dangerous plan. Run even when the spec does not deploy the component. */
  readonly guards?: readonly Guard[];
  readonly health?: (ctx: HostContext) => readonly HealthCheck[];
  readonly clusterChecks?: (ctx: ClusterContext) => readonly ClusterCheck[];
  /** How `hastack recover` brings it back; absent: its failed units are started again. */
  readonly recovery?: (ctx: ClusterContext) => Recovery;
  /**
   * What is put right before a blank host takes the place of the lost `host`, besides that the others forget it as
   * `recovery` does. Nothing of it may touch the data of the others.
   */
  readonly replacement?: (ctx: ClusterContext, host: string) => Recovery;
  /** What `host remove` does for it, besides stopping its units. */
  readonly departure?: (ctx: ClusterContext, leaving: Leaving) => Departure;
  /** Its data stays on a host that the spec takes it from, so `departure` is asked of every removed host. */
  readonly leavesData?: true;
  readonly hosted?: Hosted;
  /** What of it belongs into a backup of the cluster, and how it is brought back. */
  readonly backup?: (ctx: ClusterContext) => Backup;
  readonly afterRestore?: AfterRestore;
  /** One rule for the whole component, or one for each of its parts that fails in its own way. */
  readonly failure: (ctx: ClusterContext) => FailureRule | readonly ComponentRule[];
}

/**
 * A live check on one host. Read-only. What many services are asked in the same way is data, so that one process asks all
 * of them: some dozens of checks on every host, each with a shell of its own, cost seconds.
 */
export type HealthCheck = CheckAbout & (ScriptCheck | AnswerCheck | ConnectedCheck);

export interface ScriptCheck {
  /**
   * Prints one line of detail, exit status 0 when healthy. With `MENDS_ITSELF` it is red too, but on its way, perhaps for
   * hours: who waits for health goes on without it.
   */
  readonly script: string;
}

export interface AnswerCheck {
  /** This URL is answered with a status below 400. */
  readonly answers: string;
}

export interface ConnectedCheck {
  /** This unit runs and has a connection to a broker, which listens on one of the ports. */
  readonly connected: { readonly unit: string; readonly ports: readonly number[] };
}

interface CheckAbout {
  readonly name: string;
  /**
   * The unit that hangs when this stays red though the unit runs and all it needs is well: `recover` restarts it. Only
   * where a restart interrupts nothing but requests.
   */
  readonly restarts?: string;
  /** Of something outside this host. A failure is a warning: the cluster stays healthy, and nothing waits for it. */
  readonly advisory?: true;
}

/** EX_TEMPFAIL of sysexits.h. */
export const MENDS_ITSELF = 75;

/** Identity function that checks the shape where a component is declared. */
export function component(declaration: Component): Component {
  return declaration;
}
