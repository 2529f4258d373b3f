// Which hosts answer over which network, with small packets and with packets as large as the network's MTU.
// ICMP echoes that may not be fragmented, sent with perl on a raw socket bound to the interface that has the address: ping need not be
// installed. All targets at once, three tries. Manuals: raw(7), ip(7) IP_MTU_DISCOVER, RFC 792, RFC 4443.
import program from '#programs/facts/reach.pl';
import { sh } from '../remote/shell.ts';
import type { FactRequest, Gatherer } from './gatherer.ts';
import { END, linesOf, wholeLines } from './gatherer.ts';

export interface ReachFacts {
  readonly network: string;
  /** Address that was asked. */
  readonly address: string;
  /** A small packet comes back. */
  readonly answers: boolean;
  /** A packet of the network's MTU comes back; `too-long`: it does not even leave this host. */
  readonly full: 'answers' | 'silent' | 'too-long';
}

const PROGRAM = program.trimEnd();

export const reach: Gatherer<readonly ReachFacts[]> = {
  read: (request) => ({
    text: `${sh`perl - ${targets(request)}`} <<'PROGRAM' || exit 1\n${PROGRAM}\nPROGRAM\necho ${END}\n`,
    timeout: 20,
  }),
  parse: (output) =>
    linesOf(wholeLines(output), 'reach').map((line) => {
      const [network = '', address = '', small, full] = line.split(' ');
      return {
        network,
        address,
        answers: small === 'answers',
        full: full === 'answers' || full === 'too-long' ? full : 'silent',
      };
    }),
};

/** `network,interface,own address,their address,MTU` */
function targets({ cluster, host }: FactRequest): readonly string[] {
  return cluster.networks.flatMap(({ name, mtu }) => {
    const own = host.addresses[name];
    const device = host.interfaces[name];
    if (own === undefined || device === undefined) return [];
    return cluster.hosts.flatMap((other) => {
      const address = other.addresses[name];
      return other.name === host.name || address === undefined ? [] : [[name, device, own, address, mtu].join(',')];
    });
  });
}
