"""Prints Nova's guests as libvirt has them, running or not, as JSON. Read-only."""
import json
from typing import Any
from xml.etree import ElementTree

import libvirt


def volume_file(disk: ElementTree.Element) -> dict[str, str] | None:
    """Of a volume on NFS: the file that the guest writes to. Each snapshot begins a new one."""
    volume, source, driver = disk.findtext("serial"), disk.find("source[@file]"), disk.find("driver")
    if volume is None or source is None or driver is None:
        return None
    return {"volume": volume, "name": source.attrib["file"].rsplit("/", 1)[-1], "format": driver.attrib["type"]}


def describe(domain: Any) -> dict[str, Any] | None:
    """None for a domain that Nova did not define."""
    root = ElementTree.fromstring(domain.XMLDesc())
    nova = root.find("metadata/{*}instance")
    if nova is None:
        return None
    return {
        "id": domain.UUIDString(),
        "name": nova.findtext("{*}name", ""),
        "running": bool(domain.isActive()),
        "vcpus": int(root.findtext("vcpu", "0")),
        "memoryMiB": int(root.findtext("memory", "0")) // 1024,
        "diskGiB": int(nova.findtext("{*}flavor/{*}disk", "0")),
        # Nova gives the disk of a volume the volume's id as its serial number.
        "volumes": [serial.text for serial in root.findall("devices/disk/serial")],
        "files": [file for disk in root.findall("devices/disk") if (file := volume_file(disk)) is not None],
        "macs": [mac.get("address") for mac in root.findall("devices/interface/mac")],
    }


def guests() -> list[dict[str, Any]]:
    found = [describe(domain) for domain in libvirt.openReadOnly("qemu:///system").listAllDomains()]
    return [guest for guest in found if guest is not None]


if __name__ == "__main__":
    print(json.dumps(guests()))
