"""Backs up the control plane as a directory that `hastack restore --from` reads (operations/backup/take.ts).

Its manifest has version 2: the parts are not encrypted with age, because restic encrypts them.
"""
import hashlib
import json
import shutil
import subprocess
import time
from pathlib import Path

from agents import Agents
from catalog import new_id, tags
from repository import Repository
from settings import Failure, Json, Settings, iso, last_line

HOURS = 3600


def take_control_plane(settings: Settings, repository: Repository, cloud_id: str) -> tuple[str, list[str]]:
    """Returns the backup's id, and why optional parts are missing."""
    backup, started = new_id(), time.time()
    stage = Path(settings.work) / "control-plane"
    shutil.rmtree(stage, ignore_errors=True)
    stage.mkdir(mode=0o700, parents=True)
    try:
        parts, missing = [], []
        for part in settings.control_plane:
            try:
                parts.append(take_part(Agents(settings), part, stage))
            except Failure as failure:
                if not part["optional"]:
                    raise Failure(f"{part['name']}: {failure}") from None
                (stage / part["name"]).unlink(missing_ok=True)
                missing.append(f"{part['name']}: {failure}")
        (stage / "secrets").write_text(json.dumps(settings.secrets))
        parts.append(measured(stage / "secrets", "keys of the components"))
        if Path(settings.state_copy).exists():
            # Still encrypted for the operators.
            shutil.copyfile(settings.state_copy, stage / "state")
            parts.append(measured(stage / "state", "the operator's state"))
        else:
            missing.append("state: this host has no copy; run `hastack apply`")
        manifest = {"hastackBackup": 2, "cluster": settings.cluster, "startedAt": iso(started),
                    "finishedAt": iso(time.time()), "hastack": "scheduled", "recipients": [], "parts": parts}
        (stage / "manifest.json").write_text(json.dumps(manifest, indent=2))
        pairs = [("backup", backup), ("subject", "control-plane"), ("name", settings.cluster)]
        repository.backup(tags(cloud_id, "control-plane", pairs), ["."], directory=stage)
        return backup, missing
    finally:
        shutil.rmtree(stage, ignore_errors=True)


def take_part(agents: Agents, part: Json, stage: Path) -> Json:
    started, host = time.monotonic(), least_needed(agents, part)

    def pairs(script: str, separator: str) -> dict[str, str]:
        if script not in part["scripts"]:
            return {}
        lines = agents.text(host, "part", {"part": part["name"], "script": script}, 2 * HOURS).splitlines()
        return dict(line.strip().split(separator, 1) for line in lines if separator in line.strip())

    before, facts_before = pairs("info", " "), pairs("facts", "\t")
    if shutil.disk_usage(stage).free < int(before.get("content-bytes", 0)) * 1.1 + (1 << 30):
        raise Failure(f"there is no room for a copy in {stage}")
    with open(stage / part["name"], "wb") as file:
        done = subprocess.run(agents.command(host, "part", {"part": part["name"], "script": "export"}),
                              stdin=subprocess.DEVNULL, stdout=file, stderr=subprocess.PIPE, timeout=6 * HOURS)
    if done.returncode != 0:
        raise Failure(f"{host}: {last_line(done.stderr.decode(errors='replace'))}")
    after, facts_after = pairs("info", " "), pairs("facts", "\t")
    stable = {name: value for name, value in facts_before.items() if facts_after.get(name) == value != "large"}
    return {**measured(stage / part["name"], part["title"]), "host": host,
            "seconds": round(time.monotonic() - started, 1), "before": before, "after": after, "stable": stable,
            "moving": sorted({*facts_before, *facts_after} - set(stable))}


def least_needed(agents: Agents, part: Json) -> str:
    ranks = {}
    for host in part["hosts"]:
        try:
            ranks[host] = float(agents.text(host, "part", {"part": part["name"], "script": "rank"}))
        except (Failure, ValueError):
            continue
    if not ranks:
        raise Failure(f"none of {', '.join(part['hosts'])} can be read")
    return str(min(ranks, key=ranks.__getitem__))


def measured(path: Path, title: str) -> Json:
    with open(path, "rb") as file:
        digest = hashlib.file_digest(file, "sha256").hexdigest()
    size = path.stat().st_size
    return {"name": path.name, "title": title, "file": path.name, "sha256": digest, "bytes": size, "plainBytes": size,
            "seconds": 0}
