import json, re, sys, time
try:
    copies = int(re.search(r"quorum_cluster_size,\s*(\d+)", open("@ADVANCED_CONFIG@").read())[1])
except (OSError, TypeError):
    copies = 3
try:
    queues = [queue for queue in json.load(sys.stdin) if queue.get("type") in ("quorum", "stream")]
except ValueError:
    sys.exit("RabbitMQ does not say which queues it has")
stuck = [queue for queue in queues if queue.get("state") in ("minority", "down")]
def lacking(node):
    return [queue for queue in queues if queue not in stuck and node not in queue["members"] and len(queue["members"]) < wanted(queue)]
def wanted(queue):
    arguments = queue.get("arguments") or {}
    if queue["type"] == "stream":
        return arguments.get("x-initial-cluster-size", float("inf"))
    return arguments.get("x-quorum-initial-group-size", copies)
