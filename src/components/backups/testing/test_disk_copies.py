"""The operator's copies of disks that the scheduler has backed up. Files in them: test/real/backup-files.test.ts."""
import os
from pathlib import Path
from unittest.mock import Mock, patch

from bench import MIB, PORT, Bench, digest, listens, scribble, start, stop
from browse import repository_of
from catalog import Catalog
from disk_copies import RESERVE, copies
from settings import Failure, Json, run

RELEASED = Path(__file__).parents[4] / "test/unit/promises/scheduled-backups-1"


class Copies(Bench):
    def opened(self, location: str, key: str = "correct horse", **files: str) -> Catalog:
        environment = {"RESTIC_PASSWORD": key, "RESTIC_CACHE_DIR": f"{self.directory}/cache"}
        return Catalog(repository_of({"repository": location, "environment": environment, "files": files}))

    def backed_up(self) -> tuple[str, dict[str, Json]]:
        volume, path = self.file_volume()
        scribble(path, "qcow2", 700 * MIB + 512, 20 * MIB)
        self.assertEqual(self.back_up(), [])
        return path, {"vda": self.manifests(volume["id"])[0]["disks"][0]}

    def test_is_sparse_and_equal_over_rest_and_sftp(self) -> None:
        (path, disks), here = self.backed_up(), self.directory
        for name in ("host", "client"):
            run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", f"{here}/{name}")
        (here / "sshd_config").write_text(
            f"ListenAddress 127.0.0.1\nHostKey {here}/host\nAuthorizedKeysFile {here}/client.pub\nStrictModes no\n"
            "UsePAM yes\nPerSourcePenalties no\nSubsystem sftp internal-sftp\n")
        Path("/run/sshd").mkdir(exist_ok=True)
        server = start("/usr/sbin/sshd", "-D", "-e", "-f", f"{here}/sshd_config", ready=lambda: listens(22))
        self.addCleanup(stop, server)
        files = {"identity": (here / "client").read_text(), "knownHosts": run("ssh-keyscan", "127.0.0.1")}
        for catalog in (self.opened(f"rest:http://127.0.0.1:{PORT}/campus"),
                        self.opened(f"sftp:root@127.0.0.1:{here}/store/campus", **files)):
            with copies(catalog, disks, here / "scratch", keep=False) as paths:
                run("qemu-img", "compare", "-f", "qcow2", "-F", "raw", path, str(paths["vda"]))
                self.assertLess(paths["vda"].stat().st_blocks * 512, 30 * MIB)
            self.assertFalse((here / "scratch").exists())

    def test_needs_space_before_and_during_the_download(self) -> None:
        disks, scratch = self.backed_up()[1], self.directory / "scratch"
        catalog = self.opened(self.settings.repository)
        for free in ([RESERVE + 10 * MIB], [RESERVE + 30 * MIB, RESERVE - 1]):
            with (patch("shutil.disk_usage", side_effect=[Mock(free=each) for each in free]) as asked,
                  patch("repository.WATCH_SECONDS", 0.05), self.assertRaisesRegex(Failure, "GiB free.*--work-dir"),
                  copies(catalog, disks, scratch, keep=True)):
                pass
            self.assertEqual((asked.call_count, os.path.exists(scratch)), (len(free), False))

    def test_reads_the_chains_of_the_first_release(self) -> None:
        catalog, lines = self.opened(f"{RELEASED}/repository", (RELEASED / "key").read_text().strip()), []
        for backup in (each for each in catalog.backups if each.tag("kind") != "control-plane"):
            for disk in catalog.manifest(backup)["disks"]:
                with copies(catalog, {"vda": disk}, self.directory / "scratch", keep=False) as paths:
                    lines.append(f"{digest('cat', str(paths['vda']))}  {backup.tag('backup')}")
        self.assertEqual(lines, (RELEASED / "disks.sha256").read_text().splitlines())
