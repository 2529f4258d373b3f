// No interface that carries an address, the default route or the connection of ssh becomes a port of a bridge: a host
// takes no packets of its own from one, and would be cut off. `apply` refuses the same before it begins.
import type { BridgePort, CarriedBy } from '../facts/way-in.ts';
import type { Host } from '../model/cluster.ts';
import { hostCheck, onEachHost } from './check.ts';
import type { HostHit } from './check.ts';

export default hostCheck({
  id: 'host.way-in',
  severity: 'critical',
  impact: 'The host could not be reached any more; apply refuses to begin.',
  source: 'https://docs.openvswitch.org/en/latest/faq/issues/ (an interface with an address in a bridge)',
  check: (input) =>
    onEachHost(input, 'wayIn', (host, carried) => cutOff(host, input.needs.get(host.name)?.bridgePorts ?? [], carried)),
});

export function cutOff(host: Host, ports: readonly BridgePort[], carried: readonly CarriedBy[]): readonly HostHit[] {
  return ports.flatMap((port) => {
    const { interface: name, network, bridge } = port;
    const lost = lostWith(host, port, carried);
    if (lost.length === 0) return [];
    return [
      {
        path: ['networks', network, 'interface'],
        host: host.name,
        message: `${name} of ${host.name} carries ${lost.join(', ')}; as the interface of ${network} it would become a port of the bridge ${bridge} and lose that.`,
        remediation: `Give ${network} an interface that carries nothing else: \`networks: { ${network}: { interface: NAME } }\`. A VLAN of ${name} will do (\`${name}.200\`), set up on the host. Or let hastack share ${name}: \`prepare: { network: true }\`.`,
      },
    ];
  });
}

function lostWith(host: Host, port: BridgePort, carried: readonly CarriedBy[]): readonly string[] {
  const found = carried.find((each) => each.interface === port.interface);
  if (found === undefined) return [];
  // The address that tunnels use goes to the bridge.
  const addresses = found.addresses.filter((address) => address.split('/')[0] !== host.addresses[port.network]);
  return [
    ...(addresses.length === 0 ? [] : [`the address${addresses.length > 1 ? 'es' : ''} ${addresses.join(', ')}`]),
    ...(found.defaultRoute ? ['the default route'] : []),
    ...(found.ssh ? ['the connection of ssh'] : []),
  ];
}
