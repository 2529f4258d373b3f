"""Queues an RPC cast, makes its queue fail as a leaderless one does, and prints the outcome.

Usage: rpc-consume-error.py consume|declare
"""
import os
import sys
import threading

import amqp
import kombu
import oslo_messaging
from oslo_config import cfg

cfg.CONF(["--config-file", "/run/rpc-listener.conf"])
transport = oslo_messaging.get_rpc_transport(cfg.CONF)
topic = f"election-{os.getpid()}"
consume, declare = kombu.Queue.consume, kombu.Queue.queue_declare
failures = iter(range(3))
received = threading.Event()


class Endpoint:
    def ping(self, context):
        received.set()


def fail_once(queue, *args, **kwargs):
    if queue.name != topic:
        return consume(queue, *args, **kwargs)
    kombu.Queue.consume = consume
    oslo_messaging.get_rpc_client(transport, oslo_messaging.Target(topic=topic)).cast({}, "ping")
    if sys.argv[1] == "consume":
        raise amqp.exceptions.InternalError("INTERNAL_ERROR")
    kombu.Queue.queue_declare = not_found
    raise amqp.exceptions.NotFound("NOT_FOUND")


def not_found(queue, *args, **kwargs):
    """Fails as often as oslo.messaging tries before it gives up."""
    if queue.name == topic and next(failures, None) is not None:
        raise amqp.exceptions.NotFound("NOT_FOUND")
    return declare(queue, *args, **kwargs)


kombu.Queue.consume = fail_once
target = oslo_messaging.Target(topic=topic, server="one")
oslo_messaging.get_rpc_server(transport, target, [Endpoint()], executor="threading").start()
print("received" if received.wait(15) else "lost", flush=True)
os._exit(0)
