// The reverse proxy of `lab open`: one HTTP port on loopback for each site, with WebSockets. A port leads to its site's VIP and
// nowhere else, over TLS that is verified with the lab's CA. Each request has its own connection, so it follows a VIP that moved.
// A site that does not answer gives 502 with the cause.
import { once } from 'node:events';
import { createServer, request as httpRequest } from 'node:http';
import type { ClientRequest, IncomingMessage, Server, ServerResponse } from 'node:http';
import { isIP } from 'node:net';
import type { Duplex } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { connect, createSecureContext } from 'node:tls';
import type { SecureContext } from 'node:tls';
import { HastackError } from '../model/error.ts';
import type { Dialer } from './open-dialer.ts';
import {
  LOOPBACK,
  answerHeaders,
  hasLinks,
  leadsOutside,
  localLinks,
  localOrigin,
  ownHostname,
  requestHeaders,
} from './open-rewrite.ts';
import type { Site, Visit } from './open-rewrite.ts';

export interface ProxyOptions {
  readonly sites: readonly Site[];
  readonly dialer: Dialer;
  /** PEM: the lab's CA, and the spec's own certificate, which is trusted whoever issued it. */
  readonly ca: string;
}

export interface Proxy {
  /** Why a site does not complete a TLS handshake; undefined if it does. */
  readonly problemOf: (site: Site) => Promise<string | undefined>;
  readonly close: () => void;
}

interface Route extends ProxyOptions {
  readonly site: Site;
  readonly trust: SecureContext;
}

/** HAProxy's handshake takes milliseconds; this only ends one with a twin that lost power. */
const HANDSHAKE_MS = 30_000;

class Forbidden extends Error {}

export async function openProxy(options: ProxyOptions): Promise<Proxy> {
  const trust = createSecureContext({ ca: options.ca, allowPartialTrustChain: true });
  const sockets = new Set<Duplex>();
  const servers: Server[] = [];
  const close = (): void => {
    for (const server of servers) server.close();
    for (const socket of sockets) socket.destroy();
  };
  for (const site of options.sites) {
    const server = serverOf({ ...options, site, trust });
    servers.push(server);
    server.on('connection', (socket) => sockets.add(socket.on('close', () => sockets.delete(socket))));
    await once(server.listen(site.localPort, LOOPBACK), 'listening').catch((cause: NodeJS.ErrnoException) => {
      close();
      throw new HastackError({
        code: 'environment',
        message: `cannot listen on ${LOOPBACK} port ${site.localPort}: ${cause.code === 'EADDRINUSE' ? 'it is in use' : cause.message}`,
        hint: 'stop the other `hastack lab open` if one is running, or choose other ports with --port',
        cause,
      });
    });
  }
  const problemOf = async (site: Site): Promise<string | undefined> =>
    secureSocket({ ...options, site, trust }).then(
      (socket) => void socket.destroy(),
      (error: Error) => error.message,
    );
  return { problemOf, close };
}

function serverOf(route: Route): Server {
  // No limit on a request's duration: images are uploaded through Horizon.
  const server = createServer({ requestTimeout: 0 }, (request, response) => {
    forward(route, request, response).catch((error: Error) => {
      if (response.headersSent) return void response.destroy();
      const { status, text } = failure(route.site, error);
      response.writeHead(status, { 'content-type': 'text/plain', 'x-content-type-options': 'nosniff' }).end(text);
    });
  });
  return server.on('upgrade', (request, browser, head) => {
    browser.on('error', () => browser.destroy());
    browser.unshift(head);
    tunnel(route, request, browser).catch((error: Error) => hangUp(browser, failure(route.site, error).status));
  });
}

async function forward(route: Route, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const visit = admit(route, request);
  const outgoing = await send(route, visit, request);
  if (response.destroyed) return void outgoing.destroy();
  response.on('close', () => outgoing.destroy());
  const [answer] = (await once(request.pipe(outgoing), 'response')) as [IncomingMessage];
  const refusal = leadsOutside(visit, answer.headers);
  if (refusal !== undefined) throw new Forbidden(refusal);
  const [status, headers] = [answer.statusCode ?? 502, answerHeaders(visit, answer.headers)];
  if (!hasLinks(answer.headers) || request.method === 'HEAD')
    return pipeline(answer, response.writeHead(status, headers));
  // Latin-1 keeps every byte, whatever the page's encoding.
  const body = Buffer.from(localLinks(visit, (await buffer(answer)).toString('latin1')), 'latin1');
  response.writeHead(status, { ...headers, 'content-length': String(body.length) }).end(body);
}

async function tunnel(route: Route, request: IncomingMessage, browser: Duplex): Promise<void> {
  const outgoing = await send(route, admit(route, request), request);
  if (browser.destroyed) return void outgoing.destroy();
  browser.on('close', () => outgoing.destroy());
  outgoing.on('error', () => hangUp(browser, 502));
  outgoing.on('response', ({ statusCode = 502 }) => hangUp(browser, statusCode));
  outgoing.on('upgrade', ({ headers }, cloud, head) => {
    const lines = Object.entries(headers).map(([name, value]) => `${name}: ${String(value)}\r\n`);
    browser.write(`HTTP/1.1 101 Switching Protocols\r\n${lines.join('')}\r\n`);
    browser.write(head);
    // On an error, pipeline destroys both sockets.
    void Promise.allSettled([pipeline(browser, cloud), pipeline(cloud, browser)]);
  });
  outgoing.end();
}

function admit({ site, sites }: Route, { headers, url }: IncomingMessage): Visit {
  const hostname = ownHostname(site, headers);
  if (hostname !== undefined && url?.startsWith('/') === true) return { site, sites, hostname };
  throw new Forbidden(`Open this page as ${localOrigin(site)}/. With ssh -L, use the same port number on both ends.`);
}

async function send(route: Route, visit: Visit, { method, url, headers }: IncomingMessage): Promise<ClientRequest> {
  const socket = await secureSocket(route);
  const options = { method, path: url, headers: requestHeaders(visit, headers), createConnection: () => socket };
  // A late error, after the answer began, also fails the answer's stream.
  return httpRequest(options).on('error', () => socket.destroy());
}

async function secureSocket({ site, dialer, trust }: Route): Promise<Duplex> {
  const url = new URL(site.origin);
  const host = url.hostname.replaceAll(/[[\]]/g, '');
  const plain = await dialer.connect(site.address, Number(url.port || 443));
  const socket = connect({ socket: plain, host, secureContext: trust, ...(isIP(host) === 0 && { servername: host }) });
  socket.setTimeout(HANDSHAKE_MS, () => socket.destroy(new Error('TLS handshake timed out')));
  await once(socket, 'secureConnect');
  return socket.setTimeout(0).setNoDelay(true);
}

function failure({ name }: Site, error: Error): { readonly status: number; readonly text: string } {
  return error instanceof Forbidden
    ? { status: 403, text: `${error.message}\n` }
    : { status: 502, text: `${name} does not answer in the lab: ${error.message}\nSee hastack status --lab.\n` };
}

function hangUp(browser: Duplex, status: number): void {
  browser.end(`HTTP/1.1 ${status} Not Upgraded\r\nconnection: close\r\n\r\n`, () => browser.destroy());
}
