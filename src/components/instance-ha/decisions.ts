// The part of the program that decides, from what the cluster and Nova have said: which instance is next, what becomes of its
// host, whether there is room. It asks nobody and changes nothing.
// Source: Nova 2025.1, compute/api.py (evacuate: from which states), compute/task_states.py
export const DECISIONS = String.raw`
# Seconds until an instance that no host had room for is tried again, and how often.
TRY_AGAIN = 30
TRIES = 10
# Seconds for which an instance that is on its way keeps less important ones back.
HEAD_START = 30
RUNNING = 1
CAN_MOVE = ("active", "stopped", "error")
# What the lost host was told and will never do. Owners of an instance that is silent ask for a reboot, as a rule.
LOST_TASKS = ("reboot", "powering-", "image_")


def priority(server):
    """Its owner says what comes first: the higher the number, the earlier. 0 unless given."""
    try:
        return int(server["metadata"].get("HA_Priority", 0))
    except ValueError:
        return 0


def why_left(server, config):
    """Why an instance stays with its host, or None."""
    if str(server["metadata"].get("HA_Enabled", "true")).lower() in ("false", "no", "0"):
        return "its owner says so (HA_Enabled)"
    if server["name"].startswith("amphora-"):
        return "Octavia replaces it"
    task = server["OS-EXT-STS:task_state"]
    # One that was on its way to another host may be running there.
    if task is not None and not task.startswith(LOST_TASKS):
        return "Nova was at work on it: " + task
    if server["OS-EXT-STS:vm_state"] not in CAN_MOVE:
        return "Nova cannot start an instance elsewhere that is " + server["status"]
    # Nova would start it, also one that was shut down before a try for which there was no room.
    if server["OS-EXT-STS:vm_state"] == "error" and server["OS-EXT-STS:power_state"] != RUNNING:
        return "it did not run"
    if server["image"] and not config["sharedDisks"] and not config["rebuild"]:
        return "its disk is on the lost host"
    return None


def is_moving(server):
    return server.get("moving", False)


def refused_only(servers, tried):
    """Those in ERROR for nothing but that no host had room. Their own host would not start them when it is back."""
    return [
        server
        for server in servers
        if server["refused"] and server["OS-EXT-STS:vm_state"] == "error"
        and (server["id"] in tried or server["OS-EXT-STS:power_state"] == RUNNING)
    ]


def next_moves(servers, moving, tried, now, config):
    """Of the instances of a lost host: those that are started elsewhere now, and all that the host waits for."""
    waiting = [
        server
        for server in servers
        if is_moving(server) or (why_left(server, config) is None and tried.get(server["id"], (0, 0))[0] < TRIES)
    ]
    ready = [
        server
        for server in waiting
        if not is_moving(server) and now - tried.get(server["id"], (0, now - TRY_AGAIN))[1] >= TRY_AGAIN
    ]
    ahead = [each for each in waiting if is_moving(each) and each["id"] in tried and now - tried[each["id"]][1] < HEAD_START]
    first = max(map(priority, ready + ahead), default=0)
    ready = sorted((each for each in ready if priority(each) == first), key=lambda each: (each["created"], each["id"]))
    return ready[: max(0, config["atOnce"] - moving)], waiting


def host_steps(service, is_fenced, too_many, waiting):
    """The next step for a compute host: force_down, move, release, force_up, enable, power_on, or nothing."""
    reason = service["disabled_reason"] or ""
    if reason.startswith(MOVING):
        if not is_fenced:
            # Somebody has switched it on. What was not moved yet starts there, when those on their way have arrived.
            return None if any(map(is_moving, waiting)) else "release"
        return "move" if waiting else "release"
    if reason.startswith(MOVED):
        if is_fenced:
            return None
        return "force_up" if service["forced_down"] else "enable" if service["state"] == "up" else None
    if not is_fenced:
        return None
    if too_many:
        return "power_on"
    # Also one that is forced down already: whoever did it may have been killed right after.
    return "force_down"


def homeless(servers, free):
    """Of the instances of a host, those that would find no room on the others; free: what each has left, by resource."""
    free = [dict(each) for each in free]
    left = []
    for server in sorted(servers, key=lambda server: -server["flavor"]["ram"]):
        needs = {"MEMORY_MB": server["flavor"]["ram"], "VCPU": server["flavor"]["vcpus"]}
        fitting = [each for each in free if all(each[kind] >= count for kind, count in needs.items())]
        if not fitting:
            left.append(server)
            continue
        tightest = min(fitting, key=lambda each: each["MEMORY_MB"])
        for kind, count in needs.items():
            tightest[kind] -= count
    return left
`;
