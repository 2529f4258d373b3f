// What happens to healthy hosts, one thing after the other: lost packets, short cuts in both directions and in one, processors
// with more work than they can do. The host itself ends each of them, so that a short cut is short however slow ssh is.
// Manual: nft(8), timeout(1)
import { sh } from '../../remote/shell.ts';
import type { Fault } from './fault.ts';
import { guardedFault } from './guarded.ts';
import { PRIORITY, TABLE, type NetworkPlace } from './network-faults.ts';

const LOSSY = 'numgen random mod 100 < 10 drop';
const CALM_SECONDS = 3;
const BUSY_SECONDS = 8;
const END = `nft delete table inet ${TABLE} 2>/dev/null || true`;

/** On every network at once: with two links Corosync does not notice one. */
const NETWORKS = [
  { input: LOSSY, output: LOSSY, seconds: 8 },
  { input: 'drop', output: 'drop', seconds: 2 },
  { input: 'drop', output: 'accept', seconds: 2 },
  { input: 'accept', output: 'drop', seconds: 2 },
] as const;

export function disturb(place: NetworkPlace): Fault {
  const chain = (hook: string, spared: string, rule: string): string =>
    `chain ${hook} { type filter hook ${hook} priority ${PRIORITY}; ${spared} ${place.cluster.ssh.port} accept; ${rule}; };`;
  const networks = NETWORKS.flatMap(({ input, output, seconds }) => [
    sh`nft ${`table inet ${TABLE} { ${chain('input', 'iifname lo accept; tcp dport', input)} ${chain('output', 'oifname lo accept; tcp sport', output)} }`} || exit 1`,
    `sleep ${seconds}`,
    END,
    `sleep ${CALM_SECONDS}`,
  ]);
  const busy = `for _ in $(seq $((4 * $(nproc)))); do timeout ${BUSY_SECONDS} sh -c 'while :; do :; done' & done; wait`;
  return guardedFault(place, {
    kind: 'disturbances',
    target: `host/${place.host}`,
    name: 'network',
    inject: [END, ...networks, busy].join('\n'),
    heal: END,
  });
}
