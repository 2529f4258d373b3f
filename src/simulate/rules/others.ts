// Services on top that this version does not deploy: load balancers.
import type { PlacedRule } from '../../model/failure.ts';
import { api, worker } from './context.ts';
import type { RuleContext } from './context.ts';

export function octavia(ctx: RuleContext): readonly PlacedRule[] {
  return [
    api(
      ctx,
      { id: 'octavia-api', title: 'Octavia API' },
      {
        requires: ['keystone', 'database', 'messaging', 'octavia-worker', 'nova-boot'],
        capabilities: ['load-balancer'],
      },
    ),
    worker(ctx, { id: 'octavia-worker', title: 'Octavia worker and health manager' }, {}),
  ];
}
