// What clients reach at the VIPs.
import * as value from '../schema/values.ts';
import { service } from './service.ts';

const MANUAL = 'https://docs.haproxy.org/3.0/management.html';

export default service({
  title: 'HAProxy',
  files: ['haproxy.cfg'],
  options: {
    maxConnections: value.connections.optional().describe('Maximum concurrent connections per load balancer.'),
  },
  profiles: [
    {
      for: 'small',
      set: { maxConnections: 8000 },
      why: 'few clients; HAProxy keeps buffers of 32 KiB for a connection',
      source: MANUAL,
    },
    {
      for: 'large',
      set: { maxConnections: 40_000 },
      why: 'many clients and every pool of every service go through one balancer',
      source: MANUAL,
    },
    {
      for: 'vdi',
      set: { maxConnections: 40_000 },
      why: 'a console or a portal session is a connection that stays for hours',
      source: MANUAL,
    },
    {
      for: 'twin',
      set: { maxConnections: 4000 },
      why: 'a container has the file descriptors that the machine allows it',
    },
  ],
});
