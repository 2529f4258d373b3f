// The HTTP server of the console: who is let in, which page or route answers, and how errors are said. It listens where it is
// told and nowhere else. Bodies are small and JSON; every answer carries the headers of guard.ts.
import { createServer as createHttpServer } from 'node:http';
import type { IncomingMessage, RequestListener, Server, ServerResponse } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import type { Server as NetServer } from 'node:net';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { HastackError } from '../model/error.ts';
import type { ErrorCode } from '../model/error.ts';
import { mayDo } from './access.ts';
import type { Access, Password, PasswordTrouble, Visitor } from './access.ts';
import { isForeign, refusalOf, REPORT_HEADERS, securityHeaders } from './guard.ts';
import type { Asset } from './scripts.ts';
import { enteredPage, LOG_IN_STYLE_HASH, logInPage } from './pages.ts';
import type { LogInTrouble } from './pages.ts';
import type { Place } from './place.ts';
import type { Route, StreamRoute } from './route.ts';

const compressed = promisify(gzip);
const BODY_LIMIT = 64 * 1024;
/** Smaller answers cost more to compress than to send. */
const WORTH_COMPRESSING = 2048;

/** In the file system. */
interface Socket {
  readonly socket: string;
}

export interface ServerOptions {
  readonly listen: Place | Socket;
  readonly tls?: { readonly certificate: string; readonly key: string };
  /** Browsers may ask for it by this name or address. */
  readonly isOurs: (name: string) => boolean;
  readonly access: Access;
  /** Absent: only links let in. */
  readonly checkPassword?: (given: Password) => Promise<Visitor | PasswordTrouble>;
  readonly routes: readonly Route[];
  /** Script and style of the pages. */
  readonly assets: readonly Asset[];
  /** The page that the scripts fill. */
  readonly shell: (visitor: Visitor) => string;
  /** The page of a drill's report: it brings its own style and script. */
  readonly report: (id: string) => string | undefined;
  readonly description: () => unknown;
  /** Told when somebody was let in, without a `user` by a link, and of errors that are bugs. */
  readonly on: { entered(role: Visitor['role'], from: string, user?: string): void; failed(error: unknown): void };
}

export interface RunningServer {
  readonly port: number;
  close(): Promise<void>;
}

export async function startServer(options: ServerOptions): Promise<RunningServer> {
  const { listen, tls } = options;
  const answer: RequestListener = (request, response) => {
    new Answering(options, request, response).answer().catch((error: unknown) => {
      options.on.failed(error);
      response.destroy();
    });
  };
  const server: Server =
    tls === undefined ? createHttpServer(answer) : createHttpsServer({ cert: tls.certificate, key: tls.key }, answer);
  await listening(server, listen);
  const address = server.address();
  return {
    port: typeof address === 'object' ? (address?.port ?? 0) : 0,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}

/** Resolves when it does; rejects with what stands in the way. */
export async function listening(server: NetServer, place: Place | Socket): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => reject(cannotListen(error, place)));
    if ('socket' in place) server.listen(place.socket, resolve);
    else server.listen(place.port, place.address, resolve);
  });
}

function cannotListen(error: NodeJS.ErrnoException, place: Place | Socket): HastackError {
  const reasons: Readonly<Record<string, string>> = {
    EADDRINUSE: 'another program listens there',
    EACCES: 'this user may not listen there',
    EADDRNOTAVAIL: 'this machine does not have that address',
  };
  return new HastackError({
    code: 'environment',
    message: `cannot listen on ${'socket' in place ? place.socket : `${place.address} port ${place.port}`}: ${reasons[error.code ?? ''] ?? error.message}`,
    hint: 'give another place: --listen ADDRESS:PORT',
    cause: error,
  });
}

class Answering {
  readonly #options: ServerOptions;
  readonly #request: IncomingMessage;
  readonly #response: ServerResponse;
  readonly #url: URL;

  constructor(options: ServerOptions, request: IncomingMessage, response: ServerResponse) {
    this.#options = options;
    this.#request = request;
    this.#response = response;
    this.#url = new URL(request.url?.startsWith('/') === true ? `http://here${request.url}` : 'http://here/');
  }

  async answer(): Promise<void> {
    try {
      await this.#dispatch();
    } catch (error) {
      if (error instanceof HastackError) return this.#error(STATUS[error.code], error.message, error.hint);
      this.#options.on.failed(error);
      return this.#error(500, 'the console made a mistake', 'its terminal says more');
    }
  }

  async #dispatch(): Promise<void> {
    const scheme = this.#options.tls === undefined ? 'http' : 'https';
    const refusal = refusalOf(this.#request, { isOurs: this.#options.isOurs, scheme });
    if (refusal !== undefined)
      return this.#error(refusal.status, refusal.message, 'use the address that hastack printed');
    const path = this.#url.pathname;
    if (path === '/log-in') return this.#logIn();
    const visitor = this.#visitor();
    if (visitor === undefined) {
      if (path.startsWith('/api/')) return this.#error(401, 'log in first', 'open the link that hastack printed');
      return this.#logInPage(401);
    }
    if (path.startsWith('/api/')) return this.#api(path, visitor);
    return this.#page(path, visitor);
  }

  async #logIn(): Promise<void> {
    const { access, checkPassword, on } = this.#options;
    const from = this.#request.socket.remoteAddress ?? '';
    const form = new URLSearchParams(this.#request.method === 'POST' ? await this.#body() : '');
    const token = form.get('token') ?? this.#url.searchParams.get('token');
    const given = passwordIn(form);
    let entry;
    // Whoever has only the text of a link pastes all of it.
    if (token !== null) entry = access.enter(token.trim().replace(/^.*token=/, ''), from);
    else if (given === undefined || checkPassword === undefined) return this.#logInPage(200);
    else entry = await access.enterAs(from, async () => checkPassword(given));
    if (typeof entry === 'string') return this.#logInPage(TURNED_AWAY[entry], entry);
    on.entered(entry.role, from, entry.name);
    const secure = this.#options.tls === undefined ? '' : '; Secure';
    const cookie = `${this.#cookieName()}=${entry.session}; Path=/; HttpOnly; SameSite=Strict${secure}`;
    return this.#send(200, { type: HTML, text: enteredPage(), headers: { 'set-cookie': cookie } });
  }

  async #api(path: string, visitor: Visitor): Promise<void> {
    if (isForeign(this.#request)) return this.#error(403, 'only pages of this console may ask that', 'log in here');
    if (path === '/api/openapi.json') return this.#json(200, this.#options.description());
    const here = this.#options.routes.filter((route) => route.path === path);
    const route = here.find(({ method }) => method === this.#request.method);
    if (here.length === 0) return this.#error(404, `there is no ${path}`, 'see /api/openapi.json');
    if (route === undefined)
      return this.#error(405, `${path} takes ${here.map(({ method }) => method).join(', ')}`, '');
    if (!mayDo(visitor, route.role))
      return this.#error(403, 'you may look, and not act', 'ask for a link with the role act');
    if ('open' in route) return this.#stream(route);
    const input = route.method === 'POST' ? jsonOf(await this.#body()) : Object.fromEntries(this.#url.searchParams);
    return this.#json(200, await route.call(input, visitor));
  }

  async #page(path: string, visitor: Visitor): Promise<void> {
    const { assets, shell } = this.#options;
    if (path === '/') return this.#send(200, { type: HTML, text: shell(visitor) });
    const asset = assets.find((each) => each.path === path);
    const forEver = { 'cache-control': 'private, max-age=31536000, immutable' };
    if (asset !== undefined) return this.#send(200, { ...asset, headers: forEver });
    const report = path.startsWith('/reports/') ? this.#options.report(path.slice('/reports/'.length)) : undefined;
    if (report !== undefined) return this.#send(200, { type: HTML, text: report, headers: REPORT_HEADERS });
    return this.#error(404, 'there is no such page', 'begin at /');
  }

  async #stream({ open }: StreamRoute): Promise<void> {
    this.#response.writeHead(200, { ...securityHeaders(), 'content-type': 'text/event-stream' });
    const close = open((event, data) => {
      // Who does not read for long is let go: his browser comes back by itself.
      if (this.#response.writableLength > 8 * 1024 * 1024) this.#response.destroy();
      else if (this.#visitor() === undefined) this.#response.destroy();
      else this.#response.write(`event: ${event}\ndata: ${data}\n\n`);
    });
    this.#response.once('close', close);
  }

  async #logInPage(status: number, trouble?: LogInTrouble): Promise<void> {
    const passwords = this.#options.checkPassword !== undefined;
    const text = logInPage(this.#request.headers['accept-language'], { trouble, passwords });
    return this.#send(status, { type: HTML, text, headers: securityHeaders([LOG_IN_STYLE_HASH]) });
  }

  async #error(status: number, message: string, hint: string): Promise<void> {
    return this.#json(status, { error: { message, hint } });
  }

  async #json(status: number, value: unknown): Promise<void> {
    return this.#send(status, { type: 'application/json; charset=utf-8', text: JSON.stringify(value) });
  }

  async #send(status: number, { type, text, headers = {} }: Content): Promise<void> {
    const wanted = /\bgzip\b/.test(this.#request.headers['accept-encoding']?.toString() ?? '');
    const pack = wanted && text.length > WORTH_COMPRESSING;
    const body = pack ? await compressed(text) : Buffer.from(text);
    const encoding = pack ? { 'content-encoding': 'gzip' } : {};
    this.#response.writeHead(status, {
      ...securityHeaders(),
      ...headers,
      ...encoding,
      'content-type': type,
      'content-length': body.length,
    });
    this.#response.end(this.#request.method === 'HEAD' ? undefined : body);
  }

  async #body(): Promise<string> {
    const chunks: Buffer[] = [];
    let size = 0;
    for await (const chunk of this.#request as AsyncIterable<Buffer>) {
      size += chunk.length;
      if (size > BODY_LIMIT) throw tooLarge();
      chunks.push(chunk);
    }
    return Buffer.concat(chunks).toString('utf8');
  }

  /** Cookies do not know ports: two consoles on one machine would take each other's. */
  #cookieName(): string {
    const [, port = 'usual'] = /:(\d+)$/.exec(this.#request.headers.host ?? '') ?? [];
    return `hastack-${port}`;
  }

  #visitor(): Visitor | undefined {
    const start = `${this.#cookieName()}=`;
    const all = (this.#request.headers.cookie ?? '').split(/; */);
    return this.#options.access.visitor(all.find((each) => each.startsWith(start))?.slice(start.length) ?? '');
  }
}

interface Content {
  readonly type: string;
  readonly text: string;
  readonly headers?: Readonly<Record<string, string>>;
}

const HTML = 'text/html; charset=utf-8';

const TURNED_AWAY: Readonly<Record<LogInTrouble, number>> = { unknown: 403, wrong: 403, 'too-many': 429, silent: 503 };

const STATUS: Readonly<Record<ErrorCode, number>> = {
  usage: 400,
  'spec-invalid': 409,
  unreachable: 503,
  'apply-failed': 500,
  'recover-needed': 409,
  'lock-held': 409,
  environment: 500,
  refused: 409,
  interrupted: 503,
};

function passwordIn(form: URLSearchParams): Password | undefined {
  const [user, domain, password] = [form.get('user'), form.get('domain'), form.get('password')];
  return user === null || password === null ? undefined : { user, domain: domain ?? 'Default', password };
}

function tooLarge(): HastackError {
  return new HastackError({ code: 'usage', message: 'that is too much text', hint: 'send less at once' });
}

function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new HastackError({ code: 'usage', message: 'the body is not JSON', hint: 'send a JSON object' });
  }
}
