// How the parts of OpenStack services fail: APIs behind the balancers, and workers that live off queues. The same for
// all of them, from the timers of haproxy.cfg and oslo.messaging.
import type { EndpointContribution } from '../../model/component.ts';
import { atLeast } from '../../model/failure.ts';
import type { ComponentRule, Interruption } from '../../model/failure.ts';
import { seconds } from '../../model/seconds.ts';
import { fasterChecks, silentServer } from '../shared/balancer.ts';
import { RABBIT, RPC_TIMEOUT } from './messaging.ts';
import { timer } from '../shared/timers.ts';
import type { TimerContext } from '../shared/timers.ts';

interface Named {
  readonly id: string;
  readonly title: string;
}

interface Api extends Named {
  readonly endpoint: EndpointContribution;
}

interface Worker extends Named {
  /** Base name of its configuration file. */
  readonly conf: string;
}

/** An API on several hosts behind the balancers; a killed one refuses connections, which costs nobody a request. */
export function apiRule(
  ctx: TimerContext,
  { endpoint, ...named }: Api,
  rule: Partial<ComponentRule> & { readonly vip: string },
): ComponentRule {
  return {
    ...named,
    needs: atLeast(1),
    uses: ['internal'],
    interruption: { 'process-killed': { terms: [] }, ...silentServer(ctx, endpoint) },
    improve: fasterChecks(endpoint),
    ...rule,
  };
}

/** Daemons that take their work from queues: a living one takes what a dead one left. */
export function workerRule(
  ctx: TimerContext,
  { conf, ...named }: Worker,
  rule: Partial<ComponentRule> = {},
): ComponentRule {
  const timeout = timer(ctx, { file: conf, section: 'DEFAULT', option: 'rpc_response_timeout' }, RPC_TIMEOUT);
  const gone: Interruption = {
    terms: [
      {
        name: 'calls to the dead worker time out and are sent again',
        seconds: seconds(0, Math.min(5, timeout), timeout),
        source: `${conf} rpc_response_timeout`,
      },
    ],
  };
  const requeued: Interruption = {
    terms: [
      {
        name: 'its connection closes and what it had not acknowledged goes to another worker',
        seconds: seconds(0, Math.min(1, timeout), timeout),
        source: `AMQP; a call that was being worked on times out: ${conf} rpc_response_timeout`,
      },
    ],
  };
  return {
    ...named,
    needs: atLeast(1),
    uses: ['internal'],
    interruption: { 'process-killed': requeued, 'process-frozen': gone, 'host-power': gone },
    improve: `a shorter rpc_response_timeout, for calls that are never slow: config: { ${conf}: { DEFAULT: { rpc_response_timeout: 30 } } }`,
    ...rule,
  };
}

/** Consumers of notifications: nobody waits for a reply, and the broker hands on what a lost one had not acknowledged. */
export function queueRule(named: Named, rule: Partial<ComponentRule>): ComponentRule {
  const heartbeat = Number(RABBIT['heartbeat_timeout_threshold']);
  const silent: Interruption = {
    terms: [
      {
        name: 'messages that it had taken wait until RabbitMQ misses its heartbeats',
        seconds: seconds(0, 1, 2 * heartbeat),
        source: '[oslo_messaging_rabbit] heartbeat_timeout_threshold',
      },
    ],
  };
  return {
    ...named,
    needs: atLeast(1),
    uses: ['internal'],
    interruption: { 'process-killed': { terms: [] }, 'process-frozen': silent, 'host-power': silent },
    improve: 'more hosts, so that each has taken fewer of the messages',
    ...rule,
  };
}
