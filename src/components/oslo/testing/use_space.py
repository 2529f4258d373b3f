"""Uses a directory through space.py as if its file system had 100 MiB, and prints each outcome."""
import importlib
import json
import os
import subprocess
import sys
import tempfile
import types
from typing import Any

MIB = 2**20
space: Any = importlib.import_module("tenant_limits.space")
space.shutil = types.SimpleNamespace(disk_usage=lambda _: types.SimpleNamespace(total=100 * MIB, free=50 * MIB))
directory = tempfile.gettempdir()


def fits(mebibytes: int) -> list[bool]:
    """As a claim, and as a chunk of a stream."""
    def claim(*arguments: object) -> None:
        with space.claim(*arguments):
            pass

    outcomes = []
    for attempt in (claim, space.require):
        space.claimed_at.cache_clear()
        try:
            attempt(directory, mebibytes * MIB)
            outcomes.append(True)
        except space.NoSpace:
            outcomes.append(False)
    return outcomes


def execute(*argv: str) -> tuple[str, str]:
    return subprocess.run(argv, check=True, capture_output=True, text=True).stdout, ""


result: dict[str, object] = {"alone": [fits(40), fits(41)]}
hold = f"from tenant_limits import space\nwith space.claim({directory!r}, {30 * MIB}): input('held\\n')"
with subprocess.Popen([sys.executable, "-Buc", hold], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as other:
    assert other.stdout and other.stdout.readline() == b"held\n"
    result["beside another process"] = [fits(10), fits(11)]
    other.kill()
result["after its death"] = fits(40)
raw, qcow2 = os.path.join(directory, "raw"), os.path.join(directory, "qcow2")
with open(raw, "wb") as file:
    file.write(b"x" * 8 * MIB)
    file.truncate(1024 * MIB)
execute("qemu-img", "convert", "-c", "-O", "qcow2", raw, qcow2)
result["converted"] = [space.converted_size(execute, qcow2, "qcow2", sparse) // MIB for sparse in (True, False)]
print(json.dumps(result))
