"""Whether the protected instances of the fullest compute host would fit on the others."""
from typing import Any

import policy
from cloud import Cloud, Server
from settings import Settings

Resources = dict[str, float]


def survey(cloud: Cloud, available: set[str], settings: Settings) -> dict[str, Any]:
    """The report's "room" entry, which the health check and the metrics read."""
    usage = {host: free_and_used(cloud, each) for host, each in cloud.hypervisors().items() if host in available}
    if len(usage) < 2:
        return {}
    fullest = max(sorted(usage), key=lambda host: usage[host][1].get("MEMORY_MB", 0))
    servers = [each for each in cloud.servers_on(fullest) if not policy.why_unprotected(each, None, settings)]
    left = unplaced(servers, [free for host, (free, _) in usage.items() if host != fullest])
    memory = sum(each.flavor["ram"] for each in left)
    return {"host": fullest, "instances": len(servers), "homeless": len(left), "memory": memory}


def free_and_used(cloud: Cloud, provider: str) -> tuple[Resources, Resources]:
    inventories = cloud.request("placement", "GET", f"/resource_providers/{provider}/inventories")["inventories"]
    used = cloud.request("placement", "GET", f"/resource_providers/{provider}/usages")["usages"]
    free = {
        kind: (each["total"] - each["reserved"]) * each["allocation_ratio"] - used.get(kind, 0)
        for kind, each in inventories.items()
    }
    return free, used


def unplaced(servers: list[Server], hosts: list[Resources]) -> list[Server]:
    """Best fit, largest instance first."""
    free = [dict(each) for each in hosts]
    left = []
    for server in sorted(servers, key=lambda each: -int(each.flavor["ram"])):
        needs = {"MEMORY_MB": server.flavor["ram"], "VCPU": server.flavor["vcpus"]}
        fitting = [each for each in free if all(each[kind] >= count for kind, count in needs.items())]
        if not fitting:
            left.append(server)
            continue
        tightest = min(fitting, key=lambda each: each["MEMORY_MB"])
        for kind, count in needs.items():
            tightest[kind] -= count
    return left
