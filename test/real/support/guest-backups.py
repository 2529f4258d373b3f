"""Makes a repository with two backups of a Debian guest, by the description of the format: guest-backups.py IMAGE DIR

The instance `web` has a root disk, the volume `data` (ext4 on LVM, at /srv) and the volume `share` (NTFS).
The first layer of `data` is a difference without a parent; the other first layers are raw.
DIR gets `repository`, `key`, and `expected`, a copy of the first root disk's /etc and /boot made without libguestfs.
"""
import io
import json
import random
import struct
import subprocess
import sys
import tarfile
from pathlib import Path
from urllib.parse import quote

import guestfs

image, work = sys.argv[1], Path(sys.argv[2])
BLOCK = 1 << 16
SIZES = {"first": 1 << 30, "data": 64 << 20, "share": 32 << 20}
SUBJECT = "00000000-0000-4000-8000-000000000000"


def run(*words, **options):
    subprocess.run(words, check=True, cwd=work, stdout=subprocess.DEVNULL, **options)


def restic(*words, **options):
    run("restic", "--repo=repository", "--password-file=key", "--no-cache", "--quiet", *words, **options)


def save(name, file, kind, pairs, day):
    tags = ["format=1", "cloud=c", f"kind={kind}", *(f"{key}={quote(value, safe='')}" for key, value in pairs)]
    with open(work / file, "rb") as content:
        restic("backup", "--stdin", f"--stdin-filename={name}", f"--tag={','.join(['hastack', *tags])}",
               f"--time=2026-03-0{day} 12:00:00", stdin=content)
    (work / file).unlink()


def odd_files():
    with tarfile.open(work / "odd.tar", "w", format=tarfile.GNU_FORMAT) as archive:
        for name, kind, mode, link in [("caf\udce9", tarfile.REGTYPE, 0o644, ""),
                                       ("two\nlines\x1b[2J", tarfile.REGTYPE, 0o644, ""),
                                       ("setuid", tarfile.REGTYPE, 0o6777, ""),
                                       ("device", tarfile.CHRTYPE, 0o666, ""),
                                       ("absolute", tarfile.SYMTYPE, 0o777, "/etc/hostname")]:
            member = tarfile.TarInfo(f"odd/{name}")
            member.type, member.mode, member.linkname = kind, mode, link
            archive.addfile(member, io.BytesIO())
    return str(work / "odd.tar")


def change_disks():
    guest = guestfs.GuestFS()
    guest.set_backend("direct")
    guest.set_backend_setting("force_tcg", "1")
    for name in ("second", "data", "share"):
        guest.add_drive_opts(str(work / name), format="raw")
    guest.launch()
    guest.pvcreate("/dev/sdb")
    guest.vgcreate("tenant", ["/dev/sdb"])
    guest.lvcreate("data", "tenant", 48)
    guest.mkfs("ext4", "/dev/tenant/data")
    guest.mkfs("ntfs", "/dev/sdc")
    guest.mount("/dev/sda2", "/")
    guest.mount("/dev/tenant/data", "/srv")
    guest.mount("/dev/sdc", "/mnt")
    guest.write("/etc/hostname", b"changed\n")
    guest.write_append("/etc/fstab", b"/dev/mapper/tenant-data /srv ext4 defaults 0 0\n")
    guest.tar_in(odd_files(), "/srv")
    for path in ("/root/noise", "/srv/noise", "/mnt/Übersicht.docx"):
        guest.upload(str(work / "noise"), path)
    guest.umount("/mnt")
    guest.umount("/srv")
    # The root file system stays mounted, as in a running guest, so it needs recovery.
    guest.sync()
    guest.set_autosync(False)
    guest.close()


def difference(before, after):
    with open(work / before, "rb") as old, open(work / after, "rb") as new, open(work / f"{after}.diff", "wb") as diff:
        diff.write(b"rbd diff v1\n")
        while block := new.read(BLOCK):
            if block != old.read(BLOCK):
                diff.write(b"w" + struct.pack("<QQ", new.tell() - BLOCK, BLOCK) + block)
        diff.write(b"e")
    (work / after).unlink()


def manifest(day, disks):
    backup = f"2026030{day}T120000Z-000000"
    (work / "manifest").write_text(json.dumps({"format": 1, "backup": backup, "kind": "instance", "id": SUBJECT,
                                               "name": "web", "disks": disks}))
    save(f"{SUBJECT}.json", "manifest", "instance",
         [("backup", backup), ("subject", SUBJECT), ("name", "web"),
          *(("uses", layer) for disk in disks for layer in disk["layers"]),
          *(("volume", "{id} {name}".format(**disk["volume"])) for disk in disks if disk["volume"])], day)


def disk(target, layers, volume=None):
    return {"role": "volume" if volume else "root", "target": target, "bytes": SIZES[layers[0]], "layers": layers,
            "volume": volume and {"id": SUBJECT[:-1] + target[-1], "name": volume}}


(work / "key").write_text("only for this test\n")
(work / "noise").write_bytes(random.randbytes(3_000_001))
(work / "expected").mkdir()
run("qemu-img", "convert", "-f", "qcow2", "-O", "raw", image, "first")
run("debugfs", "-R", "rdump /etc /boot expected", f"first?offset={9 << 20}")
run("cp", "--sparse=always", "first", "second")
for name in ("data", "share"):
    run("truncate", f"--size={SIZES[name]}", name)
change_disks()
difference("first", "second")
difference("/dev/zero", "data")
restic("init")
for layer in ("first", "share"):
    save(f"{layer}.raw", layer, "layer", [("layer", layer)], 1)
save("data.diff", "data.diff", "layer", [("layer", "data")], 1)
save("second.diff", "second.diff", "layer", [("layer", "second"), ("parent", "first")], 2)
manifest(1, [disk("vda", ["first"])])
manifest(2, [disk("vda", ["first", "second"]), disk("vdb", ["data"], "data"), disk("vdc", ["share"], "share")])
