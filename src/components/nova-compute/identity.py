import sys
from keystoneauth1 import adapter, loading
from oslo_config import cfg
conf = cfg.ConfigOpts()
loading.register_auth_conf_options(conf, "service_user")
loading.register_session_conf_options(conf, "service_user")
conf.register_opt(cfg.StrOpt("region_name"), group="service_user")
conf(["--config-file=/etc/nova/nova.conf"], project="nova")
auth = loading.load_auth_from_conf_options(conf, "service_user")
session = loading.load_session_from_conf_options(conf, "service_user", auth=auth)
nova = adapter.Adapter(session, service_type="compute", interface="internal",
                       region_name=conf.service_user.region_name, default_microversion="2.53")
host = sys.argv[1]
for node in nova.get("/os-hypervisors/detail").json()["hypervisors"]:
    if node["service"]["host"] == host:
        print("node", node["id"], node["state"])
print("instances", len(nova.get("/servers?all_tenants=1&host=" + host).json()["servers"]))
