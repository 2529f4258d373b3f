// Open vSwitch on a host, whoever drives it (OVN or Neutron's agents): its name, its daemons, its bridges and their
// links. Its daemons are never restarted for a change: all settings are taken up from its database, and a restart
// stops every packet of the host.
// `services.neutron.datapath: netdev` forwards in a process instead of the kernel, for hosts whose kernel has no
// openvswitch module (containers). Tunnels then need their address on a bridge of the switch, so the network that
// carries them must be for tunnels only. Manual: ovs-vswitchd.conf.db(5), Documentation/howto/userspace-tunneling.
import conntrackProgram from '#programs/shared/ovs-conntrack.sh';
import type { BridgePort } from '../../facts/way-in.ts';
import { formatCidr, parseCidr } from '../../lib/cidr.ts';
import type { Cluster, Host } from '../../model/cluster.ts';
import type { ComponentStep, HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { ovsBridge, ovsManager, ovsSettings } from '../../resources/ovs.ts';
import type { OvsValues } from '../../resources/ovs.ts';
import { runOnce } from '../../resources/run.ts';
import { unit } from '../../resources/unit.ts';
import { closedInterfaces, providerBridges } from './provider-networks.ts';

export const SWITCH_UNIT = 'openvswitch-switch.service';
export const OVS_UNITS = [
  SWITCH_UNIT,
  'ovsdb-server.service',
  'ovs-vswitchd.service',
  'ovs-record-hostname.service',
] as const;

const LINKS = '/usr/local/lib/hastack/ovs-links';
const CONNTRACK = '/usr/local/lib/hastack/ovs-conntrack';
/** Four times the kernel's default, so a zone's quarter holds whatever fitted into the default table. About 300 MiB when full. */
const CONNTRACK_ENTRIES = 1_048_576;
/** modprobe.d(5) */
const NO_MODULE = '/etc/hastack/openvswitch-modprobe.conf';
const TUNNEL_BRIDGE = 'br-tunnel';

export function datapathOf({ cluster }: Pick<HostContext, 'cluster'>): 'system' | 'netdev' {
  return inTheKernel(cluster) ? 'system' : 'netdev';
}

export function inTheKernel({ services }: Pick<Cluster, 'services'>): boolean {
  return services['neutron']?.['datapath'] !== 'netdev';
}

/** `values`: what the driver of the switch wants to stand in it from the start. */
export function openVswitchSteps(values: (ctx: HostContext) => OvsValues): readonly ComponentStep[] {
  return [
    { on: 'each', resources: databaseResources },
    // Before the forwarding daemon starts for the first time: userspace-tso-enable is read at its start only.
    { on: 'each', resources: (ctx) => [ovsSettings('switch', { ...switchValues(ctx), ...values(ctx) })] },
    {
      on: 'each',
      resources: () =>
        ['ovs-vswitchd', 'openvswitch-switch', 'ovs-record-hostname'].map((name) =>
          unit(name, { onChange: 'nothing' }),
        ),
    },
    { on: 'each', resources: bridgeResources },
  ];
}

function databaseResources(ctx: HostContext): readonly Resource[] {
  return [
    // Debian's start script takes the identity from here and makes a random one up when it is missing: the host would
    // come back as another chassis that claims the same tunnel address.
    file({ path: '/etc/openvswitch/system-id.conf', content: `${ctx.host.name}\n` }),
    file({ path: LINKS, content: linksScript(ctx), mode: '0755' }),
    file({ path: CONNTRACK, content: conntrackProgram, mode: '0755' }),
    file({ path: '/etc/udev/rules.d/90-hastack-ovs-links.rules', content: lateNicRules(ctx) }),
    configFile(ctx, {
      path: '/etc/systemd/system/ovs-vswitchd.service.d/hastack.conf',
      overrideAs: 'ovs-vswitchd.service',
      format: 'systemd',
      tree: {
        Service: {
          ExecStartPost: [`-${LINKS}`, `-${conntrackCommand(ctx, 'set')}`],
          // Its start script gives up where the kernel loads modules and lacks this one, though a process needs none.
          ...(datapathOf(ctx) === 'netdev' ? { Environment: `"MODPROBE_OPTIONS=--config ${NO_MODULE}"` } : {}),
        },
      },
    }),
    ...(datapathOf(ctx) === 'netdev' ? [file({ path: NO_MODULE, content: 'install openvswitch /bin/true\n' })] : []),
    unit('ovsdb-server', { onChange: 'nothing' }),
  ];
}

function switchValues(ctx: HostContext): OvsValues {
  return {
    'external_ids:system-id': ctx.host.name,
    // The name Nova and Neutron know the host by.
    'external_ids:hostname': ctx.host.name,
    // Without it guests' partial checksums reach nobody: every TCP connection of an instance hangs (measured).
    'other_config:userspace-tso-enable': datapathOf(ctx) === 'netdev' ? 'true' : null,
  };
}

function bridgeResources(ctx: HostContext): readonly Resource[] {
  const datapath = datapathOf(ctx);
  return [
    ...bridgePorts(ctx.cluster, ctx.host).map((port) =>
      ovsBridge({ name: port.bridge, datapath, ports: [port.interface] }),
    ),
    // Where os-vif (nova-compute) and Neutron's agents look by default.
    ovsManager('ptcp:6640:127.0.0.1'),
    runOnce({
      name: 'ovs-links',
      unless: `${LINKS} check`,
      script: LINKS,
      timeout: 60,
      undo: [...undoIpv6(ctx), ...(datapath === 'netdev' ? [undoMove(ctx)] : []), ':'].join('\n'),
    }),
    runOnce({ name: 'ovs-conntrack', unless: conntrackCommand(ctx, 'check'), script: conntrackCommand(ctx, 'set') }),
  ];
}

/** Not in sysctl.d: the keys exist only once Open vSwitch has loaded the module. */
function conntrackCommand(ctx: HostContext, mode: 'set' | 'check'): string {
  const isOverridden = 'net.netfilter.nf_conntrack_max' in (ctx.overrides('sysctl.conf')[''] ?? {});
  return `${CONNTRACK} ${mode} ${datapathOf(ctx)} ${isOverridden ? 0 : CONNTRACK_ENTRIES}`;
}

/**
 * A NIC whose driver loads, or which is renamed (`move`), after Open vSwitch has started. Bonds and VLANs are left to whoever
 * creates them: a bond that is up refuses its mode. Manual: udev(7)
 */
function lateNicRules({ cluster, host }: HostContext): string {
  const closed = closedInterfaces(cluster, host);
  const rules = providerBridges(cluster, host).map(({ interface: name }) =>
    [
      `ACTION=="add|move", SUBSYSTEM=="net", KERNEL=="${name}", DEVPATH!="/devices/virtual/*"`,
      ...(closed.includes(name) ? [`RUN+="${LINKS} no-ipv6 ${name}"`] : []),
      `RUN+="/usr/bin/ip link set dev ${name} up"\n`,
    ].join(', '),
  );
  return `# Written by hastack; local changes are overwritten.\n${rules.join('')}`;
}

/** For ResourceKind.undo: SSH may have used an autoconfigured address. */
function undoIpv6({ cluster, host }: HostContext): readonly string[] {
  return closedInterfaces(cluster, host).map((name) => {
    const setting = `/proc/sys/net/ipv6/conf/${name}/disable_ipv6`;
    return sh`! grep -qsx 0 ${setting} || echo ${sh`echo 0 >${setting} || :`}`;
  });
}

/** Interfaces that bridges of this host take. */
export function bridgePorts(cluster: Cluster, host: Host): readonly BridgePort[] {
  const outside = providerBridges(cluster, host).map(({ name, bridge, interface: port }) => ({
    interface: port,
    bridge,
    network: name,
  }));
  const tunnel = cluster.services['neutron']?.['datapath'] === 'netdev' ? cluster.uses.tunnel : undefined;
  const port = tunnel === undefined ? undefined : host.interfaces[tunnel];
  if (tunnel === undefined || port === undefined) return outside;
  return [{ interface: port, bridge: TUNNEL_BRIDGE, network: tunnel }, ...outside];
}

/** For ResourceKind.undo: the address of the tunnels goes back to its interface. */
function undoMove(ctx: HostContext): string {
  const [from, address] = [ctx.interfaceOf('tunnel'), tunnelAddress(ctx)];
  const back = sh`ip address del ${address} dev ${TUNNEL_BRIDGE} || :; ip address replace ${address} dev ${from}`;
  return sh`! ip -o address show dev ${from} | grep -qF ${` ${address} `} || printf '%s\\n' ${back}`;
}

/** Brings the links up that no other program knows of. With `check` it only says whether they are. */
function linksScript(ctx: HostContext): string {
  const bridges = providerBridges(ctx.cluster, ctx.host);
  const links = bridges.flatMap((each) => [each.interface, each.bridge]);
  const closed = closedInterfaces(ctx.cluster, ctx.host).map((name) => sh`no_ipv6 ${name}`);
  const tunnel = datapathOf(ctx) === 'netdev' ? [ctx.interfaceOf('tunnel'), TUNNEL_BRIDGE] : [];
  return `#!/bin/sh
# Links of Open vSwitch's bridges, after every start of it. Written by hastack; local changes are overwritten.
rc=0
up() {
  ip -o link show dev "$1" up 2>/dev/null | grep -q . && return 0
  [ "$mode" = check ] && { rc=1; return 0; }
  ip link set dev "$1" up || rc=1
}
# Otherwise the host has a link-local address on the provider network and follows its router advertisements.
# An interface with a static address is the operator's.
no_ipv6() {
  setting=/proc/sys/net/ipv6/conf/$1/disable_ipv6
  [ -w "$setting" ] && [ "$(cat "$setting")" = 0 ] || return 0
  ip -6 -o address show dev "$1" scope global permanent | grep -q . && return 0
  [ "$mode" != check ] && echo 1 >"$setting" || rc=1
}
# The address goes from the interface to the bridge.
move() {
  ip -o address show dev "$2" 2>/dev/null | grep -qF " $3 " && ! ip -o address show dev "$1" | grep -qF " $3 " && return 0
  [ "$mode" = check ] && { rc=1; return 0; }
  # Never without it: the bridge may be missing.
  ip address replace "$3" dev "$2" || { rc=1; return 0; }
  ip address del "$3" dev "$1" 2>/dev/null
}
mode=\${1:-set}
[ "$mode" = no-ipv6 ] && { no_ipv6 "$2"; exit "$rc"; }
# At its very first start there is no bridge yet.
[ "$mode" = set ] && bridges=$(ovs-vsctl --timeout=10 list-br) && [ -z "$bridges" ] && exit 0
${[...closed, ...[...links, ...tunnel].map((name) => sh`up ${name}`)].join('\n')}
${tunnel.length === 0 ? '' : `${sh`move ${tunnel} ${tunnelAddress(ctx)}`}\n${tunnelRoutes(ctx)}`}exit "$rc"
`;
}

/**
 * The host gives the interface its address again when its cable is plugged in, and with it a route on which no tunnel leaves.
 * Routes to the two halves of the network come before that one, for the kernel and for the switch, which knows no metrics.
 */
function tunnelRoutes(ctx: HostContext): string {
  const whole = parseCidr(tunnelAddress(ctx));
  if (whole === undefined) return '';
  const firsts = [whole.first, (whole.first + whole.last + 1n) / 2n];
  return `${sh`for half in ${firsts.map((first) => formatCidr({ ...whole, first, prefix: whole.prefix + 1 }))}; do`}
  ip -${whole.family} route show "$half" dev ${TUNNEL_BRIDGE} 2>/dev/null | grep -q . && continue
  [ "$mode" != check ] && ip route replace "$half" dev ${TUNNEL_BRIDGE} || rc=1
done
`;
}

function tunnelAddress(ctx: HostContext): string {
  const network = ctx.cluster.networks.find(({ name }) => name === ctx.cluster.uses.tunnel);
  return `${ctx.address('tunnel')}/${network?.cidr.split('/')[1] ?? ''}`;
}
