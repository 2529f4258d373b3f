// RabbitMQ.
import type { Alerts } from './alert.ts';

/** How many members are on hosts that are silent altogether: that is told already, or was meant. */
const SILENT = 'scalar(count(max by (host) (up) == 0 and on (host) up{job="rabbitmq"}) or vector(0))';

export const messaging: Alerts = (ctx) =>
  ctx.members('rabbitmq').length === 0
    ? []
    : [
        {
          name: 'MessagingApart',
          severity: 'critical',
          expr: `rabbitmq_unreachable_cluster_peers_count > ${SILENT}`,
          lasts: '1m',
          summary: 'RabbitMQ on {{ $labels.host }} cannot reach {{ $value }} of its peers',
          users: 'No impact while a majority of nodes is connected. Otherwise new instances and volumes wait.',
          remedy: 'hastack recover rejoins the partitioned nodes.',
          firedBy: 'lab shell ctl3 -- systemctl stop rabbitmq-server',
        },
        {
          name: 'MessagingRefuses',
          severity: 'critical',
          expr: 'max by (host) ({__name__=~"rabbitmq_alarms_(memory_used|free_disk_space)_watermark"}) == 1',
          lasts: '15s',
          summary: 'RabbitMQ on {{ $labels.host }} has a memory or disk alarm and blocks publishers',
          users: 'New instances, networks and volumes wait.',
          remedy:
            'hastack ssh {{ $labels.host }} -- rabbitmq-diagnostics alarms says which. Then free memory or disk space.',
          firedBy: 'lab shell ctl3 -- rabbitmqctl set_vm_memory_high_watermark 0.001',
        },
        {
          name: 'MessagesWait',
          severity: 'warning',
          expr: 'sum(rabbitmq_queue_messages_ready) > 1000',
          lasts: '1m',
          summary: '{{ $value }} messages in RabbitMQ are waiting for a consumer',
          users: 'Tasks take long or never end.',
          remedy: 'hastack status says which service does not run. hastack recover restarts it.',
          firedBy: 'lab shell ctl1 -- publish 2000 messages that nobody takes',
        },
      ];
