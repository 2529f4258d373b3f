"""Whether the new links work. A new SSH connection proves the management network only, so the others are pinged."""
import subprocess
from dataclasses import dataclass
from pathlib import Path

from links import Links

# Address, and size of the IP packet.
Probe = tuple[str, int]
SMALL = 100


@dataclass
class Network:
    name: str
    interface: str
    mtu: int
    peers: list[str]
    # Hosts before this one have the network already.
    follows: bool


def answering(probes: list[Probe]) -> set[Probe]:
    running = {
        (address, size): subprocess.Popen(
            ["ping", "-n", "-c1", "-W1", "-Mdo", f"-s{size - (48 if ':' in address else 28)}", address],
            stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        for address, size in set(probes)
    }
    return {probe for probe, process in running.items() if process.wait() == 0}


def reachable(addresses: list[str]) -> list[str]:
    return sorted(address for address, _ in answering([(address, SMALL) for address in addresses]))


def fault(networks: list[Network], before: list[str]) -> str | None:
    """`before`: the addresses that answered before the change."""
    probes = [(address, SMALL) for address in before]
    probes += [(peer, size) for each in networks for peer in each.peers for size in (SMALL, each.mtu)]
    answers = answering(probes)
    for network in networks:
        lost = [peer for peer in network.peers if peer in before and (peer, SMALL) not in answers]
        place = f"on {network.name} ({network.interface})"
        if lost or (network.follows and not any((peer, SMALL) in answers for peer in network.peers)):
            return f"no answer from {', '.join(lost or network.peers)} {place}. Check the VLAN id and the switch ports"
        if network.follows and not any((peer, network.mtu) in answers for peer in network.peers):
            return (f"no host answers packets of {network.mtu} bytes {place}. Check the MTU of the switch ports, "
                    "and change the hosts in the order of the spec")
    silent = [address for address in before if (address, SMALL) not in answers]
    return f"no answer from the gateway {silent[0]}. Check the VLAN id and the switch ports" if silent else None


def lacp_fault(wanted: Links) -> str | None:
    for name in (name for name, link in wanted.items() if link.options.get("mode") == "802.3ad"):
        if not Path(f"/sys/class/net/{name}/bonding/ad_partner_mac").read_text().strip("0:\n"):
            return f"{name} has no LACP partner. Configure LACP on its switch ports, or use mode: active-backup"
    return None
