import json, socket, struct, sys
def read(conn, count):
    data = b""
    while len(data) < count:
        part = conn.recv(count - len(data))
        if not part:
            sys.exit(1)
        data += part
    return data
try:
    conn = socket.socket(socket.AF_UNIX)
    conn.settimeout(4)
    conn.connect("/run/ceph/ceph-" + sys.argv[1] + ".asok")
    conn.sendall(json.dumps({"prefix": sys.argv[2]}).encode() + b"\0")
    answer = json.loads(read(conn, struct.unpack(">I", read(conn, 4))[0]))
except (OSError, ValueError):
    sys.exit(1)
print(json.dumps({key: answer.get(key) for key in sys.argv[3:]}))
