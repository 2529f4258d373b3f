// What Swift's proxy and the RADOS Gateway have in common behind the balancers.
import type { EndpointContribution } from '../../model/component.ts';
import { OBJECT_PORT, OBJECT_STORE } from '../../model/object-store.ts';
import { BUSY } from './balancer.ts';

/** Seconds that transfers get to finish before their server restarts, as for Glance. */
export const DRAIN = 120;

export const OBJECT_ENDPOINT = {
  serviceType: OBJECT_STORE,
  serviceName: 'swift',
  port: OBJECT_PORT,
  mode: 'http',
  vips: ['public', 'internal'],
  backendUse: 'internal',
  tls: true,
  balance: 'leastconn',
  // A server-side copy of the largest object, 5 GiB, sends nothing until it is done.
  timeouts: { server: 600, check: BUSY.check },
  cutSessionsAfter: BUSY.cutSessionsAfter,
} as const satisfies Partial<EndpointContribution>;
