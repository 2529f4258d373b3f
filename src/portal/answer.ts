// Answers to requests, as values, and how they are written: to an HTTP response, or to the socket of a refused upgrade or tunnel.
import { STATUS_CODES } from 'node:http';
import type { ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { securityHeaders } from '../server/guard.ts';
import type { Refusal } from './refusal.ts';

export interface Answer {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string | string[]>>;
  readonly body?: string | Buffer;
}

export function json(status: number, document: unknown, headers: Answer['headers'] = {}): Answer {
  return { status, headers: { 'content-type': 'application/json', ...headers }, body: JSON.stringify(document) };
}

export function write(response: ServerResponse, { status, headers, body = '' }: Answer): void {
  const length = status === 304 ? {} : { 'content-length': Buffer.byteLength(body) };
  response.writeHead(status, { ...securityHeaders(), ...length, ...headers }).end(body);
}

export function refuseSocket(socket: Duplex, { status }: Refusal): void {
  const challenge = status === 407 ? 'Proxy-Authenticate: Basic realm="desktops"\r\n' : '';
  const head = `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\n${challenge}Content-Length: 0\r\nConnection: close\r\n\r\n`;
  socket.end(head, () => socket.destroy());
}
