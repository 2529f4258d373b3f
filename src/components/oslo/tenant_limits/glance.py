"""Limits on Glance's imports. Written by hastack; local changes are overwritten."""
from collections.abc import Iterator
from typing import Any

from . import on_import

# Enough for 25 GB at 10 Mbit/s.
DOWNLOAD_SECONDS = 6 * 3600
CHUNK = 2**16


class Download:
    """What Glance uses of a response. Its image_size_cap bounds the total."""

    def __init__(self, open_uri: Any, uri: str) -> None:
        from . import urls

        self.fetch = urls.Fetch(DOWNLOAD_SECONDS)
        with self.fetch.step(0):
            self.data = open_uri(uri)
        self.headers = self.data.headers

    def read(self, size: int) -> bytes:
        with self.fetch.step(size):
            chunk: bytes = self.data.read(size)
        return chunk

    def __iter__(self) -> Iterator[bytes]:
        return iter(lambda: self.read(CHUNK), b"")

    def close(self) -> None:
        self.fetch.close()

    # web-download never closes it.
    __del__ = close


@on_import("glance.common.scripts.utils")
def limit_downloads(module: Any) -> None:
    open_uri = module.get_image_data_iter

    def limited_open(uri: str) -> Any:
        # Glance names its own staged files so, and refuses that scheme from users.
        return open_uri(uri) if uri.startswith("file://") else Download(open_uri, uri)

    module.get_image_data_iter = limited_open
