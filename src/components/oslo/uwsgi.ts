// How API services run under uWSGI: its configuration and the drop-in of the Debian unit. Debian's init scripts would
// listen on every address, where HAProxy has the VIP's port already; uWSGI is started directly instead.
// Manual: https://uwsgi-docs.readthedocs.io/en/latest/Options.html, InternalRouting.html
import type { ConfigTree } from '../../formats/config-tree.ts';
import type { ClusterContext, Contributed, EndpointContribution } from '../../model/component.ts';
import { workersOf } from './accounts.ts';
import { CHECK } from '../shared/balancer.ts';

/**
 * Where a service that is about to stop leaves its name. It then answers HAProxy's checks, told from requests of users
 * by their Host, with 404, which means: no new requests, let those under way finish. Under /run: gone with a reboot.
 */
const LEAVING = '/run/hastack/leaving';
/** Until every balancer has asked: a check may have been under way, and the next may last until its timeout. */
const LEAVE_MS = CHECK.inter + CHECK.timeout + 500;
/**
 * uWSGI listens at once and answers when the service is loaded, seconds later. What had died must have been taken out by
 * every balancer before: as many checks as they need have to find nobody listening.
 */
const RESTART_MS = CHECK.inter + (CHECK.fall - 1) * CHECK.fastinter + 700;

export interface UwsgiOptions {
  /** As `name` and in queue names: `nova-api`. */
  readonly name: string;
  /** What HAProxy calls it in its checks, if not `name`. */
  readonly endpoint?: string;
  readonly address: string;
  readonly port: number;
  /** What is run: `/usr/bin/placement-api`. */
  readonly wsgiFile: string;
  /**
   * Modules that it consists of. Where it has several processes they are loaded once, before these part and share the memory:
   * after some hundred requests four of Keystone took 344 MiB instead of 455, and they start in the time of one. Nothing in
   * them may open a connection or start a thread when it is loaded.
   */
  readonly modules: readonly string[];
  readonly processes: number;
  /** 1 where the service uses green threads (Nova, Neutron): they belong to one thread. */
  readonly threads: number;
  readonly directory: string;
  readonly log: string;
  /** It talks to RabbitMQ. */
  readonly messaging?: boolean;
  /** `NAME=value` */
  readonly environment?: readonly string[];
}

export function uwsgiIni(options: UwsgiOptions): ConfigTree {
  const environment = [
    ...(options.messaging === true ? messagingEnvironment(options.name) : []),
    ...(options.environment ?? []),
  ];
  return {
    uwsgi: {
      'http-socket': `${options.address}:${options.port}`,
      'wsgi-file': options.wsgiFile,
      plugins: 'python3',
      master: true,
      processes: options.processes,
      threads: options.threads,
      'enable-threads': true,
      // Each process makes the service itself, with connections of its own.
      'lazy-apps': true,
      ...(options.processes > 1 ? { 'shared-import': options.modules } : {}),
      // One that could not start (its database, broker or etcd was not there yet) tries again; it would answer 500 for ever.
      'need-app': true,
      'thunder-lock': true,
      listen: 512,
      'buffer-size': 65_535,
      'no-orphans': true,
      'route-if-not': `exists:${LEAVING}/${options.name} last:`,
      'route-host': `^${options.endpoint ?? options.name}$ break:404 Not Found`,
      // A stop lets requests that are under way finish; HAProxy sends the others elsewhere by then.
      'hook-master-start': 'unix_signal:15 gracefully_kill_them_all',
      'worker-reload-mercy': 30,
      'close-on-exec': true,
      'disable-logging': true,
      // HAProxy closes a check as soon as it has seen the status: an error in the log for each is noise.
      'ignore-sigpipe': true,
      'ignore-write-errors': true,
      'disable-write-exception': true,
      name: options.name,
      chdir: options.directory,
      logto: options.log,
      ...(environment.length === 0 ? {} : { env: environment }),
    },
  };
}

/**
 * How many requests the balancer may give a server at once: all of its threads but one, which goes on answering checks
 * while the others wait for a database that moves. Without `uwsgi` there is no such number: green threads take any.
 */
export function requestsAtOnce(
  { cluster }: Pick<ClusterContext, 'cluster'>,
  { component, uwsgi }: Pick<Contributed<EndpointContribution>, 'component' | 'uwsgi'>,
  host: string,
): number | undefined {
  if (uwsgi === undefined) return undefined;
  const changed = [cluster.overrides.hosts[host], cluster.overrides.all].map((all) => all?.[uwsgi.file]?.['uwsgi']);
  const count = (name: string, ours: number): number => {
    const section = changed.find((each) => each?.[name] !== undefined);
    // A line that is taken out leaves uWSGI with one.
    return section === undefined ? ours : Number(section[name] ?? 1);
  };
  const threads =
    count('processes', uwsgi.processes ?? workersOf(cluster, component)) * count('threads', uwsgi.threads);
  // uWSGI reckons itself with `%k`, the processors of the host.
  return Number.isInteger(threads) ? Math.max(1, threads - 1) : undefined;
}

export interface UwsgiUnitOptions {
  readonly name: string;
  readonly ini: string;
  /** Other units name the same directories under /run. */
  readonly shared?: boolean;
  /** Further lines of ExecStartPre. */
  readonly before?: readonly string[];
}

/**
 * Drop-in of the Debian unit; the user stays. While uWSGI stops, its socket goes on taking connections that nobody
 * will answer; so a stop leaves the balancers first, whoever asked for it: an administrator, an upgrade, a reboot.
 */
export function uwsgiUnit({ name, ini, shared = false, before = [] }: UwsgiUnitOptions): ConfigTree {
  const leaving = `${LEAVING}/${name}`;
  return {
    Unit: { After: 'network-online.target' },
    Service: {
      // As root: the directory is not the service's.
      ExecStartPre: [`+/usr/bin/rm -f ${leaving}`, ...before],
      ExecStart: ['', `/usr/bin/uwsgi_python3 --ini ${ini}`],
      ExecStop: [`+/usr/bin/install -D /dev/null ${leaving}`, `/usr/bin/sleep ${LEAVE_MS / 1000}`],
      Type: 'simple',
      KillMode: 'mixed',
      KillSignal: 'SIGTERM',
      Restart: 'always',
      RestartSec: `${RESTART_MS / 1000}s`,
      TimeoutStopSec: '40',
      // The first of them that stops would remove the directories of all.
      ...(shared ? { RuntimeDirectoryPreserve: 'yes' } : {}),
    },
  };
}

/**
 * Read by oslo.config before any file. Processes under uWSGI would all be called after uWSGI in queue names, and two
 * services of one host would take each other's replies. Between two requests nothing of the process runs, so
 * heartbeats need a thread of their own, or RabbitMQ closes the connection.
 */
function messagingEnvironment(name: string): readonly string[] {
  const prefix = 'OS_OSLO_MESSAGING_RABBIT__';
  return [`${prefix}PROCESSNAME=${name}`, `${prefix}HEARTBEAT_IN_PTHREAD=true`];
}
