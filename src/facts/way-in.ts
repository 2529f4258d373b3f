// What of a host's network nobody may take away: the interface by which ssh reaches it, the one of the default route,
// and every address. Addresses and routes that routers hand out by themselves (IPv6 autoconfiguration) count only when
// ssh comes by them; what is a port of a bridge or bond already carries nothing.
// Source: ip-address(8), ip-route(8), ssh(1).
import program from '#programs/facts/way-in.sh';
import { fill } from '../lib/fill.ts';
import { SSH_CONNECTION } from '../remote/ssh-connection.ts';
import type { Gatherer } from './gatherer.ts';
import { END, linesOf, wholeLines } from './gatherer.ts';

export interface CarriedBy {
  readonly interface: string;
  /** `10.10.1.11/24` */
  readonly addresses: readonly string[];
  readonly defaultRoute: boolean;
  /** The connection of ssh over which this was read. */
  readonly ssh: boolean;
}

/** An interface that becomes a port of a bridge. */
export interface BridgePort {
  readonly interface: string;
  readonly bridge: string;
  /** Its name in the spec. */
  readonly network: string;
}

const SCRIPT = fill(program, { SSH_CONNECTION, END });

export const wayIn = {
  read: () => ({ text: SCRIPT, timeout: 10 }),
  parse(output: string): readonly CarriedBy[] {
    const lines = wholeLines(output);
    const [addresses, routes, ssh] = ['address', 'default', 'ssh'].map((word) => linesOf(lines, word));
    const names = new Set(lines.map((line) => line.split(' ')[1] ?? ''));
    return [...names].map((name) => ({
      interface: name,
      addresses: (addresses ?? []).flatMap((line) =>
        line.startsWith(`${name} `) ? [line.slice(name.length + 1)] : [],
      ),
      defaultRoute: routes?.includes(name) === true,
      ssh: ssh?.includes(name) === true,
    }));
  },
} satisfies Gatherer<readonly CarriedBy[]>;
