"""Limits on Aodh's webhooks. Written by hastack; local changes are overwritten."""
from typing import Any

from . import on_import

# For each webhook. The quotas in aodh.conf depend on it. Aodh uses only the status of the answer.
SECONDS = 15


@on_import("aodh.notifier.rest")
def limit_webhooks(module: Any) -> None:
    notify = module.RestAlarmNotifier.notify

    def limited_notify(*args: object, **kwargs: object) -> None:
        from . import urls

        with urls.fetching(SECONDS, 0):
            notify(*args, **kwargs)

    module.RestAlarmNotifier.notify = limited_notify
