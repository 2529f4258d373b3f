// The proxy of `lab open` without twins. In a network namespace of the test, a TCP forwarder stands for a VIP and leads to HTTPS
// servers of this process through Unix sockets. One of them is the real desktop portal, used in Chromium. Needs root.
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { request } from 'node:http';
import type { IncomingMessage, OutgoingHttpHeaders, RequestListener } from 'node:http';
import { createServer } from 'node:https';
import { connect, createServer as tcpServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { createServer as tlsServer } from 'node:tls';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { WebSocket, WebSocketServer } from 'ws';
import { labNames } from '../../src/lab/names.ts';
import { inLab } from '../../src/lab/namespace.ts';
import { openDialer } from '../../src/lab/open-dialer.ts';
import type { Dialer } from '../../src/lab/open-dialer.ts';
import { openProxy } from '../../src/lab/open-proxy.ts';
import type { Proxy } from '../../src/lab/open-proxy.ts';
import { localOrigin } from '../../src/lab/open-rewrite.ts';
import type { Site } from '../../src/lab/open-rewrite.ts';
import { processesInNamespace } from '../../src/lab/processes.ts';
import { createCa, issueLeaf } from '../../src/lib/x509.ts';
import { desktopPath } from '../../src/model/portal.ts';
import { PASSWORD } from '../../src/portal/testing/fake-cloud.ts';
import { refOf, twoPortals } from '../../src/portal/testing/portals.ts';
import { freeListeners } from '../../src/portal/testing/settings.ts';
import { hasChromium, openBrowser } from '../support/chromium.ts';
import { visit } from '../support/portal-visitor.ts';
import { run } from './support/lab-tools.ts';

const CLOUD = 'https://cloud.test';
/** Stands for the VIP. The machine's own loopback has no listener there, so an answer can only come from the namespace. */
const VIP = '127.0.91.1';
const FORWARDER = `
const net = require('node:net');
const [host, port, path] = process.argv.slice(1);
net.createServer((a) => {
  const b = net.connect(path);
  a.on('error', () => b.destroy()).pipe(b).on('error', () => a.destroy()).pipe(a);
}).listen(port, host, () => console.log('ready'));`;

describe.skipIf(process.geteuid?.() !== 0)('the proxy of `lab open`', () => {
  const directory = mkdtempSync(join(tmpdir(), 'lab-open-'));
  const names = labNames('open', directory);
  const children: ChildProcess[] = [];
  const seen: IncomingMessage[] = [];
  const cloud = createServer();
  let answer: RequestListener;
  let dialer: Dialer;
  let proxy: Proxy;
  let certificate: string;
  let key: string;
  let horizon: Site;
  let screen: Site;

  async function listenInside(address: string, port: number, path: string): Promise<void> {
    const [program, ...words] = inLab(names, [process.execPath, '--eval', FORWARDER, address, String(port), path]);
    const child = spawn(program, words, { stdio: ['ignore', 'pipe', 'inherit'] });
    children.push(child);
    await once(child.stdout, 'data');
  }

  async function siteOf(name: string, origin: string, address = VIP): Promise<Site> {
    return { name, origin, address, localPort: (await freeListeners(1))[0]?.port ?? 0 };
  }

  async function ask(headers: OutgoingHttpHeaders = {}, { path = '/', body = Buffer.alloc(0), site = horizon } = {}) {
    const method = body.length > 0 ? 'POST' : 'GET';
    const sent = request({ host: '127.0.0.1', port: site.localPort, path, method, headers, agent: false }).end(body);
    const [got] = (await once(sent, 'response')) as [IncomingMessage];
    const bytes = await buffer(got);
    return { status: got.statusCode, headers: got.headers, bytes, text: bytes.toString() };
  }

  function reply(status: number, headers: OutgoingHttpHeaders, body = ''): void {
    answer = (_, response) => response.writeHead(status, headers).end(body);
  }

  beforeAll(async () => {
    await run('ip', ['netns', 'add', names.netns]);
    await run('nsenter', inLab(names, ['ip', 'link', 'set', 'lo', 'up']).slice(1));
    const ca = await createCa('lab', Date.now());
    const leaf = await issueLeaf(ca, { commonName: 'vip', dnsNames: ['cloud.test'], addresses: [] }, Date.now());
    ({ certificate, key } = leaf);
    cloud.setSecureContext({ cert: leaf.certificate, key: leaf.key });
    cloud.on('request', (got, response) => void (seen.push(got) && answer(got, response)));
    new WebSocketServer({ server: cloud, path: '/' }).on('connection', (socket, got) => {
      socket.send(`${got.headers.origin} ${got.url}`);
      socket.on('message', (data) => socket.send(data));
    });
    await once(cloud.listen(join(directory, 'cloud')), 'listening');
    await Promise.all([443, 6080].map(async (port) => listenInside(VIP, port, join(directory, 'cloud'))));
    [horizon, screen] = [await siteOf('horizon', CLOUD), await siteOf('console', `${CLOUD}:6080`)];
    dialer = await openDialer(names);
    proxy = await openProxy({ sites: [horizon, screen], dialer, ca: ca.certificate });
  });

  afterAll(async () => {
    proxy?.close();
    dialer?.close();
    cloud.close();
    for (const child of children) child.kill();
    await run('ip', ['netns', 'delete', names.netns]);
    rmSync(directory, { recursive: true });
  });

  it('listens on 127.0.0.1 only', async () => {
    const { stdout } = await run('ss', ['-Hltn', `sport = :${horizon.localPort}`]);
    expect(stdout.trim().split(/\s+/)).toEqual([
      'LISTEN',
      '0',
      expect.any(String),
      `127.0.0.1:${horizon.localPort}`,
      '0.0.0.0:*',
    ]);
  });

  it('shows the cloud its own Host, Origin, Referer and cookies, and makes cookies fit for HTTP', async () => {
    reply(200, { 'set-cookie': ['__Host-s=1; Path=/; Secure; HttpOnly', 'csrftoken=2; Secure'] });
    const origin = localOrigin(horizon);
    const got = await ask({ origin, referer: `${origin}/a?b`, cookie: 'csrftoken=2; lab__Host-s=1' });
    expect(seen.at(-1)?.headers).toMatchObject({
      host: 'cloud.test',
      origin: CLOUD,
      referer: `${CLOUD}/a?b`,
      cookie: 'csrftoken=2; __Host-s=1',
    });
    expect(got.headers['set-cookie']).toEqual(['lab__Host-s=1; Path=/; HttpOnly', 'csrftoken=2']);
  });

  it('refuses a foreign Host, Origin or request target before the cloud sees it', async () => {
    seen.length = 0;
    const refused = await Promise.all([
      ask({ host: `rebound.test:${horizon.localPort}` }),
      ask({ host: '127.0.0.1:1' }),
      ask({ origin: 'http://rebound.test' }),
      ask({ origin: 'null' }),
      ask({ origin: localOrigin(screen) }),
      ask({}, { path: 'http://127.0.0.1:9/' }),
      ask({ origin: 'http://rebound.test', connection: 'upgrade', upgrade: 'websocket' }),
    ]);
    expect(refused.map(({ status }) => status)).toEqual(refused.map(() => 403));
    expect(refused[1].text).toContain('use the same port number on both ends');
    expect(seen).toEqual([]);
  });

  it.each(['location', 'x-horizon-location'])('keeps a redirect by %s on loopback', async (name) => {
    const redirected = async (to: string, headers = {}) => {
      reply(302, { [name]: to });
      const got = await ask(headers);
      return got.headers[name] ?? got.status;
    };
    expect(await redirected(`${CLOUD}/auth/?next=/a`)).toBe(`${localOrigin(horizon)}/auth/?next=/a`);
    const host = `localhost:${horizon.localPort}`;
    expect(await redirected(`${CLOUD}:443`, { host })).toBe(`http://${host}/`);
    expect(await redirected('?page=2')).toBe('?page=2');
    expect(await redirected(`${CLOUD}:5000/v3`)).toBe(403);
    expect(await redirected('//other.test/')).toBe(403);
  });

  it("rewrites the console's URL in pages and JSON, and neither other URLs nor downloads", async () => {
    const others = `한글 ${CLOUD}:5000/v3 ${CLOUD}.org/`;
    const page = `${CLOUD}:6080/vnc_lite.html?path=%3Ftoken ${others}`;
    for (const type of ['text/html; charset=utf-8', 'application/json']) {
      reply(200, { 'content-type': type, 'content-length': Buffer.byteLength(page) }, page);
      expect((await ask()).text).toBe(`${localOrigin(screen)}/vnc_lite.html?path=%3Ftoken ${others}`);
    }
    reply(200, { 'content-type': 'text/html', 'content-disposition': 'attachment' }, page);
    expect((await ask()).text).toBe(page);
  });

  it('streams 32 MiB in both directions, and answers 100 requests at once', async () => {
    answer = (got, response) => void got.pipe(response);
    const body = Buffer.alloc(2 ** 25, 'image\u00ff');
    expect((await ask({}, { body })).bytes.equals(body)).toBe(true);
    const texts = Array.from({ length: 100 }, (_, index) => String(index));
    expect(await Promise.all(texts.map(async (text) => (await ask({}, { body: Buffer.from(text) })).text))).toEqual(
      texts,
    );
  });

  it('carries a WebSocket, and passes on a refusal', async () => {
    const open = (path: string) => new WebSocket(`${localOrigin(screen)}${path}`, { origin: localOrigin(screen) });
    const socket = open('/?token=1');
    expect(String(await once(socket, 'message'))).toContain(`${CLOUD}:6080 /?token=1`);
    socket.send('key');
    expect(String((await once(socket, 'message'))[0])).toBe('key');
    socket.terminate();
    await expect(once(open('/missing'), 'open')).rejects.toThrow('400');
  });

  it('survives a cloud and a browser that hang up, and closes the other side', async () => {
    answer = (got) => got.socket.destroy();
    expect((await ask()).status).toBe(502);
    answer = (got, response) => response.write('half', () => got.socket.destroy());
    await expect(ask()).rejects.toThrow(/aborted|hang up/);
    const left = request(localOrigin(horizon), { agent: false }).on('error', () => undefined);
    await new Promise((resolve) => {
      answer = (_, response) => {
        response.on('close', resolve);
        left.destroy();
      };
      left.end();
    });
    await expect.poll(async () => new Promise((resolve) => cloud.getConnections((_, count) => resolve(count)))).toBe(0);
  });

  it("says why a site does not answer, and accepts a spec's own certificate without its CA", async () => {
    const sites = [
      await siteOf('own', CLOUD),
      await siteOf('closed', `${CLOUD}:444`),
      await siteOf('misnamed', 'https://other.test'),
    ] as const;
    const other = await openProxy({ sites, dialer, ca: certificate });
    onTestFinished(other.close);
    expect(await other.problemOf(sites[0])).toBeUndefined();
    expect(await other.problemOf(sites[2])).toContain('does not match');
    const got = await ask({}, { site: sites[1] });
    expect(got.status).toBe(502);
    expect(got.text).toContain('closed does not answer in the lab: connect ECONNREFUSED');
    const stranger = await openProxy({ sites: [], dialer, ca: (await createCa('other', Date.now())).certificate });
    expect(await stranger.problemOf(horizon)).toContain('unable to get local issuer');
  });

  it('names a port that is taken, and frees those that it had opened', async () => {
    const free = await siteOf('free', CLOUD);
    await expect(openProxy({ sites: [free, horizon], dialer, ca: certificate })).rejects.toThrow(
      `port ${horizon.localPort}: it is in use`,
    );
    await expect(ask({}, { site: free })).rejects.toThrow('ECONNREFUSED');
  });

  it.skipIf(!hasChromium)('keeps a page from loading anything at an address that is not forwarded', async () => {
    const browser = await openBrowser();
    onTestFinished(async () => browser.close());
    const reached: unknown[] = [];
    const outside = tcpServer((socket) => void reached.push(socket.destroy()));
    const { localPort } = await siteOf('outside', CLOUD);
    await once(outside.listen(localPort, '127.0.0.1'), 'listening');
    onTestFinished(() => void outside.close());
    reply(200, { 'content-type': 'text/html' });
    const page = await browser.newPage();
    await page.goto(localOrigin(horizon));
    await expect(page.evaluate(`fetch('https://127.0.0.1:${localPort}/')`)).rejects.toThrow('Failed to fetch');
    expect(reached).toEqual([]);
  });

  it.skipIf(!hasChromium)('serves the portal, but not the file that leads a viewer to the real one', async () => {
    const portals = await twoPortals((settings) => ({ ...settings, origin: `${CLOUD}:8443` }));
    onTestFinished(async () => portals[Symbol.asyncDispose]());
    const edge = tlsServer({ cert: certificate, key }, (browser) => {
      const backend = connect(Number(new URL(portals.a.url).port), '127.0.0.1').on('error', () => browser.destroy());
      browser
        .on('error', () => backend.destroy())
        .pipe(backend)
        .pipe(browser);
    }).listen(join(directory, 'portal'));
    onTestFinished(() => void edge.close());
    await listenInside(VIP, 8443, join(directory, 'portal'));
    const portal = await siteOf('portal', `${CLOUD}:8443`);
    onTestFinished((await openProxy({ sites: [portal], dialer, ca: certificate })).close);
    const browser = await openBrowser();
    onTestFinished(async () => browser.close());
    const anna = await visit(browser, localOrigin(portal));
    await anna.logIn('anna', PASSWORD);
    const withheld = anna.page.waitForResponse((got) => got.status() === 403);
    await anna.press(/^Open in an installed viewer/);
    expect(await (await withheld).text()).toContain('would connect to the real portal');
    // The fake console first sends the ID of its instance, as a binary message.
    const [desktop] = portals.cloud.servers;
    const url = `${localOrigin(portal).replace('http', 'ws')}${desktopPath(refOf(desktop), 'screen')}`;
    const first = `new Promise((resolve, reject) => Object.assign(new WebSocket('${url}', 'binary'), {
      onmessage: ({ data }) => data instanceof Blob && resolve(data.text()), onclose: reject }))`;
    expect(await anna.page.evaluate(first)).toContain(desktop.id);
    expect(anna.errors).toEqual([]);
  });

  it('notices when the processes of the lab are killed, and cannot enter a missing namespace', async () => {
    for (const id of await processesInNamespace(names.netnsPath)) process.kill(id, 'SIGKILL');
    await dialer.ended;
    expect((await ask()).status).toBe(502);
    await expect(openDialer(labNames('missing', directory))).rejects.toThrow('cannot enter');
  });
});
