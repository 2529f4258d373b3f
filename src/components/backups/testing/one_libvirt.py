"""A libvirtd, which all tests of a run share."""
import atexit
import functools
import os
import uuid
from pathlib import Path

from bench import ROOT, start, stop, succeeds
from guests import virsh
from settings import run

SECRET = str(uuid.uuid4())
ON_CEPH = f"""<disk type='network'><driver type='raw' cache='writeback' discard='unmap'/>
<source protocol='rbd' name='%s'><host name='127.0.0.1' port='3300'/></source><target dev='%s' bus='virtio'/>
<auth username='nova'><secret type='ceph' uuid='{SECRET}'/></auth>%s</disk>"""
QEMU_CONF = 'user = "root"\ngroup = "root"\nsecurity_driver = "none"\nstdio_handler = "file"\nnamespaces = []\n' \
    "cgroup_controllers = []\nremember_owner = 0\n"
# There is no systemd in the test's namespaces. Like a unit, the guard gets a session of its own.
SYSTEMD_RUN = '#!/bin/sh\nwhile [ "${1#--}" != "$1" ]; do shift; done\nsetsid -f "$@" </dev/null >/dev/null 2>&1\n'


@functools.cache
def start_libvirt() -> None:
    (ROOT / "systemd-run").write_text(SYSTEMD_RUN)
    (ROOT / "systemd-run").chmod(0o755)
    os.environ["PATH"] = f"{ROOT}:{os.environ['PATH']}"
    Path("/etc/libvirt/qemu.conf").write_text(QEMU_CONF)
    Path("/etc/libvirt/libvirtd.conf").write_text('auth_unix_rw = "none"\n')
    daemon = start("libvirtd", ready=lambda: succeeds("virsh", "list"))
    atexit.register(stop, daemon)
    # What libvirtd.service does.
    (ROOT / "systemctl").write_text(f'#!/bin/sh\n[ "$*" = "reload libvirtd" ] && kill -HUP {daemon.pid}\n')
    (ROOT / "systemctl").chmod(0o755)


@functools.cache
def define_ceph_secret() -> None:
    request = ROOT / "secret"
    request.write_text(f"<secret><uuid>{SECRET}</uuid><usage type='ceph'><name>nova</name></usage></secret>")
    virsh("secret-define", str(request))
    request.write_text(run("ceph", "auth", "get-key", "client.nova"))
    virsh("secret-set-value", SECRET, f"--file={request}")
