// Cuts sessions that HAProxy itself leaves where they are:
// - on a server that it found down: those of a frozen process, whose kernel goes on acknowledging. HAProxy's own
//   `on-marked-down shutdown-sessions` cannot be used: up to 3.0.11, Debian 13's, it freezes a session that is just
//   connecting, for as long as the client's timeout (docs/design/0019);
// - of a single-writer backend, on a server that is not the one the stick table names: it was down for a moment and is
//   up again, and two members would be written to and read from at once.
// Only once the server's state, and the writer's name, are a few seconds old: then nobody is connecting to it any more.
// After a reload the same goes for the sessions of the old process, which HAProxy lets finish for up to half an hour.
// Manual: HAProxy management guide, "shutdown sessions server", "show stat", "show table", "Master CLI".
import program from '#programs/haproxy/stale-sessions.pl';
import type { ConfigTree } from '../../formats/config-tree.ts';

export const STALE_SESSIONS_PATH = '/usr/local/lib/hastack/cut-stale-sessions';
export const STALE_SESSIONS_SERVICE = 'hastack-cut-stale-sessions';
const SOCKET = '/run/haproxy/admin.sock';
/** Opened by the options of Debian's unit. */
export const MASTER_SOCKET = '/run/haproxy-master.sock';

export interface GuardedBackend {
  readonly name: string;
  /** Seconds a server's state must have lasted: at least as long as a connection attempt with its retry elsewhere. */
  readonly after: number;
  /** All sessions belong on the server that the backend's stick table names. */
  readonly singleWriter: boolean;
}

export const STALE_SESSIONS_SCRIPT = program;

export function staleSessionsUnit(backends: readonly GuardedBackend[]): ConfigTree {
  const names = backends.map(({ name, after, singleWriter }) => `${name}:${after}${singleWriter ? ':single' : ''}`);
  return {
    Unit: { Description: 'Cut sessions on servers that are down or not the writer', After: 'haproxy.service' },
    Service: {
      ExecStart: [STALE_SESSIONS_PATH, SOCKET, MASTER_SOCKET, ...names].join(' '),
      Restart: 'always',
      RestartSec: '1s',
      NoNewPrivileges: 'yes',
      ProtectSystem: 'strict',
      ProtectHome: 'yes',
      PrivateNetwork: 'yes',
    },
    Install: { WantedBy: 'multi-user.target' },
  };
}
