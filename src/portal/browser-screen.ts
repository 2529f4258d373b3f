// A screen in the browser: its WebSocket is joined to Nova's VNC proxy with a fresh console token.
// A text message each second tells the page who else is there, and that the connection is alive.
import { WebSocketServer, createWebSocketStream } from 'ws';
import type { WebSocket } from 'ws';
import type { ScreenNotice } from '../model/portal.ts';
import { openConsole } from './console-proxy.ts';
import { requireLogin } from './login.ts';
import { consoleToken, readDesktop } from './nova.ts';
import type { Server } from './nova.ts';
import { viewersOf } from './peers.ts';
import { secondsLeft } from './portal.ts';
import type { Portal } from './portal.ts';
import { projectSession } from './project-session.ts';
import type { ProjectSession } from './project-session.ts';
import { Refusal } from './refusal.ts';
import { Relay } from './relay.ts';
import type { Client } from './relay.ts';
import { desktopRoute, requireOwnOrigin } from './request.ts';

/** Browsers answer pings also in a background tab. */
const MOST_UNANSWERED_PINGS = 30;

export function serveScreen(portal: Portal, client: Client): void {
  const relay = new Relay(portal, 'vnc', client);
  connect(portal, client, relay).catch((error: unknown) => relay.failed(error));
}

async function connect(portal: Portal, client: Client, relay: Relay): Promise<void> {
  const route = desktopRoute(client.request);
  if (route?.part !== 'screen') throw new Refusal('not-found');
  requireOwnOrigin(portal, client.request);
  const login = requireLogin(portal, client.request);
  relay.claim(login.user, route.id);
  const turn = relay.queue(login.user);
  const read = async (): Promise<readonly [ProjectSession, Server]> => {
    const opened = await projectSession(portal, login, route.project);
    return [opened, await readDesktop(opened, route.id)];
  };
  const [session, server] = await portal.screenReads(login.user.id, () => relay.signal.aborted, read);
  portal.screens.touch(server.id);
  const token = await consoleToken(portal.gate, { session, server, protocol: 'vnc', turn });
  const console = await openConsole(portal.settings.consoles.vnc, token, relay.signal);
  const greeting = await relay.greeting(console);
  relay.accept();
  upgrade(client, (browser) => {
    const stream = createWebSocketStream(browser);
    stream.on('error', () => relay.close('client lost'));
    for (const event of ['error', 'end']) console.on(event, () => relay.close('console closed'));
    stream.write(greeting);
    stream.pipe(console).pipe(stream);
    const notice = (): ScreenNotice => ({
      others: viewersOf(portal, route.id, login.user.id),
      secondsLeft: secondsLeft(portal, login.user),
    });
    relay.opened(session.projectName, heartbeat(browser, notice, relay));
  });
}

/** A malformed handshake is answered and closed by ws, and `then` is not called. */
function upgrade({ request, socket, head }: Client, then: (browser: WebSocket) => void): void {
  // noVNC sends at most 10 KiB in a message.
  const server = new WebSocketServer({ noServer: true, clientTracking: false, maxPayload: 64 * 1024 });
  server.handleUpgrade(request, socket, head, then);
}

function heartbeat(browser: WebSocket, notice: () => ScreenNotice, relay: Relay): () => void {
  let unanswered = 0;
  browser.on('pong', () => (unanswered = 0));
  return () => {
    if (++unanswered > MOST_UNANSWERED_PINGS) return relay.close('client silent');
    browser.ping();
    browser.send(JSON.stringify(notice()));
  };
}
