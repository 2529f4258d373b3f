"""A guest's UEFI variables, which libvirt keeps in an NVRAM file. A manifest holds it compressed, in base64.

Nova before 31.3.0 deletes that file at every start: power_on() calls _hard_reboot(), which undefines the domain with
VIR_DOMAIN_UNDEFINE_NVRAM. With Ceph it empties the instance's directory too. So a restore leaves a copy beside that
file, and uefi-hook.sh moves it into place just before the start of QEMU.
"""
import base64
import os
import zlib
from pathlib import Path

from guests import Guest


def file_of(guest: Guest) -> Path | None:
    path = Path(guest.xml.findtext("os/nvram", "").strip())
    return path if path.is_file() else None


def saved_variables(guest: Guest) -> str | None:
    """A rescue system may have other firmware."""
    path = file_of(guest)
    return base64.b64encode(zlib.compress(path.read_bytes())).decode() if path and not guest.is_rescued() else None


def stage_variables(guest: Guest, saved: str) -> bool:
    """False if the guest has other firmware, which would not start with them."""
    content, path = zlib.decompress(base64.b64decode(saved)), file_of(guest)
    if not path or path.stat().st_size != len(content):
        return False
    with open(os.open(f"{path}.restored", os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as file:
        file.write(content)
        file.flush()
        os.fsync(file.fileno())
    return True
