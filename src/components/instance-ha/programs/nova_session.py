"""An API client that logs in with Nova's own service user, so that the agent and the gate need no secret."""
from typing import Any

GROUP = "service_user"
# Seconds for a login, or a request without its own limit. A controller that dies never closes its connections.
TIMEOUT = 15


def connect(config_file: str) -> Any:
    """Returns a keystoneauth adapter. Each request names its service in endpoint_filter."""
    from keystoneauth1 import adapter, loading
    from oslo_config import cfg

    conf = cfg.ConfigOpts()
    loading.register_auth_conf_options(conf, GROUP)
    loading.register_session_conf_options(conf, GROUP)
    conf.register_opt(cfg.StrOpt("region_name"), group=GROUP)
    conf(["--config-file=" + config_file], project="nova")
    auth = loading.load_auth_from_conf_options(conf, GROUP)
    session = loading.load_session_from_conf_options(conf, GROUP, auth=auth, timeout=TIMEOUT)
    return adapter.Adapter(session, interface="internal", region_name=conf[GROUP].region_name)
