"""Prints the error of a read from a healthy, idle TLS socket after a write to another one has failed."""
import socket
import ssl
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress


def wrap(sock, protocol):
    # Anonymous ciphers need no certificate.
    context = ssl.SSLContext(protocol)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    context.maximum_version = ssl.TLSVersion.TLSv1_2
    context.set_ciphers("aNULL:@SECLEVEL=0")
    return context.wrap_socket(sock, server_side=protocol == ssl.PROTOCOL_TLS_SERVER)


def connect():
    with ThreadPoolExecutor(2) as pool:
        return list(pool.map(wrap, socket.socketpair(), (ssl.PROTOCOL_TLS_CLIENT, ssl.PROTOCOL_TLS_SERVER)))


(healthy, server), (broken, peer) = connect(), connect()
peer.close()
with suppress(OSError):
    broken.send(b"x")
    raise AssertionError("the write succeeded")
healthy.setblocking(False)
try:
    healthy.read()
except OSError as error:
    print(type(error).__name__)
