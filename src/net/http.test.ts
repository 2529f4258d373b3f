import { once } from 'node:events';
import { createSecureServer } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { systemClock } from '../lib/system-clock.ts';
import { createCa, issueLeaf } from '../lib/x509.ts';
import { httpClient } from './http.ts';

it.each(['fresh', 'keep-alive'] as const)(
  'speaks HTTP/1.1 on %s connections, though HAProxy offers h2',
  async (connection) => {
    const ca = await createCa('test', Date.now());
    const leaf = await issueLeaf(ca, { commonName: 'api', dnsNames: [], addresses: ['127.0.0.1'] }, Date.now());
    const server = createSecureServer({ cert: leaf.certificate, key: leaf.key, allowHTTP1: true }, (request, answer) =>
      answer.end(request.httpVersion),
    );
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const client = httpClient({ clock: systemClock, connection, trust: { ca: ca.certificate } });
    onTestFinished(async () => {
      await client.close();
      server.close();
    });
    const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}/`;
    expect((await client.request({ method: 'GET', url, deadlineMs: 10_000 })).body).toBe('1.1');
  },
);
