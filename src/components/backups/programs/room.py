"""The free space of the store that holds a disk. Manual: ceph(8) `df detail`, lvmthin(7), statvfs(3)"""
import json
import os
import shutil

from settings import Failure, HostSettings, Json, run


def room_for(host: HostSettings, path: str) -> Json:
    """`path` is that of a disks.Place. `store` names what its disks share; `free` is None if they are preallocated."""
    if path.startswith("rbd:"):
        return {"store": "Ceph", "free": free_in_pool(host, path.removeprefix("rbd:").split("/")[0])}
    if host.volume_group and path.startswith(f"/dev/{host.volume_group}/"):
        return {"store": f"{host.volume_group} on {host.name}", "free": free_in_thin_pool(host, path)}
    mount = os.path.dirname(os.path.realpath(path))
    while not os.path.ismount(mount):
        mount = os.path.dirname(mount)
    return {"store": f"{mount} on {host.name}", "free": shutil.disk_usage(path).free}


def free_in_pool(host: HostSettings, name: str) -> int:
    """max_avail allows for replicas, and ends where the fullest OSD refuses writes."""
    pools = json.loads(run("ceph", *host.ceph, "df", "detail", "--format=json", seconds=45))["pools"]
    if not (pool := next((each["stats"] for each in pools if each["name"] == name), None)):
        raise Failure(f"Ceph does not report the free space of the pool {name}; see whether a manager runs")
    quota = [max(0, pool["quota_bytes"] - pool["stored"])] if pool["quota_bytes"] else []
    return int(min([pool["max_avail"], *quota]))


def free_in_thin_pool(host: HostSettings, path: str) -> int | None:
    def report(volume: str, fields: str) -> list[str]:
        return run("lvs", "--noheadings", "--units=b", "--nosuffix", f"--options={fields}", volume).split()

    if not (pool := report(path, "pool_lv")):
        return None
    size, used = report(f"{host.volume_group}/{pool[0]}", "lv_size,data_percent")
    return int(int(size) * (1 - float(used) / 100))
