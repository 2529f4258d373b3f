// The edit of a spec that adds hosts.
import { parseDocument } from 'yaml';

interface Written {
  readonly hosts: Readonly<Record<string, object>>;
  readonly services?: { readonly swift?: { readonly devices?: Readonly<Record<string, unknown>> } };
}

export function sibling(host: string, digit: number): string {
  return host.replace(/\d$/, String(digit));
}

/** Copies of a host, whose names, addresses and racks end in these digits instead of its own. */
export function withHostsLike(text: string, like: string, digits: readonly number[]): string {
  const document = parseDocument(text);
  const { hosts, services } = document.toJS() as Written;
  for (const digit of digits) {
    const copy = JSON.stringify(hosts[like]).replaceAll(/(?<=\.\d+|"r)\d(?=")/g, String(digit));
    document.setIn(['hosts', sibling(like, digit)], JSON.parse(copy));
    const disks = services?.swift?.devices?.[like];
    if (disks !== undefined)
      document.setIn(['services', 'swift', 'devices', sibling(like, digit)], structuredClone(disks));
  }
  return document.toString();
}
