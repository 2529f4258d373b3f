"""Limits on tenants that a service has no option for. Written by hastack; local changes are overwritten.

A .pth file imports the module that is named after the service, in every Python process. That module only registers
patches, and imports nothing else until one applies: eventlet must be loaded before socket and threading.
"""
from collections.abc import Callable
from types import ModuleType

import hastack_python_fixes

Patch = Callable[[ModuleType], None]


def on_import(name: str) -> Callable[[Patch], Patch]:
    def register(patch: Patch) -> Patch:
        hastack_python_fixes.FIXES[name] = patch
        return patch

    return register
