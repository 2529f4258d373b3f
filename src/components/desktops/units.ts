// The unit of a portal process: a user of its own without privileges, which can write nowhere and is handed only its own
// settings. No MemoryDenyWriteExecute: Node compiles code as it runs.
// Manual: systemd.exec(5)
import type { ConfigTree } from '../../formats/config-tree.ts';
import type { Cluster } from '../../model/cluster.ts';
import { serviceLimits } from '../../model/service-load.ts';

export const PROGRAM = '/usr/local/lib/hastack/portal.cjs';

interface Process {
  readonly title: string;
  readonly command: string;
  /** Path of its settings, which only root can read. */
  readonly settings: string;
}

export function portalUnit(cluster: Cluster, { title, command, settings }: Process): ConfigTree {
  return {
    Unit: {
      Description: title,
      After: 'network-online.target',
      Wants: 'network-online.target',
      StartLimitIntervalSec: '0',
    },
    Service: {
      ExecStart: `/usr/bin/node ${PROGRAM} ${command} %d/settings`,
      LoadCredential: `settings:${settings}`,
      // A portal that misses its health checks on a busy host has all its screens cut, and their return adds to the load.
      ...(command === 'serve' && { Nice: '-5' }),
      Restart: 'always',
      RestartSec: '500ms',
      TimeoutStopSec: '10',
      LimitNOFILE: serviceLimits(cluster).portalFiles,
      DynamicUser: 'yes',
      CapabilityBoundingSet: '',
      LockPersonality: 'yes',
      PrivateDevices: 'yes',
      ProtectClock: 'yes',
      ProtectControlGroups: 'yes',
      ProtectHome: 'yes',
      ProtectHostname: 'yes',
      ProtectKernelLogs: 'yes',
      ProtectKernelModules: 'yes',
      ProtectKernelTunables: 'yes',
      ProtectProc: 'invisible',
      RestrictAddressFamilies: 'AF_INET AF_INET6 AF_UNIX',
      RestrictNamespaces: 'yes',
      RestrictRealtime: 'yes',
      SystemCallArchitectures: 'native',
      SystemCallErrorNumber: 'EPERM',
      SystemCallFilter: '@system-service',
    },
    Install: { WantedBy: 'multi-user.target' },
  };
}
