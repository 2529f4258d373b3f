// Where the console may be reached, under which names, and with which certificate.
import { mkdtempSync, rmSync } from 'node:fs';
import { request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { sampleCluster } from '../../test/support/sample-cluster.ts';
import { COMPONENTS } from '../components/registry.gen.ts';
import { systemClock } from '../lib/system-clock.ts';
import { systemRandom } from '../lib/system-random.ts';
import { consoleCertificate } from '../run/identity/console-certificate.ts';
import { clusterComponents } from '../run/desired.ts';
import { ensureIdentity, WHAT_IS_DUE } from '../run/identity/identity.ts';
import { openSecrets } from '../store/secrets.ts';
import { openStateDirectory } from '../store/state-directory.ts';
import { Access } from './access.ts';
import { loopbackNames, namesOf, parsePlace, USUAL_PLACE } from './place.ts';
import { openRelay } from './relay.ts';
import { startServer } from './server.ts';

const folder = mkdtempSync(join(tmpdir(), 'hastack-place-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** With nothing behind it. */
const SERVER = {
  access: new Access(systemClock, systemRandom),
  routes: [],
  assets: [],
  shell: () => '',
  report: () => undefined,
  description: () => ({}),
  on: { entered: () => undefined, failed: () => undefined },
};

it.each([
  ['9000', { address: '127.0.0.1', port: 9000 }],
  ['10.0.0.5', { address: '10.0.0.5', port: USUAL_PLACE.port }],
  ['10.0.0.5:443', { address: '10.0.0.5', port: 443 }],
  ['[::1]:443', { address: '::1', port: 443 }],
])('reads %s', (text, place) => {
  expect(parsePlace(text)).toEqual(place);
});

it.each(['cloud.example.org', '10.0.0.5:99999', '', ':443', '10.0.0.5:http'])('does not take %j', (text) => {
  expect(() => parsePlace(text)).toThrow('as in 10.0.0.5:8470');
});

it('answers on loopback to the names of loopback only', () => {
  const { isOurs } = loopbackNames(USUAL_PLACE);
  expect(['localhost', '127.0.0.1', '::1', 'evil.example', '10.0.0.5'].filter(isOurs)).toEqual([
    'localhost',
    '127.0.0.1',
    '::1',
  ]);
});

it('speaks TLS with a certificate of the cluster, for the names in it', async () => {
  const cluster = sampleCluster();
  const state = openStateDirectory(join(folder, 'state'));
  const keeper = await openSecrets({ ...state, recipients: [], random: systemRandom });
  const deployed = clusterComponents(cluster, COMPONENTS);
  const { caCertificate } = await ensureIdentity({
    cluster,
    deployed,
    keeper,
    renew: WHAT_IS_DUE,
    clock: systemClock,
  });
  const input = {
    cluster,
    command: 'serve',
    stateRoot: state.root,
    clock: systemClock,
    random: systemRandom,
    emit: () => undefined,
  };
  const names = { dnsNames: ['console.example.org'], addresses: ['127.0.0.1'] };
  const tls = await consoleCertificate(input, { commonName: 'hastack console', ...names });
  const { isOurs, shown } = namesOf(tls.certificate, { address: '0.0.0.0', port: 0 });
  expect({ shown, evil: isOurs('evil.example') }).toEqual({ shown: 'console.example.org', evil: false });
  const server = await startServer({ ...SERVER, listen: { address: '127.0.0.1', port: 0 }, tls, isOurs });
  const ask = async (host: string): Promise<number | undefined> =>
    new Promise((resolve, reject) => {
      const options = {
        host: '127.0.0.1',
        port: server.port,
        ca: caCertificate,
        servername: 'console.example.org',
        headers: { host },
      };
      request(options, (response) => {
        response.resume();
        resolve(response.statusCode);
      })
        .on('error', reject)
        .end();
    });
  expect([await ask('console.example.org'), await ask('evil.example')]).toEqual([401, 421]);
  await server.close();
});

it('is reached through a relay where no browser gets', async () => {
  const relay = await openRelay({ address: '127.0.0.1', port: 0 });
  const server = await startServer({
    ...SERVER,
    listen: { socket: relay.socket },
    isOurs: (name) => name === 'localhost',
  });
  const answer = await fetch(`http://localhost:${relay.port}/`);
  expect([answer.status, await answer.text()]).toEqual([401, expect.stringContaining('Log in')]);
  await server.close();
  relay.close();
});
