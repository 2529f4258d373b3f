"""Writes new objects and reads acknowledged ones, without retries, until standard input closes.

The first line of input has the container's URL, a token and the CA file. At the end every acknowledged object is read
once more, and one line of JSON sums up.
"""
import hashlib
import json
import random
import ssl
import sys
import threading
import time
import urllib.request

given = json.loads(sys.stdin.readline())
trust = ssl.create_default_context(cafile=given["ca"])
opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=trust))
acknowledged = []
failed = {"write": [], "read": []}
succeeded = {"write": [], "read": []}
stop = threading.Event()


def content(name):
    return hashlib.sha256(name.encode()).digest() * 512


def request(method, name, body=None):
    call = urllib.request.Request(f"{given['url']}/{name}", body, {"X-Auth-Token": given["token"]}, method=method)
    with opener.open(call, timeout=60) as answer:
        return answer.read()


def attempt(kind, name):
    try:
        if kind == "write":
            request("PUT", name, content(name))
            acknowledged.append(name)
        elif request("GET", name) != content(name):
            raise ValueError("other content")
    except Exception as error:
        failed[kind].append(f"{time.strftime('%X')} {name}: {error}")
        return False
    succeeded[kind].append(time.monotonic())
    return True


def loop(kind):
    while not stop.wait(0.25):
        attempt(kind, f"{time.time_ns()}" if kind == "write" else random.choice(acknowledged))


def longest_pause(times):
    return round(max(later - earlier for earlier, later in zip(times, times[1:])), 1)


for number in range(100):
    if not attempt("write", f"first-{number}"):
        sys.exit(failed["write"])
print("ready", flush=True)
threads = [threading.Thread(target=loop, args=(kind,)) for kind in failed]
for thread in threads:
    thread.start()
sys.stdin.read()
stop.set()
for thread in threads:
    thread.join()
summary = {
    "writes": len(acknowledged), "reads": len(succeeded["read"]),
    "failedWrites": list(failed["write"]), "failedReads": list(failed["read"]),
    "writePause": longest_pause(succeeded["write"]), "readPause": longest_pause(succeeded["read"]),
}
print(json.dumps({**summary, "lost": [name for name in acknowledged if not attempt("read", name)]}))
