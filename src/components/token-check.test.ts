// The check's script in a real shell, with curl, against a server on loopback.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { tokenScript } from './token-check.ts';

async function cloud() {
  const state = { token: 'first', logins: 0, keystone: 201, glance: 200 };
  const server = createServer(({ url, headers }, response) => {
    if (url === '/v3/auth/tokens?nocatalog') {
      state.logins += 1;
      response.writeHead(state.keystone, { 'X-Subject-Token': state.token });
      response.end('{"token": {"project": {"id": "p1"}}}\n');
      return;
    }
    const status = { '/glance': state.glance, '/heat/p1': 403 }[url ?? ''] ?? 404;
    response.writeHead(headers['x-auth-token'] === state.token ? status : 401).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const directory = mkdtempSync(join(tmpdir(), 'token-check-'));
  onTestFinished(() => {
    server.close();
    rmSync(directory, { recursive: true });
  });
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const files = { loginFile: join(directory, 'login'), cacheFile: join(directory, 'cache') };
  writeFileSync(files.loginFile, '{}');
  const apis = [
    { name: 'glance', url: `${url}/glance` },
    { name: 'heat', url: `${url}/heat/%(tenant_id)s` },
  ];
  const script = tokenScript({ identityUrl: `${url}/v3`, apis, ...files });
  const check = async () =>
    new Promise((resolve) => {
      execFile('sh', ['-c', script], { env: { PATH: '/usr/bin:/bin' } }, (error, stdout) =>
        resolve(`${error?.code ?? 0} ${stdout.trim()}`),
      );
    });
  return { state, check, ...files };
}

it('reuses its token, keeps it private, and logs in again when it was revoked', async () => {
  const { state, check, cacheFile } = await cloud();
  expect([await check(), await check(), state.logins]).toEqual(['0 glance, heat', '0 glance, heat', 1]);
  expect(statSync(cacheFile).mode & 0o777).toBe(0o600);
  state.token = 'second';
  expect([await check(), state.logins]).toEqual(['0 glance, heat', 2]);
});

it.each([401, 503])('names an API that answers a valid token with %i', async (status) => {
  const { state, check } = await cloud();
  state.glance = status;
  expect(await check()).toBe(`1 glance answers ${status}`);
});

it('fails when Keystone issues no token', async () => {
  const { state, check } = await cloud();
  state.keystone = 500;
  expect(await check()).toMatch(/^1 keystone issues no token: .*500/);
});

it('says that it checked nothing on a host that an earlier release deployed', async () => {
  const { check, loginFile } = await cloud();
  rmSync(loginFile);
  expect(await check()).toBe('0 not checked before the next apply');
});
