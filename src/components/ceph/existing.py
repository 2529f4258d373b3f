import json, os, rados, sys
asked = json.load(sys.stdin)
if "conf" in asked:
    memory = os.memfd_create("ceph.conf")
    os.write(memory, asked["conf"].encode())
    file = f"/proc/self/fd/{memory}"
else:
    file = "@CONF@"
options = {"client_mount_timeout": "8", "rados_mon_op_timeout": "8", "rados_osd_op_timeout": "8", "log_to_stderr": "false"}
if asked.get("monitors"):
    options["mon_host"] = asked["monitors"]
def state_of(ceph, pool):
    with ceph.open_ioctx(pool) as images:
        try:
            images.stat("rbd_directory")
        except rados.ObjectNotFound:
            pass
        except rados.Error as error:
            return ("closed " if error.errno in (1, 13) else "silent ") + pool
    return "ready " + pool
for client in asked["clients"]:
    own = {**options, "key": client["key"]} if "key" in client else options
    try:
        with rados.Rados(rados_id=client["user"], conffile=file, conf=own) as ceph:
            print(client["user"] + ": opens", flush=True)
            there = ceph.list_pools()
            for pool in client["pools"]:
                state = state_of(ceph, pool) if pool in there else "missing " + pool
                print(client["user"] + ": " + state, flush=True)
    except rados.Error as error:
        refused = getattr(error, "errno", 0) in (1, 13, 22)
        print(client["user"] + ": " + ("refused" if refused else "silent"), flush=True)
        if not refused:
            break
