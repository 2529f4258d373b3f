// The TCP sockets that proxies open, each in one spelling, so that they can be compared: lists, ranges of ports, prefixes
// of the family and the many ways to write an address. What is no TCP port (paths, QUIC, descriptors) is left out.
// Manual: HAProxy configuration manual, bind and "Address formats"
import type { HaproxyLine } from '../../formats/haproxy-cfg-read.ts';
import { bindLines } from './listeners.ts';
import type { Proxy } from './proxies.ts';

export interface Socket {
  readonly proxy: Proxy;
  readonly line: HaproxyLine;
  /** As it is written. */
  readonly text: string;
  /** Every address of the host is `0.0.0.0` or `[::]`; a variable stays its name. */
  readonly address: string;
  readonly first: number;
  readonly last: number;
}

const SOCKET =
  /^(?:(?:stream\+)?(?:ipv|tcp|mptcp)(?<family>[46])?@|ip@)?(?<host>[^@/]*):(?<first>\d+)(?:-(?<last>\d+))?$/;

export function socketsOf(proxy: Proxy): readonly Socket[] {
  return bindLines(proxy).flatMap((line) =>
    (line.words[1]?.text ?? '').split(',').flatMap((text) => {
      const { family, host, first, last = first } = SOCKET.exec(text)?.groups ?? {};
      if (host === undefined) return [];
      return [{ proxy, line, text, address: spelling(host, family), first: Number(first), last: Number(last) }];
    }),
  );
}

function spelling(written: string, family: string | undefined): string {
  if (written.includes('$')) return written.replaceAll(/[{}]/g, '');
  const host = written.replaceAll(/[[\]]/g, '').toLowerCase();
  if (host === '' || host === '*' || host === '0') return family === '6' ? '[::]' : '0.0.0.0';
  if (host === 'localhost') return family === '6' ? '[::1]' : '127.0.0.1';
  const url = `http://[${host}]`;
  return host.includes(':') && URL.canParse(url) ? new URL(url).hostname : host;
}
