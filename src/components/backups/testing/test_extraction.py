"""What a guest's tar stream and file systems can do to the operator's machine. Needs neither restic nor libguestfs."""
import io
import os
import stat
import tarfile
import tempfile
import unittest
from pathlib import Path
from tarfile import CHRTYPE, DIRTYPE, FIFOTYPE, LNKTYPE, REGTYPE, SYMTYPE
from unittest.mock import Mock, patch

import disk_copies
from disk_copies import held
from extraction import new_tree
from guest_files import Guest
from settings import Failure, Json

Member = tuple[str, bytes, str]


def archive(members: list[Member]) -> io.BytesIO:
    """The last field is a file's content or a link's target."""
    stream = io.BytesIO()
    with tarfile.open(fileobj=stream, mode="w") as tar:
        for name, kind, text in [(".", DIRTYPE, ""), *members]:
            member = tarfile.TarInfo(name)
            member.type, member.mode, member.mtime = kind, 0o7777, 1000
            member.size, member.linkname = (len(text), "") if kind == REGTYPE else (0, text)
            tar.addfile(member, io.BytesIO(text.encode()))
    stream.seek(0)
    return stream


class Extraction(unittest.TestCase):
    def setUp(self) -> None:
        self.work = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.out, self.ours = self.work / "out", self.work / "ours"
        self.ours.mkdir()
        (self.ours / "key").write_text("secret")

    def tearDown(self) -> None:
        self.assertEqual([(each.name, each.read_text(), each.stat().st_nlink) for each in self.ours.iterdir()],
                         [("key", "secret", 1)])
        self.assertEqual({each.name for each in self.work.iterdir()} - {"out"}, {"ours"})

    def unpack(self, *members: Member) -> Json:
        with new_tree(self.out) as tree:
            tree.parents("/top")
            tree.unpack("/top", archive(list(members)))
            return tree.finish()

    def test_keeps_content_times_holes_and_hard_links(self) -> None:
        text = "a" + "\0" * ((8 << 20) - 1)
        result = self.unpack(("./d", DIRTYPE, ""), ("./d/f", REGTYPE, text), ("./g", LNKTYPE, "./d/f"))
        self.assertEqual(result, {"files": 2, "bytes": 8 << 20, "leftOut": [], "errors": []})
        found = (self.out / "top/g").stat()
        self.assertEqual((self.out / "top/g").read_text(), text)
        self.assertEqual((found.st_mtime, found.st_nlink, (self.out / "top/d").stat().st_mtime), (1000, 2, 1000))
        self.assertLess(found.st_blocks * 512, 2 << 20)

    def test_makes_no_device_and_no_setuid_file(self) -> None:
        result = self.unpack(("f", REGTYPE, "x"), ("c", CHRTYPE, ""), ("p", FIFOTYPE, ""))
        self.assertEqual([each["path"] for each in result["leftOut"]], ["/top/c", "/top/p"])
        self.assertEqual(os.listdir(self.out / "top"), ["f"])
        self.assertEqual([each.stat().st_mode & 0o7022 for each in self.out.rglob("*")], [0, 0])
        self.assertEqual(stat.S_IMODE(self.out.stat().st_mode), 0o700)

    def test_refuses_names_that_lead_outside(self) -> None:
        for member in [("../../ours/new", REGTYPE, "x"), (f"{self.ours}/new", REGTYPE, "x"),
                       ("h", LNKTYPE, "../../ours/key"), ("h", LNKTYPE, f"{self.ours}/key")]:
            with self.subTest(member), self.assertRaisesRegex(Failure, "damaged"):
                self.unpack(member)
            self.assertFalse(self.out.exists())

    def test_writes_through_no_link_and_over_no_file(self) -> None:
        result = self.unpack(("d", DIRTYPE, ""), ("f", REGTYPE, "first"), ("f", REGTYPE, "second"),
                             ("l", SYMTYPE, "d"), ("l", DIRTYPE, ""), ("l/new", REGTYPE, "x"),
                             ("m", SYMTYPE, "f"), ("m", REGTYPE, "third"))
        self.assertEqual([each.split(":")[0] for each in result["errors"]],
                         ["/top/f", "/top/l", "/top/l/new", "/top/m"])
        self.assertEqual(((self.out / "top/f").read_text(), os.listdir(self.out / "top/d")), ("first", []))

    def test_leaves_no_link_that_leads_outside(self) -> None:
        targets = [f"{self.ours}/key", f"/{self.ours}/key", "../../ours/key", "up/../ours/key", "/",
                   "/top/f", "../top/f"]
        self.unpack(("f", REGTYPE, "x"), ("up", SYMTYPE, ".."),
                    *((str(index), SYMTYPE, target) for index, target in enumerate(targets)))
        for link in (self.out / "top").iterdir():
            self.assertTrue(link.resolve().is_relative_to(self.out), link)
        self.assertEqual([os.readlink(self.out / "top" / name) for name in "56"], ["f", "../top/f"])

    def test_continues_after_a_name_that_is_too_long(self) -> None:
        result = self.unpack(("n" * 300, REGTYPE, "x"), ("f", REGTYPE, "x"))
        self.assertEqual((result["files"], len(result["errors"])), (1, 1))

    def test_refuses_an_existing_destination(self) -> None:
        self.out = self.ours
        with self.assertRaisesRegex(Failure, "exists"):
            self.unpack(("key", REGTYPE, "x"))

    def test_stops_before_the_disk_is_full(self) -> None:
        free = [Mock(free=size) for size in (9 << 30, 9 << 30, 9 << 30, disk_copies.RESERVE - 1)]
        with patch("shutil.disk_usage", side_effect=free), self.assertRaisesRegex(Failure, "GiB free.*--to"):
            self.unpack(("f", REGTYPE, "x" * (3 << 20)))
        self.assertFalse(self.out.exists())

    def test_removes_the_draft_of_a_killed_run_but_not_of_a_live_one(self) -> None:
        draft = self.work / "out.hastack-partial"
        with held(draft):
            (draft / "left").touch()
            with self.assertRaisesRegex(Failure, "another hastack command"):
                self.unpack()
            self.assertTrue((draft / "left").exists())
        self.unpack()
        self.assertEqual(os.listdir(self.out), ["top"])

    def test_refuses_a_draft_that_is_a_link(self) -> None:
        self.ours.chmod(0o700)
        (draft := self.work / "out.hastack-partial").symlink_to(self.ours)
        with self.assertRaisesRegex(Failure, "not a private directory"):
            self.unpack()
        draft.unlink()


class FileSystems(unittest.TestCase):
    def points(self, types: dict[str, str], wanted: str | None = None) -> dict[str, str]:
        return Guest(Mock(list_filesystems=lambda: types, inspect_os=list)).mount_points(wanted)

    def test_takes_the_only_one(self) -> None:
        self.assertEqual(self.points({"/dev/sda1": "swap", "/dev/sda2": "xfs"}), {"/": "/dev/sda2"})

    def test_asks_which_of_several(self) -> None:
        types = {"/dev/sda1": "ntfs", "/dev/sda2": "xfs"}
        for wanted in (None, "/dev/sdb"):
            with self.assertRaisesRegex(Failure, r"--filesystem.*/dev/sda1 \(ntfs\), /dev/sda2 \(xfs\)"):
                self.points(types, wanted)
        self.assertEqual(self.points(types, "/dev/sda1"), {"/": "/dev/sda1"})

    def test_explains_an_encrypted_disk(self) -> None:
        with self.assertRaisesRegex(Failure, "encrypted"):
            self.points({"/dev/sda": "crypto_LUKS"})
