#!/usr/bin/python3
"""Writes the load of this host's instances for Prometheus. Written by hastack; local changes are overwritten.

Only reads from libvirt. When libvirt does not answer, the file is emptied: old figures would look current.
"""
import os
import sys
from typing import Any, Iterator
from xml.etree import ElementTree

import libvirt

NOVA = "http://openstack.org/xmlns/libvirt/nova/1.1"
# Name, type, help, libvirt's field, and the factor to the base unit.
METRICS = (
    ("hastack_instance_cpu_seconds_total", "counter", "Processor time of an instance.", "cpu.time", 1e-9),
    ("hastack_instance_processors", "gauge", "Virtual processors of an instance.", "vcpu.current", 1),
    ("hastack_instance_memory_bytes", "gauge", "Resident memory of an instance.", "balloon.rss", 1024),
)
GROUPS = libvirt.VIR_DOMAIN_STATS_CPU_TOTAL | libvirt.VIR_DOMAIN_STATS_VCPU | libvirt.VIR_DOMAIN_STATS_BALLOON
FLAGS = libvirt.VIR_CONNECT_GET_ALL_DOMAINS_STATS_ACTIVE | libvirt.VIR_CONNECT_GET_ALL_DOMAINS_STATS_NOWAIT


def instances() -> Iterator[tuple[str, dict[str, Any]]]:
    """Labels and figures of each."""
    for domain, stats in libvirt.openReadOnly("qemu:///system").getAllDomainStats(GROUPS, FLAGS):
        try:
            nova = ElementTree.fromstring(domain.metadata(libvirt.VIR_DOMAIN_METADATA_ELEMENT, NOVA))
        except libvirt.libvirtError:  # not Nova's, or gone meanwhile
            continue
        labels = {"id": domain.UUIDString(), "name": nova.findtext("name"), "project": nova.findtext("owner/project")}
        yield ",".join(f"{key}={quoted(value or '')}" for key, value in labels.items()), stats


def quoted(value: str) -> str:
    return '"' + value.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n") + '"'


def lines(found: list[tuple[str, dict[str, Any]]]) -> Iterator[str]:
    for name, kind, about, field, factor in METRICS:
        yield f"# HELP {name} {about}\n# TYPE {name} {kind}\n"
        yield from (f"{name}{{{labels}}} {stats[field] * factor}\n" for labels, stats in found if field in stats)


def main(target: str) -> None:
    try:
        found = list(instances())
    except libvirt.libvirtError:  # libvirt has logged why, and the health checks of Nova report it
        found = []
    with open(target + ".new", "w", encoding="utf-8") as file:
        file.writelines(lines(found))
    os.replace(target + ".new", target)


if __name__ == "__main__":
    main(sys.argv[1])
