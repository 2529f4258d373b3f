"""Each kind of repository, on a real server, with the options and files that the component renders from a spec."""
import json
import secrets
import tempfile
from pathlib import Path
from unittest.mock import patch

import repository
from bench import MIB, ROOT, Bench, listens, scribble, start, stop, succeeds
from one_osd import start_ceph
from settings import run, until

PROJECT = Path(__file__).resolve().parents[4]
# As it may stand in an operator's file.
PASSWORD = "p@ss/w:rd #$%+= ü"


class KindsTest(Bench):
    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        run("node", "-e", f"import('{PROJECT}/test/support/compile.mjs').then((it) => it.setup())", seconds=600)
        for name in ("server", "other"):
            new = ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes"]
            run(*new, "-subj", f"/CN={name} CA", "-keyout", f"{ROOT}/{name}-ca.key", "-out", f"{ROOT}/{name}-ca.pem")
            run(*new, "-subj", f"/CN={name}", "-keyout", f"{ROOT}/{name}.key", "-out", f"{ROOT}/{name}.pem",
                "-CA", f"{ROOT}/{name}-ca.pem", "-CAkey", f"{ROOT}/{name}-ca.key",
                "-addext", "subjectAltName=IP:127.0.0.1", "-addext", "basicConstraints=CA:FALSE")

    def apply(self, location: str, **files: str) -> None:
        """`files` has the text of each file that the spec names."""
        given, config = self.directory / "spec", self.directory / "config"
        given.mkdir(exist_ok=True)
        config.mkdir(exist_ok=True)
        files["key"] = "correct horse\n"
        for name, text in files.items():
            (given / name).write_text(text)
        block = json.dumps({"repository": location, **{name: name for name in files}})
        example = (PROJECT / "examples/three-controllers.yaml").read_text()
        (given / "cluster.yaml").write_text(f"{example}\nbackups: {block}\n")
        rendered = run("node", "render-main.ts", f"{given}/cluster.yaml", seconds=600)
        for file in json.loads(rendered.replace("/etc/hastack/backups", str(config))):
            Path(file["path"]).write_text(file["content"])
            Path(file["path"]).chmod(int(file["mode"], 8))
        plain, secret = (json.loads((config / name).read_text()) for name in ("scheduler.json", "secrets.json"))
        self.settings = self.settings._replace(repository=plain["repository"], restic_options=plain["restic_options"],
                                               credentials=secret["credentials"])

    def assert_round_trip(self) -> str:
        """The repository is created, and a backup expires. Returns the file of the volume."""
        volume, path = self.file_volume()
        for offset in (0, 4 * MIB):
            scribble(path, "qcow2", offset, 20 * MIB)
            self.assertEqual(self.back_up(keep={"last": 1}), [])
        [manifest] = self.manifests(volume["id"])
        self.assertEqual(list(self.catalog().layers), manifest["disks"][0]["layers"])
        self.assert_same(path, "qcow2", manifest["disks"][0])
        self.catalog().repository.restic("check", "--read-data")
        return path

    def assert_fails(self, reason: str) -> None:
        with patch.object(repository, "PATIENCE", 10):
            errors = self.back_up()
        self.assertRegex(errors[0] if errors else "no error", f"^backups: .*(?:{reason})")
        self.assertNotIn(PASSWORD, " ".join(errors))

    def test_rest_with_tls_and_a_login(self) -> None:
        run("htpasswd", "-Bbc", f"{self.directory}/store/.htpasswd", "campus", PASSWORD)
        server = start("restic-rest-server", "--listen=127.0.0.1:8443", f"--path={self.directory}/store",
                       "--private-repos", "--tls", f"--tls-cert={ROOT}/server.pem", f"--tls-key={ROOT}/server.key",
                       ready=lambda: listens(8443))
        self.addCleanup(stop, server)
        location, ca = "rest:https://127.0.0.1:8443/campus", (ROOT / "server-ca.pem").read_text()
        login = f"RESTIC_REST_USERNAME=campus\nRESTIC_REST_PASSWORD='{PASSWORD}'\n"
        self.apply(location, ca=ca, credentials=login.replace("p@ss", "wrong"))
        self.assert_fails("401")
        self.apply(location, ca=(ROOT / "other-ca.pem").read_text(), credentials=login)
        self.assert_fails("certificate signed by unknown authority")
        self.apply(location, ca=ca, credentials=login)
        self.assert_round_trip()

    def test_s3(self) -> None:
        start_ceph()
        run("ceph", "config", "set", "global", "osd_pool_default_pg_num", "1")
        frontend = f"beast ssl_endpoint=127.0.0.1:7443 ssl_certificate={ROOT}/server.pem " \
            f"ssl_private_key={ROOT}/server.key"
        server = start("radosgw", "-f", "-n", "client.admin", "--keyring=/etc/ceph/ceph.client.admin.keyring",
                       f"--rgw-frontends={frontend}", "--rgw-thread-pool-size=16", ready=lambda: listens(7443))
        self.addCleanup(stop, server)
        secret = f"{secrets.token_hex(16)}/+"
        run("radosgw-admin", "user", "create", "--uid=campus", "--display-name=campus", "--access-key=CAMPUS",
            f"--secret-key={secret}", seconds=180)
        location, ca = "s3:https://127.0.0.1:7443/campus", (ROOT / "server-ca.pem").read_text()
        keys = "AWS_ACCESS_KEY_ID=CAMPUS\nAWS_SECRET_ACCESS_KEY=%s\n"
        self.apply(location, ca=ca, credentials=keys % "wrong")
        self.assert_fails("signature|Access Denied")
        self.apply(location, ca=ca, credentials=keys % secret)
        self.assert_round_trip()
        run("radosgw-admin", "bucket", "rm", "--bucket=campus", "--purge-objects", seconds=180)
        self.assert_fails("there is no repository")
        stop(server)
        self.assert_fails("connection refused")

    def test_sftp(self) -> None:
        here = self.directory
        for name in ("host", "client", "stranger"):
            run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", f"{here}/{name}")
        (here / "sshd_config").write_text(
            f"ListenAddress 127.0.0.1\nHostKey {here}/host\nAuthorizedKeysFile {here}/client.pub\nStrictModes no\n"
            "UsePAM yes\nPerSourcePenalties no\nSubsystem sftp internal-sftp\nForceCommand internal-sftp\n")
        Path("/run/sshd").mkdir(exist_ok=True)
        server = start("/usr/sbin/sshd", "-D", "-e", "-f", f"{here}/sshd_config", ready=lambda: listens(22))
        self.addCleanup(stop, server)
        location, known = f"sftp:root@127.0.0.1:{here}/store/campus", run("ssh-keyscan", "127.0.0.1")
        identity = (here / "client").read_text()
        self.apply(location, identity=(here / "stranger").read_text(), knownHosts=known)
        self.assert_fails("Permission denied")
        self.apply(location, identity=identity, knownHosts=f"127.0.0.1 {(here / 'stranger.pub').read_text()}")
        self.assert_fails("Host key verification failed")
        self.apply(location, identity=identity, knownHosts=known)
        self.mount(here / "store")
        self.assert_fills_up(self.assert_round_trip())
        stop(server)
        self.assert_fails("Connection refused")

    def test_a_mounted_path(self) -> None:
        # The tests' own directory may be a mount.
        vault = Path(self.enterContext(tempfile.TemporaryDirectory(dir="/var")))
        self.apply(f"{vault}/campus")
        self.assert_fails("mount the storage")
        self.assertEqual(list(vault.iterdir()), [])
        self.mount(vault)
        self.assert_fills_up(self.assert_round_trip())
        run("mount", "-o", "remount,ro", str(vault))
        self.assert_fails("read-only file system")

    def mount(self, directory: Path) -> None:
        run("mount", "-t", "tmpfs", "-o", "size=80M", "vault", str(directory))
        self.addCleanup(lambda: until("it is still mounted", 30, lambda: succeeds("umount", str(directory))))

    def assert_fills_up(self, path: str) -> None:
        """The earlier backup stays whole, and what the failed one wrote does not keep the next from fitting."""
        [volume] = self.api.objects["volumes"]
        first = f"{self.directory}/first"
        run("cp", path, first)
        scribble(path, "qcow2", 0, 100 * MIB)
        self.assert_fails("no space left")
        # A lock would keep retention from making room.
        self.assertEqual(self.catalog().repository.restic("list", "locks", "--no-lock"), "")
        [whole] = self.manifests(volume)
        self.assert_same(first, "qcow2", whole["disks"][0])
        run("cp", first, path)
        scribble(path, "qcow2", 0, 30 * MIB)
        self.assertEqual(self.back_up(), [])
