#!/usr/bin/python3
# Written by hastack; local changes are overwritten.
import json
import sys
import time

WANTED = "/etc/hastack/nova-aggregates.json"
# Seconds: Nova looks for new compute hosts every 30.
DEADLINE = 120


def differences(wanted, present, known):
    """What must be done, as (verb, aggregate, value), in the order in which Nova allows it."""
    steps = []
    by_name = {each["name"]: each for each in present}
    # First out of where they are no more: a host may be in one zone only.
    for name, want in wanted.items():
        for host in by_name.get(name, {}).get("hosts", []):
            if host not in want["hosts"]:
                steps.append(("remove_host", name, host))
    for name, want in wanted.items():
        have = by_name.get(name)
        zone = want.get("zone")
        if have is None:
            steps.append(("create", name, zone))
            have = {"hosts": [], "metadata": {}, "availability_zone": zone}
        if zone is not None and have.get("availability_zone") != zone:
            steps.append(("zone", name, zone))
        properties = want.get("properties", {})
        changed = {key: value for key, value in properties.items() if have.get("metadata", {}).get(key) != value}
        if changed:
            steps.append(("properties", name, changed))
        for host in want["hosts"]:
            if host not in have["hosts"]:
                steps.append(("add_host" if host in known else "await_host", name, host))
    return steps


@NOVA_API@

def registered(nodes, providers):
    """Hosts with a resource provider. Nova adds others to an aggregate too, but not to its mirror in Placement."""
    names = {each["name"] for each in providers}
    return {each["service"]["host"] for each in nodes if each["hypervisor_hostname"] in names}


def todo(compute, placement, wanted):
    present = compute.get("/os-aggregates").json()["aggregates"]
    nodes = compute.get("/os-hypervisors/detail").json()["hypervisors"]
    providers = placement.get("/resource_providers").json()["resource_providers"]
    return differences(wanted, present, registered(nodes, providers)), {each["name"]: each["id"] for each in present}


def change(compute, ids, step):
    verb, name, value = step
    if verb == "create":
        body = {"name": name, **({} if value is None else {"availability_zone": value})}
        ids[name] = compute.post("/os-aggregates", json={"aggregate": body}).json()["aggregate"]["id"]
    elif verb == "zone":
        compute.put(f"/os-aggregates/{ids[name]}", json={"aggregate": {"availability_zone": value}})
    elif verb == "properties":
        compute.post(f"/os-aggregates/{ids[name]}/action", json={"set_metadata": {"metadata": value}})
    else:
        compute.post(f"/os-aggregates/{ids[name]}/action", json={verb: {"host": value}})


def main(mode):
    with open(WANTED, encoding="utf-8") as file:
        wanted = json.load(file)
    compute, placement = api(), api(service="placement")
    deadline = time.monotonic() + DEADLINE
    while True:
        steps, ids = todo(compute, placement, wanted)
        if mode == "check":
            for step in steps:
                print(*step)
            return 1 if steps else 0
        for step in steps:
            if step[0] != "await_host":
                change(compute, ids, step)
        missing = sorted({step[2] for step in steps if step[0] == "await_host"})
        if not missing:
            return 0
        if time.monotonic() > deadline:
            print("not registered with Nova and Placement; see the log of nova-compute on: " + ", ".join(missing), file=sys.stderr)
            return 1
        time.sleep(5)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
