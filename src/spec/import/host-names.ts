// The names that imported hosts get in the spec.
import { parseAddress } from '../../lib/cidr.ts';
import { plainName } from '../../lib/plain-name.ts';
import type { Role } from '../../model/cluster.ts';
import type { FoundHost } from './found.ts';

const PREFIXES: readonly (readonly [Role, string])[] = [
  ['control', 'ctl'],
  ['network', 'net'],
  ['storage', 'sto'],
  ['compute', 'cmp'],
  ['database', 'db'],
];

/** Their own without the domain, where that leaves a name for each; else by what they do. */
export function hostNames(hosts: readonly FoundHost[]): readonly string[] {
  const used = new Set<string>();
  return hosts.map(({ name = '', roles }) => {
    const own = plainName(parseAddress(name) === undefined && name !== 'localhost' ? (name.split('.')[0] ?? '') : '');
    const prefix = PREFIXES.find(([role]) => roles.includes(role))?.[1] ?? 'srv';
    let chosen = own;
    for (let number = 1; chosen === '' || used.has(chosen); number += 1) chosen = `${prefix}${number}`;
    used.add(chosen);
    return chosen;
  });
}

export function namesWith(hosts: readonly FoundHost[], role: Role): readonly string[] {
  return hostNames(hosts).filter((_, index) => hosts[index]?.roles.includes(role) === true);
}
