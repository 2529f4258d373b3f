"""The OpenStack APIs with Octavia's own account. Written by hastack; local changes are overwritten."""
from typing import Any

from keystoneauth1 import adapter, loading
from oslo_config import cfg

Json = dict[str, Any]

GROUP = "service_auth"


class Needed(Exception):
    """A check found the first thing to change."""


class Refused(Exception):
    """Only the operator can put this right."""


class Cloud:
    def __init__(self, config: str, may_change: bool) -> None:
        conf = cfg.ConfigOpts()
        loading.register_auth_conf_options(conf, GROUP)
        loading.register_session_conf_options(conf, GROUP)
        conf.register_opt(cfg.StrOpt("region_name"), group=GROUP)
        conf(["--config-file=" + config], default_config_dirs=[])
        auth = loading.load_auth_from_conf_options(conf, GROUP)
        session = loading.load_session_from_conf_options(conf, GROUP, auth=auth, timeout=90)
        # No retries: a repeated POST could create an object twice.
        self.network, self.compute, self.image = (
            adapter.Adapter(session, service_type=kind, interface="internal", region_name=conf[GROUP].region_name)
            for kind in ("network", "compute", "image")
        )
        self.project: str = session.get_project_id()
        self.may_change = may_change

    def announce(self, change: str) -> None:
        """Comes before every change. A check ends here."""
        if not self.may_change:
            raise Needed(change)
        print(change, flush=True)
