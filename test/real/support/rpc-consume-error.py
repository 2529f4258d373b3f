"""Queues an RPC cast, fails the next attempt to consume it as a leaderless queue does, and prints the outcome."""
import os
import threading

import amqp
import kombu
import oslo_messaging
from oslo_config import cfg

cfg.CONF(["--config-file", "/run/rpc-listener.conf"])
transport = oslo_messaging.get_rpc_transport(cfg.CONF)
topic = f"election-{os.getpid()}"
consume = kombu.Queue.consume
received = threading.Event()


class Endpoint:
    def ping(self, context):
        received.set()


def fail_once(queue, *args, **kwargs):
    if queue.name != topic:
        return consume(queue, *args, **kwargs)
    kombu.Queue.consume = consume
    oslo_messaging.get_rpc_client(transport, oslo_messaging.Target(topic=topic)).cast({}, "ping")
    raise amqp.exceptions.InternalError("INTERNAL_ERROR")


kombu.Queue.consume = fail_once
target = oslo_messaging.Target(topic=topic, server="one")
oslo_messaging.get_rpc_server(transport, target, [Endpoint()], executor="threading").start()
print("received" if received.wait(15) else "lost", flush=True)
os._exit(0)
