// Valkey under Sentinel: Gnocchi's store and coordinator. Clients ask the sentinels for the primary, over TLS.
// Guarantees: formed once and never over data; a member that is empty, or has not synced since its start, is not promoted.
// Replication is asynchronous: a failover can lose the last writes. Manual: https://valkey.io/topics/sentinel/
import member from '#programs/valkey/member.sh';
import type { ConfigTree } from '../../formats/config-tree.ts';
import { isMeasured } from '../../model/cluster.ts';
import { component } from '../../model/component.ts';
import type { ClusterContext, HostContext } from '../../model/component.ts';
import { majority } from '../../model/failure.ts';
import type { FailureRule, Interruption } from '../../model/failure.ts';
import type { Resource } from '../../model/resource.ts';
import { seconds } from '../../model/seconds.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { unit } from '../../resources/unit.ts';
import { TEXT_FILES } from '../exporters/collector.ts';
import { unitDropIn } from '../oslo/daemons.ts';
import { TLS_DIRECTORY } from '../oslo/sections.ts';
import { timer } from '../shared/timers.ts';
import { timerUnits } from '../shared/timer-units.ts';
import { valkeyBackup } from './backup.ts';
import { CLIENT_TIMEOUT, DOWN_AFTER_MS, DOWN_AFTER_OPTION, FAILOVER_TIMEOUT_MS, MEMBER, NAME, PORT } from './config.ts';
import {
  SECRET,
  SENTINEL,
  SENTINEL_PORT,
  SENTINEL_STATE,
  SERVER,
  memberSettings,
  sentinelConf,
  valkeyConf,
} from './config.ts';
import { START_TIMEOUT, valkeyGroup } from './members.ts';
import { valkeyRecovery } from './recovery.ts';

const CERTIFICATE = { owner: 'root', group: NAME, uses: ['internal'] } as const;
const METRICS = 'hastack-valkey-metrics';

const HAS_ROOM = `${MEMBER} memory | awk '{ printf "%d of %d MiB\\n", $1 / 2^20, $2 / 2^20; room = $2 == 0 || $1 < 0.9 * $2 } END { exit !room }'`;

export default component({
  id: NAME,
  title: 'Valkey',
  roles: ['control'],
  after: ['certificates', 'firewall'],
  when: (cluster) => NAME in cluster.services,
  // Sentinel manages the group, and a restore or recovery needs members to stay stopped.
  startedBy: 'host',
  packages: [SERVER, SENTINEL, 'valkey-tools'],
  units: [`${SERVER}.service`, `${SENTINEL}.service`],
  secrets: [{ name: SECRET, kind: 'password' }],
  certificates: [
    {
      ...CERTIFICATE,
      name: SERVER,
      // Setting one of the files makes it read all of them again.
      takenUpBy: { unit: SERVER, command: `${MEMBER} cli -e config set tls-cert-file ${TLS_DIRECTORY}/${SERVER}.crt` },
    },
    // Sentinel has no CONFIG SET.
    { ...CERTIFICATE, name: SENTINEL, takenUpBy: { unit: SENTINEL, command: `systemctl try-restart ${SENTINEL}` } },
  ],
  ports: [PORT, SENTINEL_PORT].map((port) => ({ port, protocol: 'tcp', use: 'internal', from: 'members' })),
  steps: [
    { on: 'each', resources: memberResources },
    { on: 'members', group: valkeyGroup },
    { on: 'each', resources: (ctx) => (isMeasured(ctx.cluster) ? metricsTimer(ctx) : []) },
  ],
  health: () => [
    // Health checks run with low priority, so on a busy host the client alone takes seconds to start.
    { name: 'Valkey is in sync, and Sentinel has a majority', script: `ANSWER_SECONDS=10 ${MEMBER} state` },
    // Advisory, or it would hold up the apply that raises the limit.
    { name: 'Valkey has memory for new measures', script: HAS_ROOM, advisory: true },
  ],
  backup: valkeyBackup,
  recovery: valkeyRecovery,
  failure,
});

function memberResources(ctx: HostContext): readonly Resource[] {
  const closed = { mode: '0640', group: NAME, secrets: [ctx.secret(SECRET)] };
  const [server, sentinel] = [`unit:${SERVER}`, `unit:${SENTINEL}`] as const;
  const valkey = { ...closed, format: 'valkey' } as const;
  return [
    configFile(ctx, { ...valkey, path: '/etc/valkey/valkey.conf', tree: valkeyConf(ctx), notifies: [server] }),
    configFile(ctx, { ...valkey, path: '/etc/valkey/sentinel.conf', tree: sentinelConf(ctx), notifies: [sentinel] }),
    configFile(ctx, {
      ...closed,
      // Not in /etc/valkey, which Valkey may write: root runs it too.
      path: '/etc/hastack/valkey.env',
      overrideAs: '/etc/hastack/valkey.env',
      format: 'env',
      tree: memberSettings(ctx),
      notifies: [sentinel],
    }),
    file({ path: MEMBER, content: member, mode: '0755' }),
    unitDropIn(ctx, SENTINEL, unitOf('sentinel', SENTINEL_STATE)),
    unitDropIn(ctx, SERVER, unitOf('server', '/run/valkey/valkey.conf')),
    unit(SENTINEL, { group: NAME, startTimeout: START_TIMEOUT }),
    unit(SERVER, { group: NAME, startTimeout: START_TIMEOUT }),
  ];
}

function unitOf(part: 'server' | 'sentinel', conf: string): ConfigTree {
  return {
    Unit: { Wants: 'network-online.target', After: 'network-online.target', StartLimitIntervalSec: '0' },
    Service: {
      // Debian allows the unit to execute its daemon only.
      NoExecPaths: '',
      ExecPaths: '',
      // Nothing writes Debian's PID file, and systemd would wait for it after ExecStartPost.
      PIDFile: '',
      ExecStartPre: `${MEMBER} prepare-${part}`,
      ...(part === 'server' ? { ExecStartPost: `${MEMBER} admit` } : {}),
      ExecStart: ['', `/usr/bin/valkey-${part} ${conf} --supervised systemd --daemonize no`],
      RestartSec: '1s',
      TimeoutStartSec: String(START_TIMEOUT),
      // Debian waits for ever, also for a frozen one.
      TimeoutStopSec: '60',
    },
  };
}

function metricsTimer(ctx: HostContext): readonly Resource[] {
  return timerUnits(ctx, METRICS, {
    description: "Measure Valkey's memory for Prometheus",
    service: { ExecStart: `${MEMBER} metrics ${TEXT_FILES}/valkey.prom`, Nice: 10 },
  });
}

function failure(ctx: ClusterContext): FailureRule {
  const down = timer(ctx, { file: 'sentinel.conf', section: '', option: DOWN_AFTER_OPTION }, DOWN_AFTER_MS) / 1000;
  const failover: Interruption = {
    terms: [
      {
        name: 'the sentinels miss the primary and promote a replica',
        seconds: seconds(0, down + 2, down + 3 + (2 * FAILOVER_TIMEOUT_MS) / 1000),
        source: 'sentinel.conf down-after-milliseconds, failover-timeout',
      },
      {
        name: 'clients give up their connection to it',
        seconds: seconds(0, CLIENT_TIMEOUT, 2 * CLIENT_TIMEOUT),
        source: 'gnocchi.conf socket_timeout of redis_url',
      },
    ],
  };
  return {
    needs: majority,
    uses: ['internal'],
    interruption: { 'process-killed': failover, 'process-frozen': failover, 'host-power': failover },
    improve: `a shorter down-after-milliseconds, where no member ever stalls: config: { sentinel.conf: { ${DOWN_AFTER_OPTION}: 2000 } }`,
  };
}
