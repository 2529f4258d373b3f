// How the data path fails: gateways watch each other by BFD, and every compute host carries its own instances' packets.
import type { Cluster, Host } from '../../model/cluster.ts';
import type { ClusterContext } from '../../model/component.ts';
import { hostsWithRole } from '../../model/cluster.ts';
import { atLeast } from '../../model/failure.ts';
import type { ComponentRule, Interruption } from '../../model/failure.ts';
import { uplinksOf } from '../../model/host-links.ts';
import { seconds } from '../../model/seconds.ts';
import { hasMirror } from '../shared/mirror.ts';
import { agentHosts, distributed, networkServiceHosts } from '../shared/networks.ts';
import { LINK_DOWN_SECONDS } from './gateway-priority.ts';

const MOVED: Interruption = {
  terms: [
    {
      name: 'BFD over the tunnels misses the gateway, another one takes its routers',
      seconds: seconds(1, 2.6, 4),
      source: 'OVN BFD interval and multiplier; measured 2.6 s',
    },
  ],
  improve: 'floating addresses on the compute hosts need no gateway: services: { neutron: { dvr: true } }',
};

/** BFD notices a cut of the tunnels, gateway-priority.ts one of the external link. */
const CUT: Interruption = {
  terms: [
    {
      name: 'the gateway is missed or lowers its priority, another one takes its routers',
      seconds: seconds(1, LINK_DOWN_SECONDS + 1, 10),
      source: `OVN BFD interval and multiplier; hastack-ovn-gateway-priority waits ${LINK_DOWN_SECONDS} s`,
    },
  ],
};

/** Whichever of the two had the routers: ovn-central/lost-chassis.ts. */
const FORGOTTEN: Interruption = {
  terms: [
    {
      name: 'the lost server is known to be off, and the database of OVN forgets it',
      seconds: seconds(8, 26, 80),
      source: 'corosync.conf token; the mirror is promoted; hastack-ovn-lost-chassis looks every 2 s',
    },
  ],
};

/** As fast as `CUT` for the external link, as slow as `FORGOTTEN` for the tunnels. */
const CUT_OF_TWO: Interruption = {
  terms: [
    {
      name: 'the gateway lowers its priority, or the database of OVN forgets it',
      seconds: seconds(1, 26, 80),
      source: 'hastack-ovn-gateway-priority; hastack-ovn-lost-chassis',
    },
  ],
};

export function ovnHostFailure({ cluster }: ClusterContext): readonly ComponentRule[] {
  const dvr = distributed(cluster);
  const gateways = agentHosts(cluster);
  const chassis = new Set([...gateways, ...hostsWithRole(cluster, 'compute').map(({ name }) => name)]);
  const isLeftAlone = hasMirror(cluster) && chassis.size <= 2;
  const cannotReport = hostsWithRole(cluster, 'network').some((host) => losesDatabaseWithLink(cluster, host));
  return [
    {
      id: 'ovn-gateway',
      title: 'OVN gateways',
      // Not those of the API, which may be elsewhere.
      hosts: gateways.length > 0 ? gateways : networkServiceHosts(cluster),
      needs: atLeast(1),
      ...(cannotReport ? { uses: ['tunnel'], strands: ['provider'] } : { uses: ['tunnel', 'provider'] }),
      // Packets flow on without the controller; only a frozen or dead host stops forwarding.
      interruption: {
        'host-power': isLeftAlone ? FORGOTTEN : MOVED,
        'nic-cut': isLeftAlone ? CUT_OF_TWO : CUT,
        'process-killed': { terms: [] },
        'process-frozen': { terms: [] },
      },
      survives: ['process-killed', 'process-frozen'],
      capabilities: dvr ? [] : ['north-south'],
      externals: ['uplink'],
      part: 'the routers on the failed gateways',
      improve: cannotReport
        ? 'a gateway that loses the external and internal networks together keeps its routers: bond that interface over two switches'
        : 'a second host with the role network, and a bond over two switches for the external interface',
    },
    // An instance of a dead host is counted where instances are.
    {
      id: 'instance-network',
      title: 'network of the instances',
      hosts: hostsWithRole(cluster, 'compute').map(({ name }) => name),
      needs: atLeast(1),
      serves: 'own',
      passive: true,
      uses: dvr ? ['tunnel', 'provider'] : ['tunnel'],
      interruption: {},
      survives: ['process-killed', 'process-frozen', 'host-power', 'disk-failed'],
      capabilities: ['east-west', 'north-south'],
      externals: dvr ? ['uplink'] : [],
      part: 'the instances on the hosts that are cut off',
      improve: 'a bond over two switches for the network that carries the tunnels',
    },
  ];
}

/** One interface carries the external network and the way to the northbound database, but not the tunnels that BFD watches. */
function losesDatabaseWithLink({ uses }: Cluster, host: Host): boolean {
  const [provider, internal, tunnel] = [uses.provider, uses.internal, uses.tunnel].map((network) =>
    uplinksOf(host)[network ?? '']?.replace(/(?:\.\d+)+$/, ''),
  );
  return provider !== undefined && provider === internal && provider !== tunnel;
}
