// Daemons that take their work from RabbitMQ (conductors, schedulers, agents' servers) as a member group: any of them
// may work, so they restart one at a time, and the next only when this one listens again. Nothing is drained: what a
// stopping worker has begun it finishes, the rest waits in the queue for another one.
import type { ClusterContext, HealthCheck } from '../../model/component.ts';
import type { MemberGroup } from '../../model/member-group.ts';
import type { ConfigTree } from '../../formats/config-tree.ts';
import { CONNECTED, connectedScript } from './connected.ts';

export interface WorkerGroupOptions {
  /** Id of the group: `nova-conductor`. */
  readonly id: string;
  /** Component whose hosts it is on; its id unless given. */
  readonly component?: string;
  readonly unit: string;
  /** Seconds, for a worker that has more to do than to load its modules before it listens. */
  readonly startTimeout?: number | undefined;
}

/** Seconds until a worker listens. Where a whole cloud starts on few processors, one needed 155 s to load its modules. */
const START_TIMEOUT = 300;

export function workerGroup(ctx: ClusterContext, options: WorkerGroupOptions): MemberGroup {
  const { id, unit, startTimeout = START_TIMEOUT } = options;
  return {
    id,
    hosts: ctx.members(options.component ?? id).map((host) => host.name),
    kind: 'stateless',
    units: [`unit:${unit}`],
    startTimeout,
    read: () => ({ text: `${connectedScript(brokerPorts(ctx), [{ label: unit, unit }])} || :\n`, timeout: 10 }),
    parse: (_host, output) => {
      const detail = output.trim().split(' ').slice(2).join(' ');
      return { trace: false, running: detail === CONNECTED, detail };
    },
  };
}

/** For `status`: active, and connected to a broker. */
export function workerHealth(ctx: ClusterContext, name: string, unit: string): HealthCheck {
  return {
    name: `${name} consumes from RabbitMQ`,
    connected: { unit, ports: brokerPorts(ctx) },
    restarts: unit,
  };
}

function brokerPorts(ctx: ClusterContext): readonly number[] {
  return [...new Set(ctx.contributions('broker').map(({ port }) => port))];
}

/** What Debian's units lack for workers: back after any end, time to finish, no shared directory removed. */
export function workerUnit(): ConfigTree {
  return {
    // However often it fails: while the database or RabbitMQ is away, that is no reason to give up.
    Unit: { StartLimitIntervalSec: '0' },
    Service: {
      Restart: 'always',
      RestartSec: '1s',
      // After a power cut all services of a host start at once, and they say that they are ready only when the broker answers.
      TimeoutStartSec: '300',
      // oslo.service graceful_shutdown_timeout is 60 s.
      TimeoutStopSec: '65',
      // Several units of a service name the same directories under /run; the first that stops would remove them.
      RuntimeDirectoryPreserve: 'yes',
    },
  };
}
