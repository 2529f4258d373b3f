"""Clears OpenSSL's error queue after a TLS socket fails. Written by hastack; local changes are overwritten.

With OpenSSL 3.5, Python 3.13 leaves the error of a failed write in the thread's queue, and raises it again for every
healthy TLS socket that has no data yet (https://github.com/python/cpython/issues/148594). Green threads share that
queue. After a write to a timed-out database connection, an OpenStack service therefore spins in its RabbitMQ
listener: it keeps sending heartbeats and accepting requests, but answers none.

A .pth file imports this module. It patches ssl on import, because eventlet must be loaded before ssl.
"""
import sys
from collections.abc import Callable
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from types import ModuleType


def clear_queue() -> None:
    try:
        import ctypes

        ctypes.CDLL("libcrypto.so.3").ERR_clear_error()
    except (ImportError, OSError):
        pass  # At shutdown, or without free file descriptors. The caller needs the socket's error.


def clear_on_error(method: Callable[..., object], ssl_error: type) -> Callable[..., object]:
    def wrapper(*args: object, **kwargs: object) -> object:
        try:
            return method(*args, **kwargs)
        except OSError as error:
            # Python clears the queue itself when it raises SSLError.
            if not isinstance(error, ssl_error):
                clear_queue()
            raise

    return wrapper


class Loader(SourceFileLoader):
    def exec_module(self, module: ModuleType) -> None:
        super().exec_module(module)
        for name in ("read", "write", "send", "unwrap", "do_handshake"):
            setattr(module.SSLSocket, name, clear_on_error(getattr(module.SSLSocket, name), module.SSLError))


class Finder:
    def find_spec(self, name: str, path: object, target: object = None) -> ModuleSpec | None:
        spec = PathFinder.find_spec(name) if name == "ssl" else None
        if spec and spec.origin:
            spec.loader = Loader(name, spec.origin)
        return spec


sys.meta_path.insert(0, Finder())
