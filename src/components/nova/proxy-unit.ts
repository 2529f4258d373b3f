// The unit of a console proxy. It forks for each connection, and the child makes one call to the compute host, for which
// oslo.messaging declares a reply queue. With nova.conf alone that would be a quorum queue for every screen.
// Sources: nova/console/websocketproxy.py; oslo_messaging/_drivers/amqpdriver.py and impl_rabbit.py
import type { ConfigTree } from '../../formats/config-tree.ts';
import { managedHeader } from '../../formats/managed-header.ts';
import type { Resource } from '../../model/resource.ts';
import { file } from '../../resources/file.ts';
import { RPC_TIMEOUT } from '../oslo/messaging.ts';
import { workerUnit } from '../oslo/worker-group.ts';
import type { HostContext } from '../../model/component.ts';
import { releaseOn } from '../../model/release.ts';

const PROGRAMS = '/usr/local/lib/hastack';

/** Of `[oslo_messaging_rabbit]`. The environment overrides nova.conf, which the proxies share with the APIs. */
const CLASSIC_REPLIES = {
  // Not durable, so RabbitMQ makes it a classic queue on the client's node, despite default_queue_type. RabbitMQ 4.0 permits
  // this, but logs it as the deprecated feature transient_nonexcl_queues.
  rabbit_transient_quorum_queue: false,
  // oslo.messaging refuses streams without the above. A proxy consumes no fanout.
  rabbit_stream_fanout: false,
  // Random names: numbered ones start over at a restart, and would meet the quorum queues of an earlier configuration.
  use_queue_manager: false,
  // Seconds after the screen has closed, instead of 1800.
  rabbit_transient_queues_ttl: RPC_TIMEOUT,
};

/**
 * Started directly: Debian's start script asks /etc/default/nova-consoleproxy which proxy is wanted, and every upgrade
 * of the package writes its own answer there.
 */
export function proxyUnit(name: string, ...options: readonly string[]): ConfigTree {
  const { Unit = {}, Service = {} } = workerUnit();
  const command = [
    `/usr/bin/python3 ${PROGRAMS}/${name} --config-file=/etc/nova/nova.conf --log-file=/var/log/nova/${name}.log`,
    ...options,
  ];
  const Environment = Object.entries(CLASSIC_REPLIES).map(
    ([option, value]) => `OS_OSLO_MESSAGING_RABBIT__${option.toUpperCase()}=${value}`,
  );
  return { Unit, Service: { ExecStart: ['', command.join(' ')], Environment, ...Service, TimeoutStopSec: '15' } };
}

/**
 * As Debian's, but it loads before the fork what every child would load, and keeps the children's garbage collector from
 * copying the parent's memory (Python manual, gc.freeze). A screen then takes 32 MiB instead of up to 80, and half the CPU time.
 */
export function proxyProgram({ cluster, host }: HostContext, name: string): Resource {
  const content = `${managedHeader('#')}from nova.cmd.${name.replace('nova-', '')} import main

import gc
import kombu.transport.pyamqp
import pymysql
from sqlalchemy import orm

${releaseOn(cluster, host.name).proxySetup ?? ''}orm.configure_mappers()
gc.freeze()
main()
`;
  return file({ path: `${PROGRAMS}/${name}`, content, notifies: [`unit:${name}`] });
}
