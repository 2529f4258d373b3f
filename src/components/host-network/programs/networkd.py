"""The files from which systemd-networkd makes the links, now and at every boot.

The first file that matches a link counts, so ours hide those of netplan (10-netplan-*) and of the operator.
Manuals: systemd.network(5), systemd.netdev(5), networkd.conf(5).
"""
import subprocess
from pathlib import Path

from files import Texts
from links import Link, Links, run, succeeds

DIRECTORY = Path("/etc/systemd/network")
PREFIX = "05-hastack-"
# Of a NIC that has left the spec: its former file would give it its former address again.
RELEASED = "06-hastack-released-"
MAC_FILE = "mac.conf"
SETTINGS = "/etc/systemd/networkd.conf.d/60-hastack.conf"
SERVICE = "systemd-networkd.service"
SOCKET = "systemd-networkd.socket"
HEADER = "# Written by hastack; local changes are overwritten.\n"
BOND_KEYS = {"mode": "Mode={}", "miimon": "MIIMonitorSec={}ms", "lacp_rate": "LACPTransmitRate={}",
             "xmit_hash_policy": "TransmitHashPolicy={}"}


def path_of(name: str, suffix: str = "network") -> str:
    return f"{DIRECTORY}/{PREFIX}{name}.{suffix}"


def managed() -> set[str]:
    return {path.stem.removeprefix(PREFIX) for path in DIRECTORY.glob(f"{PREFIX}*.network")}


def own_paths() -> list[str]:
    """Without the drop-ins."""
    found = [*DIRECTORY.glob(f"{PREFIX}*"), *DIRECTORY.glob(f"{RELEASED}*")]
    return [SETTINGS, *(str(path) for path in found if path.is_file())]


def texts(wanted: Links, live: Links) -> Texts:
    result: Texts = dict.fromkeys(own_paths())
    foreign = ["ManageForeignRoutingPolicyRules=no", "ManageForeignRoutes=no", "ManageForeignNextHops=no"]
    result[SETTINGS] = text("[Network]", *foreign)
    released = {path.stem.removeprefix(RELEASED) for path in DIRECTORY.glob(f"{RELEASED}*")}
    released |= {name for name in managed() if name in live and live[name].kind == "nic"}
    for name in released - set(wanted):
        result[f"{DIRECTORY}/{RELEASED}{name}.network"] = text("[Match]", f"Name={name}", "[Link]", "Unmanaged=yes")
    for name, link in wanted.items():
        result[path_of(name)] = network(link, wanted)
        # One end of a veth pair makes both.
        if link.kind != "nic" and (link.kind != "veth" or link.master is not None):
            result[path_of(name, "netdev")] = netdev(link, mac_below(name, wanted, live))
    return result


def network(link: Link, wanted: Links) -> str:
    lines = ["[Match]", f"Name={link.name}", "[Link]", f"MTUBytes={link.mtu}"]
    lines += ["[Network]"] if link.addresses else ["RequiredForOnline=no", "[Network]"]
    # Addresses stay without a carrier, as with ifupdown, and VIPs stay at a reload.
    lines += ["ConfigureWithoutCarrier=yes", "IgnoreCarrierLoss=yes", "KeepConfiguration=static"]
    lines += [f"Address={each}" for each in link.addresses] or ["LinkLocalAddressing=no", "IPv6AcceptRA=no"]
    lines += [f"VLAN={each.name}" for each in wanted.values() if each.kind == "vlan" and each.lower == link.name]
    # Without KeepMaster a reload would take a port away from Open vSwitch.
    master = "KeepMaster=yes" if link.master is None else f"{wanted[link.master].kind.title()}={link.master}"
    return text(*lines, master)


def netdev(link: Link, mac: str | None) -> str:
    lines = ["[NetDev]", f"Name={link.name}", f"Kind={link.kind}", f"MTUBytes={link.mtu}"]
    if link.kind == "veth":
        return text(*lines, "[Peer]", f"Name={link.lower}")
    if link.kind == "vlan":
        return text(*lines, "[VLAN]", f"Id={link.options['id']}")
    if mac is not None:
        lines.append(f"MACAddress={mac}")
    if link.kind == "bond":
        return text(*lines, "[Bond]", *(BOND_KEYS[key].format(value) for key, value in link.options.items()))
    # A plain wire: a switch port with BPDU guard shuts down at the first BPDU, and snooping needs a querier.
    return text(*lines, "[Bridge]", "STP=no", "MulticastSnooping=no")


def mac_below(name: str, wanted: Links, live: Links) -> str | None:
    """That of the first NIC below it, which neighbours and switches know already."""
    link = wanted[name]
    if link.kind == "nic":
        return live[name].mac if name in live else None
    below = [str(link.lower)] if link.kind == "vlan" else [each.name for each in wanted.values() if each.master == name]
    return next(filter(None, (mac_below(each, wanted, live) for each in below)), None)


def mac_file(name: str, mac: str) -> Texts:
    """Host state like the routes: written once, and then the operator's."""
    header = "# The hwaddress that this NIC had in /etc/network/interfaces. You may edit it.\n"
    return {f"{path_of(name)}.d/{MAC_FILE}": f"{header}[Link]\nMACAddress={mac}\n"}


def mac_paths() -> list[str]:
    return [str(path) for path in DIRECTORY.glob(f"{PREFIX}*.network.d/{MAC_FILE}")]


def text(*lines: str) -> str:
    return HEADER + "".join(f"\n{line}\n" if line.startswith("[") else f"{line}\n" for line in lines)


def is_enabled() -> bool:
    """The exit status is 0 for enabled-runtime too, which netplan's generator makes only while netplan has files."""
    asked = subprocess.run(["systemctl", "is-enabled", SERVICE], capture_output=True, text=True, timeout=40)
    return asked.stdout.strip() == "enabled"


def is_active() -> bool:
    return succeeds("systemctl", "--quiet", "is-active", SERVICE)


def enable() -> None:
    if not is_enabled():
        run("systemctl", "enable", SERVICE)


def configure(names: set[str]) -> None:
    """A reload configures a link again only if its file is newer."""
    for name in names & managed():
        Path(path_of(name)).touch()
    run("systemctl", "reload" if is_active() else "start", SERVICE)


def restore(enabled: bool, active: bool) -> None:
    if not enabled and is_enabled():
        run("systemctl", "disable", SERVICE)
    if is_active():
        run("systemctl", *(["reload", SERVICE] if active else ["stop", SOCKET, SERVICE]))
