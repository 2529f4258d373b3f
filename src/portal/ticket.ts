// The file for an installed SPICE viewer: it names the portal as HTTPS proxy, with a sealed ticket as the proxy's password.
// A ticket holds the console token of one desktop, so a client never chooses where its tunnel leads. A viewer opens several
// connections with one ticket. Manual: remote-viewer(1), CONNECTION FILE
import type { IncomingMessage } from 'node:http';
import { consoleToken } from './nova.ts';
import type { Server } from './nova.ts';
import type { Portal, User } from './portal.ts';
import type { ProjectSession } from './project-session.ts';
import { Refusal } from './refusal.ts';

export interface Ticket {
  readonly user: User;
  readonly desktop: string;
  readonly projectName: string;
  readonly token: string;
}

const TICKET_MS = 60_000;
/** Only a label in the CONNECT request. */
const SPICE_PORT = 5900;

export async function viewerFile(
  portal: Portal,
  { user, session, server }: { readonly user: User; readonly session: ProjectSession; readonly server: Server },
): Promise<string> {
  if (portal.settings.consoles.spice.length === 0) throw new Refusal('not-found');
  const token = await consoleToken(portal.gate, { session, server, protocol: 'spice' });
  const ticket: Ticket = { user, desktop: server.id, projectName: session.projectName, token };
  const sealed = portal.sealer.seal('ticket', ticket, Math.min(portal.clock.now() + TICKET_MS, user.expires));
  const { hostname, port } = new URL(portal.settings.origin);
  return [
    '[virt-viewer]',
    'type=spice',
    `host=${hostname}`,
    `port=${SPICE_PORT}`,
    `proxy=https://ticket:${sealed}@${hostname}:${port || 443}`,
    // A student names her instance, and her teacher may open the file: the name must not add a line to it.
    `title=${server.name.replaceAll(/[^\p{L}\p{N} ._-]/gu, ' ')}`,
    'delete-this-file=1',
    'toggle-fullscreen=shift+f11',
    'release-cursor=shift+f12',
    '',
  ].join('\n');
}

export function ticketOf(portal: Portal, { headers, url }: IncomingMessage): Ticket {
  const [, basic = ''] = /^Basic (\S+)$/i.exec(headers['proxy-authorization'] ?? '') ?? [];
  const [, sealed] = Buffer.from(basic, 'base64').toString().split(':');
  const ticket = portal.sealer.open('ticket', sealed) as Ticket | undefined;
  if (ticket === undefined || portal.ended.get(ticket.user.session)) throw new Refusal('bad-ticket');
  if (url !== `${new URL(portal.settings.origin).hostname}:${SPICE_PORT}`) throw new Refusal('forbidden');
  return ticket;
}
