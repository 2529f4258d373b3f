// MariaDB's option file for a Galera member. Timers come from measurements; a comment names each.
// Manual: https://mariadb.com/kb/en/galera-cluster-system-variables/ and wsrep_provider_options.
import { hostsWithRole, serviceHosts } from '../../model/cluster.ts';
import type { Cluster } from '../../model/cluster.ts';
import type { HostContext } from '../../model/component.ts';
import type { ConfigTree, OptionTable } from '../../formats/config-tree.ts';
import { writeProviderOptions } from '../../formats/wsrep-provider-options.ts';
import { serverOptions } from '../shared/mariadb.ts';
import { TLS_DIRECTORY } from '../oslo/sections.ts';
import { ownVip } from '../shared/vips.ts';
import { endpoint, preferredWriter } from './endpoint.ts';

/** Where members reach each other. */
export const GALERA_PORT = 4567;

/** Galera's failure detection, seconds. The failure rule reads the same numbers. */
const EVS = {
  /** Measured: writes stop for 2.5 s (median) when a host dies, 6.3 s with Galera's default of 5. */
  suspect: 2,
  inactive: 6,
  checkPeriod: 0.5,
  keepalive: 0.5,
  /** The default of 1 s is a whole step of the eviction; 0.3 s saves it and shortens rejoins. */
  joinRetrans: 0.3,
};

/**
 * Hosts that also run instances stall for seconds under load, and evicting a stalled member can cost the quorum. They
 * get Galera's default timeouts (docs/design/0036).
 */
export function evsTimers(cluster: Cluster): typeof EVS {
  const members = serviceHosts(cluster, 'galera');
  const hyperconverged = hostsWithRole(cluster, 'compute').some(({ name }) => members.includes(name));
  return hyperconverged ? { ...EVS, suspect: 5, inactive: 15 } : EVS;
}

export function galeraConf(ctx: HostContext): ConfigTree {
  const address = ctx.address('replication');
  const members = ctx.members('galera').map((host) => ctx.addressOf(host.name, 'replication'));
  const own = ownVip(ctx, 'galera');
  return {
    mariadbd: {
      'bind-address': [ctx.address('internal'), ...(own === undefined ? [] : [own.address])].join(),
      binlog_format: 'ROW',
      default_storage_engine: 'InnoDB',
      innodb_autoinc_lock_mode: 2,
      ...serverOptions(ctx, 'galera'),
    },
    galera: {
      wsrep_on: 'ON',
      wsrep_provider: '/usr/lib/galera/libgalera_smm.so',
      wsrep_cluster_name: ctx.cluster.name,
      wsrep_cluster_address: `gcomm://${members.join(',')}`,
      wsrep_node_name: ctx.host.name,
      wsrep_node_address: address,
      // Galera would take the whole list of bind-address for one address.
      ...(own === undefined ? {} : { wsrep_node_incoming_address: `${ctx.address('internal')}:${endpoint.port}` }),
      wsrep_sst_method: 'mariabackup',
      ...donors(ctx),
      // The mysql system account over the local socket: no password to keep.
      wsrep_sst_auth: 'mysql:',
      wsrep_provider_options: providerOptions(
        address,
        Number(ctx.options('galera')['gcache'] ?? 1024),
        evsTimers(ctx.cluster),
      ),
    },
    sst: {
      encrypt: 3,
      tca: `${TLS_DIRECTORY}/ca.crt`,
      tcert: `${TLS_DIRECTORY}/galera.crt`,
      tkey: `${TLS_DIRECTORY}/galera.key`,
    },
  };
}

/**
 * Who gives a full copy. A donor's commits wait while the backup ends, so the writer is the last choice: that is what the
 * comma at the end means. Source: Galera manual, wsrep_sst_donor; MariaDB manual, BACKUP STAGE.
 */
function donors(ctx: HostContext): OptionTable {
  const names = ctx.members('galera').map(({ name }) => name);
  const others = names.filter((name) => name !== ctx.host.name && name !== preferredWriter(ctx));
  return others.length === 0 ? {} : { wsrep_sst_donor: `${others.join(',')},` };
}

function providerOptions(address: string, gcache: number, evs: typeof EVS): string {
  return writeProviderOptions({
    'gmcast.listen_addr': `ssl://${address}:${GALERA_PORT}`,
    'socket.ssl': 'yes',
    'socket.ssl_ca': `${TLS_DIRECTORY}/ca.crt`,
    'socket.ssl_cert': `${TLS_DIRECTORY}/galera.crt`,
    'socket.ssl_key': `${TLS_DIRECTORY}/galera.key`,
    // Writes of an hour or two: a host that reboots comes back by IST, not by a full copy.
    'gcache.size': `${gcache}M`,
    'evs.suspect_timeout': `PT${evs.suspect}S`,
    'evs.inactive_timeout': `PT${evs.inactive}S`,
    'evs.inactive_check_period': `PT${evs.checkPeriod}S`,
    'evs.keepalive_period': `PT${evs.keepalive}S`,
    'evs.join_retrans_period': `PT${evs.joinRetrans}S`,
  });
}
