"""Runs an oslo.messaging RPC server for two minutes, starting at the first broker of its configuration."""
import logging
import os
import time

import oslo_messaging
from oslo_config import cfg
from oslo_messaging._drivers import impl_rabbit

logging.basicConfig(level=logging.INFO, format="%(relativeCreated)d ms: %(message)s")
# The driver would start at a random broker.
impl_rabbit.random.shuffle = lambda hosts: None
cfg.CONF(["--config-file", "/run/rpc-listener.conf"])
target = oslo_messaging.Target(topic="failover", server=str(os.getpid()))
oslo_messaging.get_rpc_server(oslo_messaging.get_rpc_transport(cfg.CONF), target, [], executor="threading").start()
logging.info("listening")
time.sleep(120)
os._exit(0)
