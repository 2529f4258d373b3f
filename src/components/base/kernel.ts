// Kernel settings, limits and the journal. Every value has its reason; a container shows those it cannot take
// as `not applicable here`.
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { sysctl } from '../../resources/sysctl.ts';
import { unit } from '../../resources/unit.ts';
import { distributed, withAgents } from '../shared/networks.ts';

export function kernelSettings(ctx: HostContext): readonly Resource[] {
  const overrides = ctx.overrides('sysctl.conf')[''] ?? {};
  const values: Record<string, string> = {
    // HAProxy binds the VIPs on hosts that do not hold them, so that nothing has to start when they come.
    'net.ipv4.ip_nonlocal_bind': '1',
    'net.ipv6.ip_nonlocal_bind': '1',
    // A host answers ARP for an address only on the interface that has it: two networks on one switch
    // would else hand out the wrong MAC after a VIP moved. Source: kernel ip-sysctl.rst.
    'net.ipv4.conf.all.arp_ignore': '1',
    'net.ipv4.conf.all.arp_announce': '2',
    // A dead peer is noticed after 25 s of unacknowledged data instead of 924 s (15): 0.2 s, doubled with every try.
    // RFC 1122 wants 100 s (8) for paths through the internet; for clusters with a network of their own Red Hat
    // (solution 726753) and Elastic (system-config-tcpretries) advise 3 to 5. 25 s outlast a switch that fails over.
    'net.ipv4.tcp_retries2': '6',
    // A client that waits for an answer over a VIP learns from the first probe that the VIP has moved: the new
    // holder refuses a connection it does not know.
    'net.ipv4.tcp_keepalive_time': '10',
    'net.ipv4.tcp_keepalive_intvl': '3',
    'net.ipv4.tcp_keepalive_probes': '3',
    'net.core.somaxconn': '4096',
    // Databases and message brokers must not be swapped out under page-cache pressure.
    'vm.swappiness': '1',
    ...reservedPorts(ctx),
    ...routerRedirects(ctx),
  };
  for (const [key, value] of Object.entries(overrides)) {
    if (value === null) delete values[key];
    else if (typeof value === 'string' || typeof value === 'number') values[key] = String(value);
  }
  return sysctl({ file: '/etc/sysctl.d/60-hastack.conf', values });
}

/** Ports that the kernel gives to outgoing connections unless told: ip-sysctl.rst, ip_local_port_range. */
const EPHEMERAL = { first: 32_768, last: 60_999 };

/**
 * Ports of services among them are kept free. Else an outgoing connection takes one now and then; QEMU, which waits there for
 * an instance that moves, then listens for IPv6 only, and the move fails: connection refused.
 */
function reservedPorts(ctx: HostContext): Readonly<Record<string, string>> {
  const ranges = ctx
    .contributions('port')
    .filter(
      ({ hosts, port, through = port }) =>
        hosts.includes(ctx.host.name) && port <= EPHEMERAL.last && through >= EPHEMERAL.first,
    )
    .map(({ port, through = port }) => (port === through ? String(port) : `${port}-${through}`));
  return ranges.length === 0 ? {} : { 'net.ipv4.ip_local_reserved_ports': [...new Set(ranges)].join(',') };
}

/**
 * Neutron turns ICMP redirects off in a distributed router only after it routes to the SNAT host. An instance that boots
 * in between is redirected past the metadata proxy for five minutes. New namespaces inherit these two values, and the
 * kernel sends redirects if either is set: ip-sysctl.rst; admin-guide/sysctl/net.rst, devconf_inherit_init_net.
 */
function routerRedirects({ cluster, host }: HostContext): Readonly<Record<string, string>> {
  const routes = host.roles.some((role) => role === 'network' || role === 'compute');
  if (!routes || !withAgents(cluster) || !distributed(cluster)) return {};
  return { 'net.ipv4.conf.all.send_redirects': '0', 'net.ipv4.conf.default.send_redirects': '0' };
}

export function limits(ctx: HostContext): Resource {
  return configFile(ctx, {
    path: '/etc/security/limits.d/60-hastack.conf',
    format: 'limits',
    tree: { '': { '* - nofile': 65536 } },
    // Where the kernel allows less, nobody can log in with it: pam_limits(8).
    guarded: true,
  });
}

export function journal(ctx: HostContext): readonly Resource[] {
  return [
    configFile(ctx, {
      path: '/etc/systemd/journald.conf.d/60-hastack.conf',
      format: 'systemd',
      // The log of the minute before a power cut is what explains it.
      tree: { Journal: { Storage: 'persistent', SystemMaxUse: '2G', SyncIntervalSec: '30s' } },
      notifies: ['unit:systemd-journald'],
    }),
    unit('systemd-journald', { enabled: false }),
  ];
}
