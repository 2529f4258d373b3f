// Load balancers of users.
import { z } from 'zod';
import { AMPHORA_NETWORK } from '../../model/amphora.ts';
import * as value from '../schema/values.ts';
import { service } from './service.ts';
import { WORKERS, purgeAfterDays, workers } from './shared.ts';

const EMULATED = 'amphorae on twins are emulated, and slow';

const amphora = z
  .union([
    z.boolean(),
    z.strictObject({
      cidr: value.cidr.describe(`Management network of controllers and amphorae; ${AMPHORA_NETWORK} unless given.`),
    }),
  ])
  .optional()
  .describe('Adds the amphora provider: HAProxy in a pair of instances, for HTTP rules and the PROXY protocol.')
  .meta({ title: 'true, false or its options', examples: ['true'] });

export default service({
  title: 'Octavia (load balancers)',
  openstack: { packages: 'octavia-', directory: 'octavia', localDatabase: true, addOn: true },
  files: [
    'octavia.conf',
    'octavia-api-uwsgi.ini',
    'octavia-api.service',
    'octavia-driver-agent.service',
    'octavia-housekeeping.service',
    'octavia-worker.service',
    'octavia-health-manager.service',
  ],
  needs: ['keystone', 'neutron', 'rabbitmq'],
  atVip: true,
  options: { workers, purgeAfterDays, amphora },
  profiles: [
    ...WORKERS,
    { for: 'twin', in: ['octavia.conf', 'haproxy_amphora'], set: { rest_request_read_timeout: 300 }, why: EMULATED },
    { for: 'twin', in: ['octavia.conf', 'amphora_agent'], set: { agent_request_read_timeout: 600 }, why: EMULATED },
    // An amphora sends no heartbeat while Keepalived is being set up.
    { for: 'twin', in: ['octavia.conf', 'health_manager'], set: { heartbeat_timeout: 180 }, why: EMULATED },
  ],
});
