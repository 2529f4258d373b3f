// HAProxy on every balancer host: TLS on the VIPs, checks that look at the service, sessions moved when a
// backend dies. It binds the VIPs everywhere (ip_nonlocal_bind), so a VIP that moves finds it listening.
// A new configuration is checked before it is put in place and taken up by a reload that drops no connection.
import { acmeVips } from '../../model/acme.ts';
import type { Cluster, Vip } from '../../model/cluster.ts';
import { component } from '../../model/component.ts';
import type { CertificateContribution, HostContext } from '../../model/component.ts';
import { edgeVip } from '../../model/desktop-edge.ts';
import { atLeast } from '../../model/failure.ts';
import type { FailureRule } from '../../model/failure.ts';
import type { Resource } from '../../model/resource.ts';
import { seconds } from '../../model/seconds.ts';
import { writeHaproxyCfg } from '../../formats/haproxy-cfg-write.ts';
import { mergeHaproxyOverrides } from '../../formats/keyword-overrides.ts';
import { managedHeader } from '../../formats/managed-header.ts';
import { serviceLimits } from '../../model/service-load.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { unit } from '../../resources/unit.ts';
import { beforeOtherWork, hasMirror } from '../shared/mirror.ts';
import { balancedEndpoints } from '../shared/vips.ts';
import { HEALTH_PORT, MEASURED, METRICS_PORT, PEERS_PORT, haproxySections } from './config.ts';
import { addressCertificate } from './edge.ts';
import { oldCertificates } from './old-certificates.ts';
import {
  MASTER_SOCKET,
  STALE_SESSIONS_PATH,
  STALE_SESSIONS_SCRIPT,
  STALE_SESSIONS_SERVICE,
  staleSessionsUnit,
} from './stale-sessions.ts';

const UNIT = 'unit:haproxy';

/**
 * Debian's unit sends a signal, which cannot fail: HAProxy goes on with its old configuration and nobody is told. The
 * master process answers how the reload went; what it said is in the journal of the unit.
 */
const RELOAD = [
  '',
  '/usr/sbin/haproxy -Ws -f $CONFIG -c $EXTRAOPTS',
  `/bin/sh -c 'echo reload | socat -t 60 - ${MASTER_SOCKET} | grep -q ^Success=1'`,
];

export default component({
  id: 'haproxy',
  title: 'HAProxy',
  roles: ['control', 'balancer'],
  // Of a pair that grows, the old way to the databases holds until Galera has them.
  after: (cluster) => ['certificates', 'acme', 'firewall', 'backend-tls', ...(hasMirror(cluster) ? ['galera'] : [])],
  when: (cluster) => 'haproxy' in cluster.services,
  packages: ['haproxy', 'socat'],
  units: ['haproxy.service'],
  certificates,
  ports: [{ port: PEERS_PORT, protocol: 'tcp', use: 'internal', from: 'members' }],
  metrics: [{ job: 'haproxy', port: METRICS_PORT, use: 'internal', only: MEASURED }],
  steps: [{ on: 'each', resources: haproxyResources }],
  health: () => [
    {
      name: 'HAProxy answers',
      answers: `http://127.0.0.1:${HEALTH_PORT}/alive`,
    },
  ],
  failure: haproxyFailure,
});

function certificates(cluster: Cluster): readonly CertificateContribution[] {
  const common = { owner: 'root', group: 'haproxy', uses: [], takenUpBy: { unit: 'haproxy' } };
  const edge = edgeVip(cluster);
  return [
    ...balanced(cluster).map((vip) => ({
      ...common,
      name: `haproxy-${vip.name}`,
      vips: [vip.name],
      // With ACME, the agent writes it.
      bundle: !acmeVips(cluster).some(({ name }) => name === vip.name),
    })),
    ...(edge === undefined
      ? []
      : [{ ...common, name: addressCertificate(edge), vips: [edge.name], addressesOnly: true, bundle: true }]),
  ];
}

/** VIPs that members of a service hold themselves are theirs. */
function balanced({ vips }: Cluster): readonly Vip[] {
  return vips.filter(({ service }) => service === undefined);
}

function haproxyResources(ctx: HostContext): readonly Resource[] {
  const sections = mergeHaproxyOverrides(haproxySections(ctx), ctx.overrides('haproxy.cfg'));
  const guarded = balancedEndpoints(ctx).flatMap(({ name, balance, cutSessionsAfter: after }) =>
    after === undefined ? [] : [{ name, after, singleWriter: balance === 'first-is-writer' }],
  );
  return [
    file({
      path: '/etc/haproxy/haproxy.cfg',
      content: managedHeader('#') + writeHaproxyCfg(sections),
      mode: '0640',
      group: 'haproxy',
      validate: '/usr/sbin/haproxy -c -q -f "$1"',
      notifies: [UNIT],
    }),
    configFile(ctx, {
      path: '/etc/systemd/system/haproxy.service.d/hastack.conf',
      format: 'systemd',
      // A killed HAProxy is back before keepalived's check has failed twice.
      tree: {
        // However often it fails: a balancer that systemd has given up on is an outage.
        Unit: { StartLimitIntervalSec: '0' },
        Service: {
          Restart: 'always',
          RestartSec: '50ms',
          // Needs no restart: at a reload the master, which is root, raises its own limit.
          LimitNOFILE: serviceLimits(ctx.cluster).balancerFiles,
          ExecReload: RELOAD,
          ...beforeOtherWork(ctx.cluster),
        },
      },
    }),
    unit('haproxy', { onChange: 'reload' }),
    oldCertificates(certificates(ctx.cluster).map(({ name }) => name)),
    file({
      path: STALE_SESSIONS_PATH,
      content: STALE_SESSIONS_SCRIPT,
      mode: '0755',
      notifies: [`unit:${STALE_SESSIONS_SERVICE}`],
    }),
    configFile(ctx, {
      path: '/etc/systemd/system/hastack-cut-stale-sessions.service',
      format: 'systemd',
      tree: staleSessionsUnit(guarded),
      notifies: [`unit:${STALE_SESSIONS_SERVICE}`],
    }),
    unit(STALE_SESSIONS_SERVICE),
  ];
}

function haproxyFailure(): FailureRule {
  return {
    needs: atLeast(1),
    survives: ['process-killed'],
    improve:
      'balancers on hosts of their own, which nothing else can starve or stop: two with the role balancer; HAProxy is started again after 50 ms already',
    interruption: {
      'process-killed': {
        terms: [
          {
            name: 'systemd starts HAProxy again',
            seconds: seconds(0.05, 0.05, 0.1),
            source: 'haproxy.service RestartSec',
          },
          {
            name: 'HAProxy reads its configuration and binds',
            seconds: seconds(0.1, 0.2, 0.6),
            source: 'measured on twins',
          },
        ],
      },
    },
  };
}
