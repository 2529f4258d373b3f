// The driver agent: providers in the API of the same host report status through its sockets. With OVN it also follows
// routers, floating IPs and health checks there; of all agents the one that holds a lock in each database does.
// Manual: https://docs.openstack.org/octavia/2025.1/contributor/guides/providers.html
import type { ConfigTree } from '../../formats/config-tree.ts';
import type { ClusterContext, HealthCheck } from '../../model/component.ts';
import { atLeast } from '../../model/failure.ts';
import type { ComponentRule } from '../../model/failure.ts';
import type { MemberGroup } from '../../model/member-group.ts';
import { seconds } from '../../model/seconds.ts';
import { clientHealth } from '../oslo/daemons.ts';
import { workerGroup, workerUnit } from '../oslo/worker-group.ts';
import { withOvn } from '../shared/networks.ts';
import { OVN_DATABASES, PROBE_INTERVAL_MS } from '../shared/ovn.ts';
import { DRIVER_AGENT, NAME } from './config.ts';

const TITLE = 'Octavia driver agent';
const LISTENING = 'listening on 3 of 3 sockets';
/** Without connecting: a connection that sends nothing leaves a process of the agent spinning. */
const COUNT_SOCKETS = String.raw`echo "listening on $(grep -Ec ' 00010000 .*/run/octavia/(status|stats|get)\.sock$' /proc/net/unix) of 3 sockets"`;

export function agentUnit(): ConfigTree {
  const { Unit = {}, Service = {} } = workerUnit();
  // Only the parent gets SIGTERM: it would wait for ever for children that the signal has killed.
  return { Unit, Service: { ...Service, KillMode: 'mixed', TimeoutStopSec: '20' } };
}

export function agentGroup(ctx: ClusterContext): MemberGroup {
  return {
    ...workerGroup(ctx, { id: DRIVER_AGENT, component: NAME, unit: DRIVER_AGENT }),
    read: () => ({ text: COUNT_SOCKETS, timeout: 10 }),
    parse: (_host, output) => ({ trace: false, running: output.trim() === LISTENING, detail: output.trim() }),
  };
}

export function agentHealth({ cluster }: ClusterContext): readonly HealthCheck[] {
  const peer = { name: 'OVN', port: OVN_DATABASES.sb.port };
  return [
    {
      name: `${TITLE} listens`,
      script: `said=$(${COUNT_SOCKETS})\necho "$said"; [ "$said" = '${LISTENING}' ]`,
      restarts: DRIVER_AGENT,
    },
    ...(withOvn(cluster) ? [clientHealth({ title: TITLE, component: NAME, unit: DRIVER_AGENT, peer })] : []),
  ];
}

export function agentRule(): ComponentRule {
  const probe = PROBE_INTERVAL_MS / 1000;
  const restarted = {
    name: 'systemd starts it again, and the API of its host waits for that',
    seconds: seconds(2, 5, 15),
    source: `${DRIVER_AGENT}.service RestartSec, and the time to load`,
  };
  const silent = {
    name: "OVN's databases give its lock to another agent",
    seconds: seconds(0, 1.5 * probe, 2 * probe),
    source: 'inactivity probe of the OVN databases',
  };
  return {
    id: DRIVER_AGENT,
    title: TITLE,
    needs: atLeast(1),
    uses: ['internal'],
    interruption: { 'process-killed': { terms: [restarted] }, 'host-power': { terms: [silent] } },
    survives: ['process-killed'],
    improve: 'traffic is not affected, only changes of load balancers and their status',
  };
}
