"""What the scheduler may ask of a host: `agent.py DIRECTORY`, with a request as JSON in SSH_ORIGINAL_COMMAND.

A request names an instance, a volume or a part of the control plane, never a path or a command.
"""
import json
import os
import re
import select
import shutil
import sys
from collections.abc import Callable
from contextlib import ExitStack, suppress
from pathlib import Path

import disks
from ceph import Ceph
from export import send_nbd
from guests import Guest, has_backup_job, undo
from room import room_for
from settings import Failure, HostSettings, Json, read_host_settings, run
from tpm import describe_tpm, restore_tpm, saved_tpm
from variables import saved_variables, stage_variables

UUID = "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"
PATTERNS = {"instance": UUID, "network": UUID, "stored_as": f"volume-{UUID}", "backup": r"[0-9TZa-f-]+",
            "address": r"[0-9.]+", "target": "[a-z]+"}
# A guest's writes fail when there is no room for the blocks that they replace.
LEAST_FREE = 2 * disks.GIB
PORTS = (22, 3389, 80, 443)


def answer(value: object) -> None:
    print(json.dumps(value), flush=True)


def take_normal_priority() -> None:
    with suppress(PermissionError):
        os.setpriority(os.PRIO_PROCESS, 0, 0)


def hold(host: HostSettings, request: Json) -> None:
    """Fixes all disks at one moment, and says how to read them. A backup job lasts until standard input ends."""
    # The guest waits for this process.
    take_normal_priority()
    guest = Guest(host, request["instance"])
    found: list[Json] = [{**disk, "layer": f"{request['backup']}.{n}"} for n, disk in enumerate(guest.disks())]
    contents: Json = {"disks": found, "variables": saved_variables(guest), "tpm": saved_tpm(guest)}
    pools = [*host.disk_pools, *host.volume_pools().values()]
    if all(disk["protocol"] == "rbd" and disk["path"].split("/")[0] in pools for disk in found):
        ceph = Ceph(host)
        for pool in {disk["path"].split("/")[0] for disk in found if disk["role"] != "volume"}:
            ceph.require_trash(pool)
        # Also after a failure, and each of them: a snapshot would keep Nova from removing the disk.
        with ExitStack() as afterwards:
            for disk in found:
                if disk["role"] != "volume":
                    afterwards.callback(ceph.detach, disk["path"], disk["layer"])
            with guest.still(pause=len(found) > 1) as reached:
                ceph.snapshot({disk["path"]: disk["layer"] for disk in found})
        answer({"method": "ceph", **contents, **reached})
        return
    for disk in found:
        if not disk["open_as"] and not disk["volume"]:
            disk["bytes"] = disks.size_of(disks.place_of_disk(host, disk))
    if guest.is_active:
        hold_by_job(guest, contents)
    else:
        answer({"method": "files", **contents, "consistency": "stopped"})


def hold_by_job(guest: Guest, contents: Json) -> None:
    require_room()
    if has_backup_job(guest.uuid):
        raise Failure("libvirt is running another backup of it")
    in_use = [disk for disk in contents["disks"] if disk["open_as"]]
    with guest.guarded("job") as mark:
        with guest.still(pause=False) as reached:
            socket = guest.begin_job([disk["open_as"] for disk in in_use])
        for disk in in_use:
            disk["bytes"] = int(run("nbdinfo", "--size", uri(socket, disk["open_as"])))
        answer({"method": "job", **contents, **reached})
        try:
            while not select.select([sys.stdin], [], [], 0.5)[0]:
                require_room()
        finally:
            if undo(guest.uuid, "job"):
                mark.unlink(missing_ok=True)


def require_room() -> None:
    if shutil.disk_usage("/var/lib/libvirt/qemu").free < LEAST_FREE:
        raise Failure("less than 2 GiB are free in /var/lib/libvirt for the blocks that the guest overwrites")


def uri(socket: Path, target: str) -> str:
    return f"nbd+unix:///{target}?socket={socket}"


def export_job(host: HostSettings, request: Json) -> None:
    number = Guest(host, request["instance"]).xml.get("id")
    for socket in Path("/var/lib/libvirt/qemu").glob(f"domain-{number}-*/backup.sock"):
        return send_nbd(uri(socket, request["target"]), request["bytes"])
    raise Failure("the backup job has ended")


def place(host: HostSettings, request: Json) -> disks.Place:
    if "stored_as" in request:
        return disks.place_of_volume(host, request)
    for disk in Guest(host, request["instance"]).disks():
        if disk["role"] == request["role"] != "volume":
            if disk["open_as"]:
                raise Failure("the instance was started")
            return disks.place_of_disk(host, disk)
    raise Failure(f"the instance has no {request['role']}")


def export(host: HostSettings, request: Json) -> None:
    send_nbd(place(host, request), request["bytes"])


def write(host: HostSettings, request: Json) -> None:
    disks.write(place(host, request), sys.stdin.buffer, request["is_difference"])


def rekey(host: HostSettings, request: Json) -> None:
    disks.change_passphrase(disks.place_of_volume(host, request), **json.load(sys.stdin))
    answer(True)


def give_tpm(host: HostSettings, request: Json) -> None:
    restore_tpm(Guest(host, request["instance"]), **json.load(sys.stdin))
    answer(True)


def life(host: HostSettings, request: Json) -> None:
    """Only an operating system gives these signs. Firmware can send DHCP requests and answer pings."""
    if Guest(host, request["instance"]).has_agent():
        return answer("the guest agent connected")
    for port in PORTS:
        try:
            run("ip", "netns", "exec", f"ovnmeta-{request['network']}", "bash", "-c",
                f": </dev/tcp/{request['address']}/{port}", seconds=3)
            return answer(f"port {port} accepted a connection")
        except Failure:
            continue
    answer(None)


def part(host: HostSettings, request: Json) -> None:
    """Not as an argument, which every user could read."""
    # At nice 10, rabbitmqctl takes minutes on a busy host.
    take_normal_priority()
    script = os.memfd_create("script", 0)
    os.write(script, host.parts[request["part"]][request["script"]].encode())
    os.execvp("sh", ["sh", f"/proc/self/fd/{script}"])


VERBS: dict[str, Callable[[HostSettings, Json], object]] = {
    "hold": hold, "export-job": export_job, "export": export, "write": write, "life": life, "part": part,
    "disks": lambda host, request: answer(Guest(host, request["instance"]).disks()),
    "stage": lambda host, request: answer(stage_variables(Guest(host, request["instance"]), sys.stdin.read())),
    "rekey": rekey, "give-tpm": give_tpm,
    "tpm": lambda host, request: answer(describe_tpm(Guest(host, request["instance"]))),
    "find": lambda host, request: answer(bool(place(host, request))),
    "room": lambda host, request: answer(room_for(host, place(host, request).path)),
}


def main() -> None:
    request = json.loads(os.environ["SSH_ORIGINAL_COMMAND"])
    for key, pattern in PATTERNS.items():
        if key in request and not re.fullmatch(pattern, request[key]):
            raise Failure(f"{key} is not valid")
    if request["verb"] not in VERBS:
        raise Failure("its agent is of another release than the scheduler; run `hastack apply`")
    os.environ["LC_ALL"] = "C.UTF-8"
    VERBS[request["verb"]](read_host_settings(Path(sys.argv[1])), request)


if __name__ == "__main__":
    try:
        main()
    except (Failure, OSError) as failure:
        sys.exit(str(failure))
