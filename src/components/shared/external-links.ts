// The links of a host to the provider networks: which interfaces show their state, and their health checks.
// A bond has a carrier while one member has, and a VLAN follows its parent. Manual: the kernel's networking/operstates.rst
import type { Cluster, Host } from '../../model/cluster.ts';
import type { HealthCheck, HostContext } from '../../model/component.ts';
import { uplinkOf } from '../../model/host-links.ts';
import { sh } from '../../remote/shell.ts';
import { providerBridges } from './provider-networks.ts';
import type { ProviderBridge } from './provider-networks.ts';

export function isGateway(cluster: Cluster, host: Host): boolean {
  return host.roles.includes('network') && providerBridges(cluster, host).length > 0;
}

/** All of them must have a carrier. The veth of a shared NIC keeps its own when the cable is pulled. */
export function carrierDevices(host: Host, bridge: ProviderBridge): readonly string[] {
  return [...new Set([uplinkOf(host, bridge.interface), bridge.interface])];
}

export function externalLinkHealth({ cluster, host }: HostContext): readonly HealthCheck[] {
  return providerBridges(cluster, host).map((bridge) => ({
    name: `link to the provider network ${bridge.name} is up`,
    script: `${sh`for device in ${carrierDevices(host, bridge)}; do`}
  case $(cat "/sys/class/net/$device/carrier" 2>/dev/null) in
    1) continue ;;
    0) fault='has no link: check its cable and switch port' ;;
    *) fault='is missing or administratively down: hastack apply brings it up if it exists' ;;
  esac
  ${sh`echo "$device of" ${host.name} "$fault"`}
  exit 1
done
echo up`,
  }));
}
