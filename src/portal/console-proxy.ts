// A WebSocket to one of Nova's console proxies. Without an Origin header Nova checks only the token, which it does after the
// upgrade: a bad token shows as a connection that closes before the console has said anything (nova/console/websocketproxy.py).
import { once } from 'node:events';
import type { Duplex } from 'node:stream';
import { WebSocket, createWebSocketStream } from 'ws';
import { Refusal } from './refusal.ts';

/** A proxy on a dead host must not use up the five seconds in which a screen should be back. */
const HANDSHAKE_MS = 1500;
const LAST_HANDSHAKE_MS = 10_000;

/** The first proxy, which is the nearest, gets a second and longer try. */
export async function openConsole(proxies: readonly string[], token: string, signal: AbortSignal): Promise<Duplex> {
  let failure: unknown = 'no console proxy is configured';
  for (const [index, proxy] of [...proxies, ...proxies.slice(0, 1)].entries()) {
    signal.throwIfAborted();
    const handshakeTimeout = index < proxies.length ? HANDSHAKE_MS : LAST_HANDSHAKE_MS;
    const socket = new WebSocket(`${proxy}/?token=${token}`, 'binary', { handshakeTimeout, perMessageDeflate: false });
    const end = (): void => socket.terminate();
    signal.addEventListener('abort', end, { once: true });
    // Made before the socket opens, so that the greeting is kept. An error before anybody listens must not end the process.
    const stream = createWebSocketStream(socket).on('error', () => undefined);
    socket.on('error', () => undefined);
    try {
      await once(socket, 'open');
      return stream;
    } catch (error) {
      signal.removeEventListener('abort', end);
      failure = error;
    }
  }
  throw new Refusal('no-console', failure);
}
