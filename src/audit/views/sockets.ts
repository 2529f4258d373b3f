// The TCP sockets that proxies open, each in one spelling, so that they can be compared: lists, ranges of ports, prefixes
// of the family and the many ways to write an address. What is no TCP port (paths, QUIC, descriptors) is left out.
// Manual: HAProxy configuration manual, bind and "Address formats"
import type { HaproxyLine } from '../../formats/haproxy-cfg-read.ts';
import { bindLines, targetsIn } from './listeners.ts';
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

/** Family, host, first and last port. */
const SOCKET = /^(?:(?:stream\+)?(?:ipv|tcp|mptcp)([46])?@|ip@)?([^@/]*):(\d+)(?:-(\d+))?$/;

export function socketsOf(proxy: Proxy): readonly Socket[] {
  const sockets: Socket[] = [];
  for (const line of bindLines(proxy)) {
    for (const text of targetsIn(line.texts[1] ?? '')) {
      const { 1: family, 2: host, 3: first, 4: last = first } = SOCKET.exec(text) ?? [];
      if (host === undefined) continue;
      sockets.push({ proxy, line, text, address: spelling(host, family), first: Number(first), last: Number(last) });
    }
  }
  return sockets;
}

function spelling(written: string, family: string | undefined): string {
  if (/^\d[\d.]+$/.test(written)) return written;
  if (written.includes('$')) return written.replaceAll(/[{}]/g, '');
  const host = written.replaceAll(/[[\]]/g, '').toLowerCase();
  if (host === '' || host === '*' || host === '0') return family === '6' ? '[::]' : '0.0.0.0';
  if (host === 'localhost') return family === '6' ? '[::1]' : '127.0.0.1';
  const url = `http://[${host}]`;
  return host.includes(':') && URL.canParse(url) ? new URL(url).hostname : host;
}
