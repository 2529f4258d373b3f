// What a probe process is told, as one JSON document on its stdin, and what it answers, one JSON array per line.
// Passwords travel here and nowhere else. Deadlines are those of the command line's contract, reads 1 s, writes 10 s;
// a log-in has 3 s.
import type { HttpTrust } from '../../net/http.ts';
import type { AmqpTarget } from '../../net/amqp.ts';
import type { MysqlTarget } from '../../net/mysql.ts';
import type { Login } from '../../openstack/session.ts';
import type { PortalLogin } from '../../net/portal.ts';
import type { DesktopRef } from '../../model/portal.ts';
import type { QueueAdmin } from '../queue-account.ts';
import type { ProbeName } from '../../model/drill.ts';
import type { BootedInstance } from './instance-boots.ts';
import type { RecordCount } from './sample.ts';
import type { Recorder } from './volume-records.ts';

interface Timing {
  readonly periodMs: number;
  readonly deadlineMs: number;
}

export interface KeystoneLogin {
  /** `https://cloud.example.org:5000/v3` */
  readonly url: string;
  readonly user: string;
  readonly userDomain: string;
  readonly password: string;
  readonly project: string;
  readonly projectDomain: string;
}

interface HttpTiming extends Timing {
  readonly trust: HttpTrust;
  readonly connection: 'fresh' | 'keep-alive';
}

interface ProbedDesktop {
  readonly login: PortalLogin;
  readonly desktop: DesktopRef;
}

export type ProbeConfig =
  | (HttpTiming & { readonly probe: 'http-get'; readonly url: string })
  | (HttpTiming & { readonly probe: 'token-validate' | 'token-issue'; readonly login: KeystoneLogin })
  | (Timing & {
      readonly probe: 'mariadb-set';
      readonly target: Omit<MysqlTarget, 'clock'>;
      readonly run: string;
      readonly connections: number;
    })
  | (Timing & {
      readonly probe: 'rabbitmq-publish';
      readonly target: AmqpTarget;
      /** Of the members; the first one leads the queue. */
      readonly addresses: readonly string[];
      readonly queue: string;
      /** How long confirmed messages may take to arrive at the end. */
      readonly settleMs?: number;
    })
  | (HttpTiming & { readonly probe: 'dashboard-session'; readonly url: string; readonly login: KeystoneLogin })
  | (Timing & { readonly probe: 'instance-ping'; readonly address: string })
  | (Timing & { readonly probe: 'instance-tcp'; readonly address: string })
  | (Timing & { readonly probe: 'instance-balanced'; readonly address: string })
  /** The command says a line for every ping from there: readPings. */
  | (Timing & { readonly probe: 'instance-between'; readonly command: readonly [string, ...string[]] })
  | (HttpTiming & { readonly probe: 'instance-boot'; readonly booted: BootedInstance })
  /** The command says a line for every block that it has written. */
  | (Timing & { readonly probe: 'instance-disk'; readonly command: readonly [string, ...string[]] })
  | (Timing & { readonly probe: 'instance-records'; readonly recorders: readonly Recorder[] })
  | (Timing & ProbedDesktop & { readonly probe: 'desktop-echo' })
  | (HttpTiming & { readonly probe: 'object-set'; readonly account: Login; readonly run: string })
  | (Timing & { readonly probe: 'control'; readonly host: string; readonly port: number });

export type ProbeProcessConfig =
  | { readonly serve: 'probes'; readonly probes: readonly ProbeConfig[] }
  | { readonly serve: 'echo'; readonly address: string };

/** index is the probe's place in the configuration. */
export type ProbeLine =
  | readonly ['listening', number]
  /** The process's own monotonic clock at that moment, milliseconds; the times of samples are on it. */
  | readonly ['ready', number]
  | readonly ['sample', number, number, number, string?]
  | readonly ['write', number, number, number, 'acknowledged' | 'refused' | 'unknown', number, string?]
  | readonly ['skipped', number, number]
  | readonly ['stale', number, number]
  /** Messages that were confirmed and never consumed, and those that came more than once. */
  | readonly ['queue', number, number, number]
  | readonly ['records', number, RecordCount]
  | readonly ['lag', number]
  | readonly ['error', string]
  | readonly ['end'];

/** For people, without secrets. */
export function describeProbe(config: ProbeConfig): string {
  if (config.probe === 'http-get') return `GET ${config.url}`;
  if (config.probe === 'dashboard-session') return `open a page of the dashboard at ${config.url}, logged in once`;
  if (config.probe === 'desktop-echo')
    return `press a key on a desktop at ${config.login.origin} and see its effect, logged in once`;
  if (config.probe === 'object-set') return 'write an object and read an earlier one through the public VIP';
  if ('login' in config) {
    const does = config.probe === 'token-validate' ? 'validate a token' : 'log in with a password';
    return `${does} at ${config.login.url}`;
  }
  if (config.probe === 'mariadb-set') return `insert unique numbers at ${config.target.host}:${config.target.port}`;
  if (config.probe === 'rabbitmq-publish') {
    return `publish to a quorum queue with confirms at ${config.addresses.join(', ')}, and consume`;
  }
  if (config.probe === 'instance-ping') return `ping an instance at its floating address ${config.address}`;
  if (config.probe === 'instance-tcp') return `connect to the ssh port of an instance at ${config.address}`;
  if (config.probe === 'instance-balanced') return `connect to a load balancer at ${config.address}`;
  if (config.probe === 'instance-between') return 'ping one instance from another, on the network they share';
  if (config.probe === 'instance-boot') return 'make an instance, wait until it is active, remove it';
  if (config.probe === 'instance-disk') return 'write to a volume in an instance, past its cache';
  if (config.probe === 'instance-records') {
    return `${config.recorders.length} instances write numbered records to their volumes, all of them`;
  }
  return `UDP echo at ${config.host}:${config.port}, which no fault touches`;
}

export interface ProbeTargets {
  readonly vantage: string;
  readonly trust: HttpTrust;
  readonly login: KeystoneLogin;
  /** Through the VIP; the account is made by prepareLedger. */
  readonly database: Omit<MysqlTarget, 'clock' | 'connectDeadlineMs' | 'database'>;
  /** The brokers' own addresses, as the services use them; absent where there is no RabbitMQ. */
  readonly queue?: {
    readonly target: Omit<AmqpTarget, 'connectDeadlineMs'>;
    /** Makes the account and the virtual host of the probe, on a member. */
    readonly admin: QueueAdmin;
    /** By host. */
    readonly addresses: Readonly<Record<string, string>>;
  };
  /** Absent where there is none. */
  readonly dashboard?: { readonly url: string; readonly trust: HttpTrust };
  /** Absent where there is no object store. */
  readonly objects?: { readonly account: Login; readonly trust: HttpTrust };
  /** Absent where none was made. */
  readonly instance?: {
    readonly floatingAddress: string;
    /** The floating IP of a load balancer for its ssh port; absent where none was made. */
    readonly balancedAddress?: string | undefined;
    /** Writes to a volume in it, one line per block; absent where it has none. */
    readonly writes?: readonly [string, ...string[]] | undefined;
    /** It and its neighbours on the same host, for records with this tag; absent where it has none. */
    readonly recorders?: ((tag: string) => readonly Recorder[]) | undefined;
    /** Absent where there is no portal, or its image does not count keys. */
    readonly desktop?: ProbedDesktop | undefined;
    /** Pings another instance from it: pingForEver. */
    readonly pings: readonly [string, ...string[]];
    /** More like it. */
    readonly booted: BootedInstance;
    readonly trust: HttpTrust;
  };
}

export const LEDGER_DATABASE = 'hastack_drill';

/**
 * How often each probe sends, milliseconds; it resolves nothing finer. The shortest limit is 1.5 s. More requests would
 * be felt by what they measure: on a small machine with twins, three times as many take a processor of its two.
 */
export const PERIOD_MS: Readonly<Record<ProbeName, number>> = {
  'http-get': 60,
  'token-validate': 150,
  'token-issue': 500,
  'mariadb-set': 75,
  'rabbitmq-publish': 150,
  'instance-ping': 100,
  'instance-tcp': 500,
  'instance-balanced': 500,
  'instance-between': 500,
  'instance-disk': 250,
  'instance-records': 1000,
  'instance-boot': 30_000,
  'dashboard-session': 1500,
  'desktop-echo': 400,
  'object-set': 400,
  control: 20,
};

/**
 * The probes: through the VIP, but for messages, whose clients go to the brokers themselves.
 * GET and log-in take a fresh connection each time, as users at a shell do: only that sees a VIP move as they do.
 * Validation keeps its connections, as the services' middleware does: it also shows what a hung connection costs.
 */
export function probeConfigs(targets: ProbeTargets, run: string, queueLeader?: string): readonly ProbeConfig[] {
  const { trust, login } = targets;
  const all: readonly ProbeConfig[] = [
    {
      probe: 'http-get',
      url: login.url,
      trust,
      connection: 'fresh',
      periodMs: PERIOD_MS['http-get'],
      deadlineMs: 1000,
    },
    {
      probe: 'token-validate',
      login,
      trust,
      connection: 'keep-alive',
      periodMs: PERIOD_MS['token-validate'],
      deadlineMs: 1000,
    },
    {
      probe: 'token-issue',
      login,
      trust,
      connection: 'fresh',
      periodMs: PERIOD_MS['token-issue'],
      // The first log-in of a process that has just started takes half a second of CPU: judged as a write is, by its stall.
      deadlineMs: 3000,
    },
    {
      probe: 'mariadb-set',
      target: { ...targets.database, database: LEDGER_DATABASE, connectDeadlineMs: 1000 },
      run,
      connections: 200,
      periodMs: PERIOD_MS['mariadb-set'],
      deadlineMs: 10_000,
    },
    ...queueConfig(targets, run, queueLeader),
    ...instanceConfig(targets),
    ...balancerConfig(targets),
    ...recordsConfig(targets, run),
    ...dashboardConfig(targets),
    ...desktopConfig(targets),
    ...objectConfig(targets, run),
  ];
  return all;
}

function queueConfig({ queue }: ProbeTargets, run: string, leader: string | undefined): readonly ProbeConfig[] {
  const first = leader === undefined ? undefined : queue?.addresses[leader];
  if (queue === undefined || first === undefined) return [];
  const others = Object.values(queue.addresses).filter((address) => address !== first);
  return [
    {
      probe: 'rabbitmq-publish',
      target: { ...queue.target, connectDeadlineMs: 2000 },
      addresses: [first, ...others],
      queue: run,
      periodMs: PERIOD_MS['rabbitmq-publish'],
      // As long as the slowest election that is expected, so that a stall is not taken for a loss.
      deadlineMs: 20_000,
    },
  ];
}

function instanceConfig({ instance }: ProbeTargets): readonly ProbeConfig[] {
  if (instance === undefined) return [];
  const { floatingAddress: address, writes, pings, booted, trust } = instance;
  return [
    { probe: 'instance-ping', address, periodMs: PERIOD_MS['instance-ping'], deadlineMs: 1000 },
    { probe: 'instance-tcp', address, periodMs: PERIOD_MS['instance-tcp'], deadlineMs: 1000 },
    { probe: 'instance-between', command: pings, periodMs: PERIOD_MS['instance-between'], deadlineMs: 1000 },
    {
      probe: 'instance-boot',
      booted,
      trust,
      connection: 'fresh',
      periodMs: PERIOD_MS['instance-boot'],
      deadlineMs: 60_000,
    },
    ...(writes === undefined
      ? []
      : [
          {
            probe: 'instance-disk',
            command: writes,
            periodMs: PERIOD_MS['instance-disk'],
            deadlineMs: 2000,
          } as const,
        ]),
  ];
}

function balancerConfig({ instance }: ProbeTargets): readonly ProbeConfig[] {
  const address = instance?.balancedAddress;
  if (address === undefined) return [];
  return [{ probe: 'instance-balanced', address, periodMs: PERIOD_MS['instance-balanced'], deadlineMs: 1000 }];
}

function recordsConfig({ instance }: ProbeTargets, run: string): readonly ProbeConfig[] {
  const recorders = instance?.recorders?.(run.replaceAll(/\W/g, ''));
  if (recorders === undefined) return [];
  return [{ probe: 'instance-records', recorders, periodMs: PERIOD_MS['instance-records'], deadlineMs: 3000 }];
}

function dashboardConfig({ dashboard, login }: ProbeTargets): readonly ProbeConfig[] {
  if (dashboard === undefined) return [];
  const periodMs = PERIOD_MS['dashboard-session'];
  return [{ probe: 'dashboard-session', ...dashboard, login, connection: 'fresh', periodMs, deadlineMs: 5000 }];
}

function desktopConfig({ instance }: ProbeTargets): readonly ProbeConfig[] {
  if (instance?.desktop === undefined) return [];
  return [{ probe: 'desktop-echo', ...instance.desktop, periodMs: PERIOD_MS['desktop-echo'], deadlineMs: 2000 }];
}

function objectConfig({ objects }: ProbeTargets, run: string): readonly ProbeConfig[] {
  if (objects === undefined) return [];
  const periodMs = PERIOD_MS['object-set'];
  // Swift waits 0.5 s for each connection to a dead storage host, and a write needs two.
  return [{ probe: 'object-set', ...objects, run, connection: 'fresh', periodMs, deadlineMs: 3000 }];
}

const ASK_KEYSTONE: readonly ProbeName[] = ['http-get', 'token-validate', 'token-issue'];

/** For twins that are short of CPU: at the full rate, requests queue up in Keystone without any fault. */
export function slower(config: ProbeConfig): ProbeConfig {
  return ASK_KEYSTONE.includes(config.probe) ? { ...config, periodMs: 3 * config.periodMs } : config;
}

export function controlConfig(host: string, port: number): ProbeConfig {
  return { probe: 'control', host, port, periodMs: PERIOD_MS.control, deadlineMs: 1000 };
}
