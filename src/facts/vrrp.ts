// Who speaks VRRP on the networks of the VIPs: adverts are listened to for two seconds on a raw socket, multicast
// and unicast. Keepalived and routers send one per second or more often unless told otherwise.
// Manuals: RFC 9568 (VRRP), raw(7), ip(7) IP_ADD_MEMBERSHIP. IPv4 only: elsewhere nothing is heard.
import program from '#programs/facts/vrrp.pl';
import { quote } from '../remote/shell.ts';
import { deviceWord } from './device.ts';
import type { FactRequest, Gatherer } from './gatherer.ts';
import { END, linesOf, wholeLines } from './gatherer.ts';

export interface VrrpAdvert {
  readonly network: string;
  readonly source: string;
  readonly routerId: number;
}

const LISTEN_SECONDS = 2.2;

const PROGRAM = program.trimEnd();

export const vrrp: Gatherer<readonly VrrpAdvert[]> = {
  read: (request) => ({
    text: `perl - ${LISTEN_SECONDS} ${places(request).join(' ')} <<'PROGRAM' || exit 1\n${PROGRAM}\nPROGRAM\necho ${END}\n`,
    timeout: 15,
  }),
  parse: (output) =>
    linesOf(wholeLines(output), 'advert').map((line) => {
      const [network = '', source = '', id] = line.split(' ');
      return { network, source, routerId: Number(id) };
    }),
};

/** Words of shell. */
function places({ cluster, host }: FactRequest): readonly string[] {
  return [...new Set(cluster.vips.map((vip) => vip.network))].flatMap((network) => {
    const own = host.addresses[network];
    const device = deviceWord(host, network);
    return own === undefined || own.includes(':') || device === undefined
      ? []
      : [[quote(network), device, quote(own)].join(',')];
  });
}
