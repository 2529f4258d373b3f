// One RabbitMQ that works and one that waits need the same data: a mirrored file system.
import { own } from '../lookup.ts';
import { servicesOf } from '../presets/preset.ts';
import { specRule } from './rule.ts';

export default specRule({
  id: 'spec.standby-without-mirror',
  severity: 'critical',
  impact: 'The one that takes over knows no queue of the other.',
  source: 'RabbitMQ documentation, "Clustering Guide"',
  reads: ['services', 'preset'],
  check: ({ cluster, preset }) =>
    own(cluster.services, 'rabbitmq')?.['mode'] === 'active-standby' && !servicesOf(preset).includes('drbd')
      ? [
          {
            path: ['services', 'rabbitmq', 'mode'],
            message: 'RabbitMQ is to wait on one host for the other, without a replicated file system (drbd).',
            remediation: 'Remove `mode`: its members then share the work and the data.',
          },
        ]
      : [],
});
