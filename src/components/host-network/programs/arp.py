"""By default every link that is up answers ARP for all addresses of the host, also one that Open vSwitch takes later.

A router that learns such a link's MAC address then cuts SSH until its entry expires, which may take hours.
The base system has the same setting, but is deployed after the links. Manual: the kernel's ip-sysctl.rst, arp_ignore.
"""
from contextlib import suppress
from pathlib import Path

from networkd import HEADER

OWN_ADDRESSES = "1"
LIVE = Path("/proc/sys/net/ipv4/conf/all/arp_ignore")
# The base system's 60-hastack.conf overrides it.
FILE = "/etc/sysctl.d/59-hastack-links.conf"
TEXT = f"{HEADER}net.ipv4.conf.all.arp_ignore = {OWN_ADDRESSES}\n"


def set_ignore(value: str) -> None:
    # A container may not be allowed to.
    with suppress(OSError):
        LIVE.write_text(value)
