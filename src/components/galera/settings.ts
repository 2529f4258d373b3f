// The settings of the programs on a Galera member (check.py, gate.sh, rejoin.sh), rendered to /etc/hastack/galera.conf.
// `recover` shares their timeouts.
import type { ConfigTree } from '../../formats/config-tree.ts';
import { ALL_MARKS, MARK } from './formation.ts';
import { HANDS_OFF, POSITION, RECOVERY_SECONDS } from './position.ts';

export const CHECK_PORT = 9200;

/** Members that reconnect merge into a Primary component within this time, or never. Measured: 3 to 7 s. */
export const SETTLE_SECONDS = 15;
/** A server that does not answer may only be slow. */
export const SILENT_SECONDS = 60;
/** How long a non-Primary member gets to merge into a Primary component that it can reach. */
const OUTSIDE_SECONDS = 60;
/** A non-Primary server can hang in its shutdown. InnoDB survives the SIGKILL that follows. */
const STOP_SECONDS = 20;

/** The state that rejoin.sh publishes to the other members. */
export const STATE = '/run/hastack/galera-state';
/** The condition that rejoin.sh is timing, and the uptime at which it began. */
export const SINCE = '/run/hastack/galera-since';

/** `members`: the addresses of all checks in spec order, which breaks ties; `own` is one of them. */
export function programSettings(members: readonly string[], own: string): ConfigTree {
  const peers = members.filter((member) => member !== own);
  const addresses = { MEMBERS: members.join(' '), PEERS: peers.join(' '), OWN: own, CHECK_PORT };
  const paths = { DATA: '/var/lib/mysql', MARK, MARKS: ALL_MARKS.join(' '), POSITION, HANDS_OFF, STATE, SINCE };
  const timeouts = { SETTLE_SECONDS, SILENT_SECONDS, OUTSIDE_SECONDS, STOP_SECONDS, RECOVERY_SECONDS };
  return { '': { ...addresses, ...paths, ...timeouts } };
}
