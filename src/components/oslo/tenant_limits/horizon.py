"""Limits on the uploads that Django writes to disk. Written by hastack; local changes are overwritten."""
from typing import Any

from . import on_import


@on_import("openstack_dashboard.settings")
def limit_uploads(module: Any) -> None:
    # First: the CSRF check stores the upload of anybody, logged in or not.
    module.MIDDLEWARE = (f"{__name__}.middleware", *module.MIDDLEWARE)


def middleware(respond: Any) -> Any:
    from django.conf import settings
    from django.core.files import uploadhandler
    from django.http import HttpResponse

    from . import space

    def check(_handler: Any, chunk: bytes, start: int) -> bytes:
        if start > settings.FILE_UPLOAD_MAX_MEMORY_SIZE:
            space.require(settings.FILE_UPLOAD_TEMP_DIR, len(chunk))
        return chunk

    methods = {"receive_data_chunk": check, "file_complete": lambda *_: None}
    Checker = type("Checker", (uploadhandler.FileUploadHandler,), methods)

    def limited_respond(request: Any) -> Any:
        if request.method == "POST" and request.content_type == "multipart/form-data":
            request.upload_handlers.insert(0, Checker(request))
            try:
                request.FILES
            except space.NoSpace as error:
                for handler in request.upload_handlers:
                    handler.upload_interrupted()
                # A browser reads no answer until it has sent everything.
                while request.read(2**20):
                    pass
                return HttpResponse(error.strerror, status=413, content_type="text/plain")
        return respond(request)

    return limited_respond
