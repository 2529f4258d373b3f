// rabbitmq.conf, its environment and the options of the Erlang runtime.
// Manual: https://www.rabbitmq.com/docs/4.0/configure, /clustering-ssl, /nettick
import type { ConfigTree, OptionTable } from '../../formats/config-tree.ts';
import { isMeasured } from '../../model/cluster.ts';
import type { HostContext } from '../../model/component.ts';
import { loginOf } from '../../model/rotation.ts';
import type { Account } from '../../model/rotation.ts';
import { OPEN_FILES, serviceLimits } from '../../model/service-load.ts';

export const AMQPS_PORT = 5671;
export const MANAGEMENT_PORT = 15_672;
export const DISTRIBUTION_PORT = 25_672;
/** rabbitmqctl listens on one of these. The other nodes send their part of a listing there, so it hangs if they cannot. */
export const CLI_PORTS = { first: 35_672, last: 35_682 } as const;
/** RabbitMQ's default range, of which each copy of a stream takes one. */
export const STREAM_REPLICATION = { first: 6000, last: 6500 } as const;
/** Of its plugin rabbitmq_prometheus. */
export const METRICS_PORT = 15_692;
export const ADMIN_USER = 'hastack';
export const ADMIN_SECRET = 'rabbitmq/admin';

/**
 * Seconds. A client that reconnects to a survivor hangs until this has passed: measured 63 s with the default
 * of 60, 11 s with 10. The price: a freeze longer than it leaves Mnesia partitioned, which `health` sees.
 */
export const NET_TICKTIME = 10;

/**
 * Followers elect a new queue leader after one to two of these intervals of silence, even if the connection breaks
 * sooner; the default is 5 s. A needless election loses no message. Source: Ra 2.14, ra_server_proc.erl
 */
const LEADER_POLL_MS = 2000;

export const ADMIN: Account = { user: ADMIN_USER, secret: ADMIN_SECRET };

/** Erlang's name of the member on a host. */
export function nodeName(host: string): string {
  return `rabbit@${host}`;
}

const TLS = '/etc/hastack/tls';
export const INTER_NODE_TLS_PATH = '/etc/rabbitmq/inter-node-tls.config';

export function rabbitmqConf(ctx: HostContext): ConfigTree {
  const options: OptionTable = {
    'listeners.tcp': 'none',
    'listeners.ssl.1': `${ctx.address('internal')}:${AMQPS_PORT}`,
    'ssl_options.cacertfile': `${TLS}/ca.crt`,
    'ssl_options.certfile': `${TLS}/rabbitmq.crt`,
    'ssl_options.keyfile': `${TLS}/rabbitmq.key`,
    'ssl_options.verify': 'verify_none',
    'ssl_options.fail_if_no_peer_cert': false,
    'management.tcp.ip': '127.0.0.1',
    'management.tcp.port': MANAGEMENT_PORT,
    // The API is for definitions and health (partitions are among the statistics of a node); rates only cost CPU.
    'management.rates_mode': 'none',
    ...(isMeasured(ctx.cluster)
      ? { 'prometheus.tcp.ip': ctx.address('internal'), 'prometheus.tcp.port': METRICS_PORT }
      : {}),
    cluster_name: ctx.cluster.name,
    ...formation(ctx.members('rabbitmq').map(({ name }) => nodeName(name))),
    default_queue_type: 'quorum',
    default_user: loginOf(ctx, ADMIN).user,
    default_pass: loginOf(ctx, ADMIN).password,
    'vm_memory_high_watermark.relative': '0.4',
    'disk_free_limit.absolute': '1GB',
  };
  return { '': options };
}

/** Nothing for one that works alone. */
function formation(nodes: readonly string[]): OptionTable {
  if (nodes.length === 0) return {};
  return {
    'cluster_formation.peer_discovery_backend': 'classic_config',
    ...Object.fromEntries(nodes.map((node, index) => [`cluster_formation.classic_config.nodes.${index + 1}`, node])),
    // A member that sees no majority stops serving instead of going its own way. Ends with RabbitMQ 4.3.
    cluster_partition_handling: 'pause_minority',
    'raft.adaptive_failure_detector.poll_interval': LEADER_POLL_MS,
  };
}

const NO_BUSY_WAITING = '+sbwt none +sbwtdcpu none +sbwtdio none';

export function rabbitmqEnv(ctx: HostContext): ConfigTree {
  const interfaceTuple = `{${ctx.address('internal').replaceAll('.', ',')}}`;
  const tls = `-proto_dist inet_tls -ssl_dist_optfile ${INTER_NODE_TLS_PATH}`;
  const distribution = `-kernel net_ticktime ${NET_TICKTIME} -kernel inet_dist_use_interface ${interfaceTuple}`;
  return {
    '': {
      NODENAME: nodeName(ctx.host.name),
      SERVER_ADDITIONAL_ERL_ARGS: `${runtimeArguments(ctx)} ${distribution} ${tls}`,
      // On a saturated host, rabbitmqctl otherwise takes 87 s instead of 8, or its handshake times out.
      CTL_ERL_ARGS: `+S 1:1 ${NO_BUSY_WAITING} ${tls}`,
    },
  };
}

/** No busy waiting: on a host that also runs a database, spinning schedulers take its CPU for nothing. */
export function runtimeArguments(ctx: HostContext): string {
  const schedulers = Number(ctx.options('rabbitmq')['schedulers'] ?? 0);
  return `${schedulers > 0 ? `+S ${schedulers}:${schedulers} ` : ''}${NO_BUSY_WAITING}`;
}

/** Members and command-line tools speak TLS with each other, and each must show a certificate of our CA. */
export function interNodeTls(): string {
  const files = `{cacertfile,"${TLS}/ca.crt"},{certfile,"${TLS}/rabbitmq.crt"},{keyfile,"${TLS}/rabbitmq.key"}`;
  return `[{server, [${files},{secure_renegotiate,true},{verify,verify_peer},{fail_if_no_peer_cert,true}]},
 {client, [${files},{secure_renegotiate,true},{verify,verify_peer}]}].
`;
}

/** Debian orders the broker after the socket alone: at a shutdown epmd ends first, and `rabbitmqctl stop` finds no node. */
export const AFTER_EPMD = { After: 'epmd.service' } as const;

/** For `[Service]`; nothing while Debian's limits suffice. Every socket is also one of Erlang's ports (rabbitmq-env). */
export function raisedLimits({ cluster }: HostContext): OptionTable {
  const files = serviceLimits(cluster).brokerFiles;
  return files > OPEN_FILES ? { LimitNOFILE: files, Environment: `ERL_MAX_PORTS=${files}` } : {};
}

/** epmd listens where it is told only when its socket says so; 4369 on every address is Debian's default. */
export function epmdSocket(ctx: HostContext): ConfigTree {
  return { Socket: { ListenStream: ['', '127.0.0.1:4369', `${ctx.address('internal')}:4369`], FreeBind: 'yes' } };
}
