// Ports, paths and secrets that the components of Swift share.
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';

export const NAME = 'swift';
export const NODE = '/srv/node';
export const STATE = '/var/lib/hastack/swift';

export const KINDS = ['account', 'container', 'object'] as const;
export type Kind = (typeof KINDS)[number];

/** Not the usual 6200 to 6202, which RabbitMQ's streams and the consoles of instances may take. */
export const SERVER_PORTS: Readonly<Record<Kind, number>> = { object: 8200, container: 8201, account: 8202 };
/** Horizon has 8080 on the hosts. */
export const PROXY_PORT = 8090;
export const RSYNC_PORT = 873;
/** Where hosts ask each other about the rings. */
export const RINGS_PORT = 8210;

/** None of these may ever change: the first decides where objects lie, the others identify disks and rings. */
export const HASH_SECRET = 'swift/hash-suffix';
export const DISKS_SECRET = 'swift/disks';
export const RINGS_SECRET = 'swift/rings';

export const PROXY_UNIT = 'swift-proxy';
export const SERVER_UNITS = KINDS.map((kind) => `swift-${kind}`);

/** Background daemons of a storage host, with the configuration file of each. */
export const DAEMONS: Readonly<Record<string, string>> = {
  'swift-account-replicator': 'account-server.conf',
  'swift-account-auditor': 'account-server.conf',
  'swift-account-reaper': 'account-server.conf',
  'swift-container-replicator': 'container-server.conf',
  'swift-container-auditor': 'container-server.conf',
  'swift-container-updater': 'container-server.conf',
  'swift-object-replicator': 'object-server.conf',
  'swift-object-auditor': 'object-server.conf',
  'swift-object-updater': 'object-server.conf',
  'swift-object-expirer': 'object-expirer.conf',
};

export function notifying(units: readonly string[]): readonly string[] {
  return units.map((name) => `unit:${name}`);
}

/** What Debian's units lack: they come back after any end, however often. */
export function dropIn(ctx: HostContext, unit: string): Resource {
  return configFile(ctx, {
    path: `/etc/systemd/system/${unit}.service.d/hastack.conf`,
    format: 'systemd',
    tree: {
      Unit: { StartLimitIntervalSec: '0' },
      // The units share directories under /run; the first that stops would remove them.
      Service: { Restart: 'always', RestartSec: '1s', RuntimeDirectoryPreserve: 'yes' },
    },
    notifies: notifying([unit]),
  });
}
