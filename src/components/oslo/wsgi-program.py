# Written by hastack; local changes are overwritten.
import socket

import uwsgi
@IMPORTS@

ESTABLISHED = 1

service = @APPLICATION@
# Before the first request: others at the same time would be refused.
@READ_RULES@


def application(environ, start_response):
    with socket.fromfd(uwsgi.connection_fd(), socket.AF_INET, socket.SOCK_STREAM) as connection:
        state = connection.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, 1)[0]
    if state == ESTABLISHED:
        return service(environ, start_response)
    start_response("499 Client Closed Request", [("Content-Length", "0")])
    return []
