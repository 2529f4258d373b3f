// The program that starts the instances of a lost compute host on other ones. It runs on every control host and acts on
// one: where Pacemaker decides for the cluster.
//
// What it knows of a host stands in Nova and in the cluster, so that another one can go on when its own host dies:
//   fenced     Pacemaker has switched the host off, was told by its board that it is off, and has not seen it since; of members
//              of the cluster: members.ts, by watchdog: pacemaker/watchdog.ts
//   disabled, MOVING    forced down; its instances are being started elsewhere
//   disabled, MOVED     that is over; the host is switched on again, and enabled when it is up
// An instance never runs twice: none is started elsewhere unless its host is fenced at that moment, nova-compute does not start
// on a host as long as it is MOVING (instance-ha-gate.ts), and Nova lets a host up only when nova-compute has seen there what was
// started elsewhere.
// Sources: Compute API v2.1, "evacuate", "Update Compute Service"; Pacemaker 3.0, controld_fencing.c (node_fenced).
import { NOVA_API } from '../nova/python-api.ts';
import { DECISIONS } from './decisions.ts';
import { MEMBERS } from './members.ts';
import { SILENCE } from './silence.ts';

/**
 * Evacuated instances run again with this one; from 2.95 on they stay stopped. From 2.88 on Nova asks every host for its uptime
 * when it lists them, and waits a minute for one that died just now.
 */
const MICROVERSION = '2.87';

/** Why Nova has the host disabled, as administrators see it. */
export const MOVING = 'hastack: host lost, its instances are being started elsewhere';
const MOVED = 'hastack: host lost, its instances were started elsewhere';

/** What it has seen last, on the host where it acts. */
export const STATE_FILE = '/run/hastack-instance-ha.json';

export const INSTANCE_HA_PROGRAM = String.raw`#!/usr/bin/python3
# Written by hastack; local changes are overwritten.
import json
import math
import os
import socket
import subprocess
import sys
import threading
import time
import xml.etree.ElementTree as ElementTree

CONFIG = "/etc/hastack/instance-ha.json"
STATE = "${STATE_FILE}"
MOVING = "${MOVING}"
MOVED = "${MOVED}"
BEFORE = "; disabled before: "
LOOK_EVERY = 2
# Seconds between two questions who is there. As long as no host is lost or returns, Nova is asked no more often.
CONNECTED_EVERY = 15
# Seconds between two looks at the room that is left.
ROOM_EVERY = 60
# Seconds for which a member of the cluster stays off while Nova does not answer.
GIVE_UP_AFTER = 600
# Exit status of cibadmin where nothing matches.
NO_MATCH = 105


def say(*words):
    print(*words, flush=True)


# What to do, from what is known. Pure.
${DECISIONS}

# The cluster.


def command(*words, timeout=20):
    return subprocess.run(words, capture_output=True, text=True, timeout=timeout, check=False)


def is_deciding(host):
    """One host decides for each part of the cluster. Only the part with the majority may act."""
    if command("crmadmin", "--quiet", "--dc_lookup").stdout.strip() != host:
        return False
    return command("crm_node", "--quorum").stdout.strip() == "1"


def in_cib(tag, xpath, *options):
    found = command("cibadmin", "--query", *options, "--xpath", xpath)
    if found.returncode == NO_MATCH:
        return []
    # Silence must not read as "none is off": a host that is being emptied would be let go.
    found.check_returncode()
    return ElementTree.fromstring(found.stdout).iter(tag)


def fenced_remotes():
    states = in_cib("node_state", "//node_state[@remote_node='true']", "--no-children")
    return {each.get("uname") for each in states if int(each.get("node_fenced", "0")) > 0}


def connected_remotes():
    """The last that a member did with the connection was to watch it. The states above do not tell it, and crm_mon calls a host
    online as long as the cluster tries to reach it: also one that was switched off to work on it.
    """
    connections = in_cib("lrm_resource", "//lrm_resource[@type='remote'][lrm_rsc_op]")
    # What is under way has the number -1, and takes the place of the stop before it.
    when = lambda operation: math.inf if operation.get("call-id") == "-1" else int(operation.get("call-id"))
    last = [(each.get("id"), max(each, key=when)) for each in connections]
    return {host for host, done in last if done.get("interval") != "0" and done.get("rc-code") == "0"}


def power_on(host):
    """Beside the rest: a board that died with its host takes minutes, and instances of other hosts may wait."""

    def unfence():
        done = command("stonith_admin", "--unfence", host, "--timeout", "120", timeout=180)
        say(host, "is switched on" if done.returncode == 0 else "cannot be switched on: " + done.stderr.strip())

    thread = threading.Thread(target=unfence, daemon=True)
    thread.start()
    return thread


# Members that run instances.
${MEMBERS}

# Hosts without power.
${SILENCE}

# Nova.

${NOVA_API}

def services_of(compute):
    found = compute.get("/os-services?binary=nova-compute").json()["services"]
    return {each["host"]: each for each in found}


def set_service(compute, service, **change):
    compute.put("/os-services/" + service["id"], json=change)


def act_on(compute, server, action):
    """Never sent again when the connection broke: Nova may have begun, and would begin once more."""
    return compute.post("/servers/" + server["id"] + "/action", json=action, raise_exc=False, connect_retries=0)


def servers_where(compute, query):
    """All of them, page by page."""
    servers, marker = [], ""
    while True:
        page = compute.get("/servers/detail?all_tenants=1&limit=500&" + query + marker).json()["servers"]
        servers += page
        if len(page) < 500:
            return servers
        marker = "&marker=" + page[-1]["id"]


def servers_of_lost(compute, host):
    """Each says whether it is on its way. Its state does not tell: one that has arrived is active, without a task and still of
    the lost host for a moment, and Nova would start it on a third one. Its migration is done only after that: so they come first.
    """
    found = compute.get("/os-migrations?migration_type=evacuation&source_compute=" + host).json()["migrations"]
    moving = {each["instance_uuid"] for each in found if each["status"] in ("accepted", "pre-migrating")}
    last = {each["instance_uuid"]: each for each in sorted(found, key=lambda each: each["created_at"])}
    refused = {server for server, each in last.items() if each["status"] == "error" and not each["dest_compute"]}
    servers = servers_where(compute, "host=" + host)
    return [{**each, "moving": each["id"] in moving, "refused": each["id"] in refused} for each in servers]


def resources_of(placement, provider):
    """What a compute host has left and what is taken, by resource, as the scheduler counts."""
    path = "/resource_providers/" + provider
    inventories = placement.get(path + "/inventories").json()["inventories"]
    used = placement.get(path + "/usages").json()["usages"]
    free = {
        kind: (each["total"] - each["reserved"]) * each["allocation_ratio"] - used.get(kind, 0)
        for kind, each in inventories.items()
    }
    return free, used


class Keeper:
    def __init__(self, config):
        self.config = config
        self.compute = api("${MICROVERSION}")
        self.placement = api(service="placement")
        self.silence = Silence(config["boards"])
        self.members = {host for host, board in config["boards"].items() if board.get("isMember")}
        self.off_since = {}
        self.connected_known = -CONNECTED_EVERY
        self.is_calm = False
        self.room = {}
        self.room_known = -ROOM_EVERY
        # By lost host: how often each of its instances was tried, and how many are on their way.
        self.tried = {}
        self.moving = {}
        self.said = set()
        self.switched_on = {}
        self.releasing = {}

    def once(self, *words):
        if words not in self.said:
            self.said.add(words)
            say(*words)

    def fenced(self):
        """The compute hosts that are known to be off."""
        boards = self.config["boards"]
        fenced = fenced_remotes()
        # By its watchdog a host is off for a moment only. One that answers again starts what was not moved yet.
        back = self.silence.answering(host for host in fenced if boards.get(host, {}).get("watchdog"))
        away = {
            host for host in members_away(self.members)
            if is_fencing_new(host, last_fencing(host)) and says_off(boards[host])
        }
        return (fenced - back) | away

    def without_nova(self):
        """The cluster misses a member for more than its instances. It is switched on after a while; they wait for Nova there."""
        for host in self.members & self.off_since.keys():
            if time.monotonic() - self.off_since[host] >= GIVE_UP_AFTER:
                self.off_since[host] = time.monotonic()
                power_on(host)

    def look(self):
        if not is_deciding(self.config["host"]):
            self.silence.connected = set()
            return
        fenced = self.fenced()
        if time.monotonic() - self.connected_known >= CONNECTED_EVERY:
            self.connected_known = time.monotonic()
            self.silence.connected = connected_remotes()
        elif self.is_calm and not fenced:
            return
        self.is_calm = False
        self.silence.connected = self.silence.connected - fenced
        self.off_since = {host: self.off_since.get(host, time.monotonic()) for host in fenced}
        services = services_of(self.compute)
        lost = sorted(fenced & services.keys())
        too_many = len(lost) * 2 > len(services)
        left = []
        for host, service in sorted(services.items()):
            reason = service["disabled_reason"] or ""
            ours = reason.startswith(MOVING) or (reason.startswith(MOVED) and host in fenced)
            servers = servers_of_lost(self.compute, host) if ours else []
            left += self.handle(host, service, host in fenced, too_many, servers)
        # It takes a while where there are many hosts, and one that is silent may be lost.
        if not lost and not self.silence.looks and time.monotonic() - self.room_known >= ROOM_EVERY:
            self.room_known = time.monotonic()
            remember_fencing(self.members - members_away(self.members))
            try:
                self.room = self.look_for_room()
            except Exception as error:  # It must not keep the report of lost hosts back.
                self.room = {}
                self.once("the room that is left cannot be told:", type(error).__name__, str(error))
        closed = {host for host, each in services.items() if (each["disabled_reason"] or "").startswith((MOVING, MOVED))}
        self.report({"lost": lost, "returning": sorted(closed - fenced), "left": left})
        self.is_calm = not fenced and not closed

    def look_for_room(self):
        """Whether the instances of the fullest host would fit on the others, if it died now."""
        found = self.compute.get("/os-hypervisors/detail").json()["hypervisors"]
        hosts = {
            each["service"]["host"]: resources_of(self.placement, each["id"])
            for each in found
            if each["state"] == "up" and each["status"] == "enabled"
        }
        if len(hosts) < 2:
            return {}
        fullest = max(sorted(hosts), key=lambda host: hosts[host][1].get("MEMORY_MB", 0))
        servers = [
            server for server in servers_where(self.compute, "host=" + fullest) if why_left(server, self.config) is None
        ]
        left = homeless(servers, [free for host, (free, _) in hosts.items() if host != fullest])
        memory = sum(server["flavor"]["ram"] for server in left)
        return {"host": fullest, "instances": len(servers), "homeless": len(left), "memory": memory}

    def handle(self, host, service, is_fenced, too_many, servers):
        self.moving[host] = sum(map(is_moving, servers))
        tried = self.tried.setdefault(host, {})
        moves, waiting = next_moves(servers, sum(self.moving.values()), tried, time.monotonic(), self.config)
        step = host_steps(service, is_fenced, too_many, waiting)
        if step == "force_down":
            say(host, "is lost and switched off")
            tried.clear()
            self.releasing.pop(host, None)
            # In this order: Nova waits for a host that it is told to disable.
            set_service(self.compute, service, forced_down=True)
            before = BEFORE + (service["disabled_reason"] or "") if service["status"] == "disabled" else ""
            reason = (MOVING + before)[:255]
            set_service(self.compute, service, status="disabled", disabled_reason=reason)
            # Its instances wait: not until the next look.
            service = {**service, "forced_down": True, "status": "disabled", "disabled_reason": reason}
            return self.handle(host, service, is_fenced, too_many, servers_of_lost(self.compute, host))
        elif step == "move":
            for server in moves:
                self.move(host, server)
        elif step == "release":
            self.release(host, service, servers)
        elif step == "force_up":
            # Refused until nova-compute there has taken away what was started elsewhere.
            answer = self.compute.put("/os-services/" + service["id"], json={"forced_down": False}, raise_exc=False)
            if not answer.ok:
                self.once(host, "is waited for:", answer.text)
        elif step == "power_on" and time.monotonic() - self.switched_on.get(host, -600) >= 600:
            self.switched_on[host] = time.monotonic()
            say(host, "is one of more than half of all compute hosts that were lost: it is switched on, nothing is moved")
            power_on(host)
        elif step == "enable":
            _, disabled_before, reason = service["disabled_reason"].partition(BEFORE)
            if disabled_before:
                set_service(self.compute, service, status="disabled", disabled_reason=reason or "disabled")
            else:
                set_service(self.compute, service, status="enabled")
            say(host, "is back")
        return [
            {"host": host, "id": server["id"], "name": server["name"], "why": why_left(server, self.config) or "no host has room"}
            for server in servers
            if server not in waiting
        ]

    def release(self, host, service, servers):
        if host not in self.releasing:
            say(host, "has nothing left that could be started elsewhere")
            for server in refused_only(servers, self.tried[host]):
                # Its host starts it if it ran, and tells Nova if it did not.
                answer = act_on(self.compute, server, {"os-resetState": {"state": "active"}})
                say(host, server["id"], "waits for its host" if answer.ok else "stays in ERROR: " + answer.text)
            self.releasing[host] = power_on(host)
        # After that, so that whoever is killed in between does it again. One that is on stays on.
        if not self.releasing[host].is_alive():
            reason = service["disabled_reason"].replace(MOVING, MOVED)
            set_service(self.compute, service, status="disabled", disabled_reason=reason)
            del self.releasing[host]

    def move(self, host, server):
        # Asked again for each: somebody may have switched it on a moment ago.
        if not is_deciding(self.config["host"]) or host not in self.fenced():
            return
        tries = self.tried[host].get(server["id"], (0, 0))[0]
        self.tried[host][server["id"]] = (tries + 1, time.monotonic())
        self.moving[host] += 1
        answer = act_on(self.compute, server, {"evacuate": {}})
        say(host, server["id"], "is being started elsewhere" if answer.ok else "cannot be started elsewhere: " + answer.text)

    def report(self, state):
        for each in state["left"]:
            self.once(each["host"], each["id"], "stays:", each["why"])
        with open(STATE + ".new", "w", encoding="utf-8") as file:
            json.dump({"at": time.time(), **state, "room": self.room}, file)
        os.replace(STATE + ".new", STATE)


def main():
    with open(CONFIG, encoding="utf-8") as file:
        keeper = Keeper(json.load(file))
    threading.Thread(target=keeper.silence.watch, daemon=True).start()
    while True:
        try:
            keeper.look()
        except Exception as error:  # Nova may be away for a while, as when its own host died.
            say("tries again:", type(error).__name__, error)
            keeper.without_nova()
        fencing_done.wait(LOOK_EVERY)
        fencing_done.clear()


if __name__ == "__main__":
    sys.exit(main())
`;
