// The member probe, run with the real curl against a server on loopback.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import type { ClusterContext } from '../../model/component.ts';
import { consoleEndpoint } from '../nova/endpoints.ts';
import { apiGroup } from './api-group.ts';

const ctx = { members: () => [], options: () => ({}), addressOf: () => '127.0.0.1' } as unknown as ClusterContext;

it.concurrent.each([
  { status: 200, delay: 4000, running: true, detail: 'active 200' },
  { status: 503, delay: 0, running: false, detail: 'active 503' },
  { status: 200, delay: 15_000, running: false, detail: 'active 000' },
])(
  'reads HTTP $status after $delay ms as running: $running',
  async ({ status, delay, ...state }) => {
    const server = createServer((_request, response) => {
      setTimeout(() => response.writeHead(status).end(), delay).unref();
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    try {
      const endpoint = { ...consoleEndpoint, backendPort: (server.address() as AddressInfo).port };
      const group = apiGroup(ctx, { id: 'api', unit: 'api', endpoint, healthPath: '/' });
      const script = `export no_proxy='*'; systemctl() { echo active; }\n${group.read('srv1').text}`;
      const { stdout } = await promisify(execFile)('sh', ['-c', script]);
      expect(group.parse('srv1', stdout)).toMatchObject(state);
    } finally {
      server.close();
    }
  },
  30_000,
);
