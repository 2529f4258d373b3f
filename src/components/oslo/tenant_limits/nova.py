"""Limits on Nova's image cache on a controller. Written by hastack; local changes are overwritten."""
import os
from typing import Any

from . import on_import


@on_import("nova.virt.images")
def limit_cache(module: Any) -> None:
    fetch, convert = module.fetch, module.convert_image

    def limited_fetch(context: Any, image: str, path: str, *args: object, **kwargs: object) -> None:
        from . import space

        with space.claim(os.path.dirname(path), module.get_info(context, image)["size"] or 0):
            fetch(context, image, path, *args, **kwargs)

    def limited_convert(source: str, target: str, source_format: str, *args: object, **kwargs: object) -> Any:
        from . import space

        # Only a download has this name.
        if not source.endswith(".part"):
            return convert(source, target, source_format, *args, **kwargs)
        size = space.converted_size(module.processutils.execute, source, source_format)
        with space.claim(os.path.dirname(target), size):
            return convert(source, target, source_format, *args, **kwargs)

    module.fetch, module.convert_image = limited_fetch, limited_convert
