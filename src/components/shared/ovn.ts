// Where the OVN databases are and how they are reached: for whoever talks to them (northd, every chassis, Neutron).
// Clients are given all members: they find the leader themselves and go on with another when theirs dies.
// Manual: ovsdb(7), Connection Methods; ovn-nbctl(8).
import type { OptionTable } from '../../formats/config-tree.ts';
import type { ClusterContext } from '../../model/component.ts';
import { sh } from '../../remote/shell.ts';

const TLS = '/etc/hastack/tls';

/**
 * Milliseconds without a word after which either side asks whether the other lives; after as long again it is given
 * up. So a member that lost power is left after 10 to 20 s, and the lock of a northd that died with it is free.
 */
export const PROBE_INTERVAL_MS = 10_000;

export const OVN_DATABASES = {
  nb: { port: 6641, raftPort: 6643, schema: 'OVN_Northbound', file: '/var/lib/ovn/ovnnb_db.db' },
  sb: { port: 6642, raftPort: 6644, schema: 'OVN_Southbound', file: '/var/lib/ovn/ovnsb_db.db' },
} as const;

export type OvnDatabase = keyof typeof OVN_DATABASES;
export const OVN_DATABASE_NAMES = ['nb', 'sb'] as const satisfies readonly OvnDatabase[];

/** `ssl:10.10.10.11:6641,ssl:10.10.10.12:6641,…` */
export function ovnRemote(ctx: ClusterContext, database: OvnDatabase, first?: string): string {
  return [...ctx.members('ovn-central'), ...ctx.members('ovn-mirrored')]
    .toSorted((a, b) => Number(b.name === first) - Number(a.name === first))
    .map((host) => `ssl:${bracketed(ctx.addressOf(host.name, 'internal'))}:${OVN_DATABASES[database].port}`)
    .join(',');
}

/** Files of a certificate that a component asked for. */
export function tlsFiles(name: string): { readonly key: string; readonly certificate: string; readonly ca: string } {
  return { key: `${TLS}/${name}.key`, certificate: `${TLS}/${name}.crt`, ca: `${TLS}/ca.crt` };
}

/** `[ovn]` of Neutron and Octavia, with the certificate of this name. */
export function ovnClientOptions(ctx: ClusterContext, name: string, first?: string): OptionTable {
  const { key, certificate, ca } = tlsFiles(name);
  return {
    ovn_nb_connection: ovnRemote(ctx, 'nb', first),
    ovn_nb_private_key: key,
    ovn_nb_certificate: certificate,
    ovn_nb_ca_cert: ca,
    ovn_sb_connection: ovnRemote(ctx, 'sb', first),
    ovn_sb_private_key: key,
    ovn_sb_certificate: certificate,
    ovn_sb_ca_cert: ca,
    // A database server that lost power: its connection is given up after 10 to 20 s, not 60 to 120.
    ovsdb_probe_interval: PROBE_INTERVAL_MS,
  };
}

/** Options of ovn-nbctl, ovn-sbctl and ovsdb-client, as shell words. */
export function tlsOptions(name: string): string {
  const { key, certificate, ca } = tlsFiles(name);
  return sh`-p ${key} -c ${certificate} -C ${ca}`;
}

export function bracketed(address: string): string {
  return address.includes(':') ? `[${address}]` : address;
}
