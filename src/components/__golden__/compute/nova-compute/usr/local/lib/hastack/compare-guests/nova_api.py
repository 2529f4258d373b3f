
def api(version=None, service="compute", config="/etc/nova/nova.conf"):
    from keystoneauth1 import adapter, loading
    from oslo_config import cfg

    group = "service_user"
    conf = cfg.ConfigOpts()
    loading.register_auth_conf_options(conf, group)
    loading.register_session_conf_options(conf, group)
    conf.register_opt(cfg.StrOpt("region_name"), group=group)
    conf(["--config-file=" + config], project="nova")
    auth = loading.load_auth_from_conf_options(conf, group)
    # A host that dies in the middle of its answer says nothing any more. Nova itself waits a minute for one.
    session = loading.load_session_from_conf_options(conf, group, auth=auth, timeout=90)
    return adapter.Adapter(
        session,
        service_type=service,
        interface="internal",
        region_name=conf[group].region_name,
        connect_retries=3,
        default_microversion=version,
    )
