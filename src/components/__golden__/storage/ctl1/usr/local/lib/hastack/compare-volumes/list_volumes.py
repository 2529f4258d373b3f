"""Prints the volumes in this host's Cinder backend, as JSON. Read-only, and needs neither Cinder nor its database."""
import configparser
import json
import re
import subprocess
import sys
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

CONFIG = "/etc/cinder/cinder.conf"
GIB = 1 << 30
# Not snapshots, nor deleted volumes that wait for their clones.
VOLUME = re.compile(r"volume-[0-9a-f-]{36}")
QCOW2_MAGIC = b"QFI\xfb"

Sizes = Iterator[tuple[str, int]]


def in_ceph(backend: configparser.SectionProxy) -> Sizes:
    import rados
    import rbd
    timeouts = {"client_mount_timeout": "30", "rados_mon_op_timeout": "30", "rados_osd_op_timeout": "30"}
    with rados.Rados(conffile=backend["rbd_ceph_conf"], rados_id=backend["rbd_user"], conf=timeouts) as cluster:
        with cluster.open_ioctx(backend["rbd_pool"]) as pool:
            for name in filter(VOLUME.fullmatch, rbd.RBD().list(pool)):
                # It may have been deleted since the listing.
                with suppress(rbd.ImageNotFound), rbd.Image(pool, name, read_only=True) as image:
                    yield name, image.size()


def on_nfs(backend: configparser.SectionProxy) -> Sizes:
    shares = [path for path in Path(backend["nfs_mount_point_base"]).glob("*") if path.is_mount()]
    if not shares:
        sys.exit(f"mount Cinder's NFS share on a directory in {backend['nfs_mount_point_base']}")
    for share in shares:
        for path in share.iterdir():
            if VOLUME.fullmatch(path.name):
                yield path.name, file_size(path)


def file_size(path: Path) -> int:
    """Reads the qcow2 header itself: qemu-img would follow references that a guest can write into a raw file."""
    snapshots = path.with_suffix(".info")
    if snapshots.exists():
        path = path.with_name(json.loads(snapshots.read_text()).get("active", path.name))
    length = path.stat().st_size
    with path.open("rb") as file:
        header = file.read(32)
    return int.from_bytes(header[24:32], "big") if header.startswith(QCOW2_MAGIC) and length % GIB else length


def in_lvm(backend: configparser.SectionProxy) -> Sizes:
    command = ["lvs", "--noheadings", "--nosuffix", "--units=b", "--options=lv_name,lv_size", backend["volume_group"]]
    for line in subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout.splitlines():
        name, size = line.split()
        if VOLUME.fullmatch(name):
            yield name, int(size)


def sizes(path: str = CONFIG) -> Sizes:
    """Bytes, by the id in the volume's name."""
    config = configparser.ConfigParser(interpolation=None, strict=False)
    config.read_string(Path(path).read_text())
    readers = {"rbd": in_ceph, "nfs": on_nfs, "lvm": in_lvm}
    for name in config["DEFAULT"]["enabled_backends"].replace(",", " ").split():
        # Other backends are the operator's own.
        if name in readers:
            yield from ((file[len("volume-"):], size) for file, size in readers[name](config[name]))


def main(path: str = CONFIG) -> None:
    # Rounded down: an encrypted volume is larger by its header.
    print(json.dumps([{"id": volume, "sizeGiB": size // GIB} for volume, size in sizes(path)]))


if __name__ == "__main__":
    main(*sys.argv[1:])
