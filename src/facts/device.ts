// The interface on which a host is asked about a network, as a word of shell.
import type { Host } from '../model/cluster.ts';
import { quote, sh } from '../remote/shell.ts';

/** Until hastack has configured the links of a host, its address is on another interface, or on none. */
export function deviceWord({ interfaces, addresses, links }: Host, network: string): string | undefined {
  const [device, address] = [interfaces[network], addresses[network]];
  if (device === undefined || address === undefined) return undefined;
  if (links === undefined) return quote(device);
  return `"$(${sh`ip -o address show to ${address}`} | awk '{ print $2; exit }' | grep . || ${sh`echo ${device}`})"`;
}
