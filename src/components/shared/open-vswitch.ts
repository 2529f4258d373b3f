// Open vSwitch on a host, whoever drives it (OVN or Neutron's agents): its name, its daemons, its bridges and their
// links. Its daemons are never restarted for a change: all settings are taken up from its database, and a restart
// stops every packet of the host.
// `services.neutron.datapath: netdev` forwards in a process instead of the kernel, for hosts whose kernel has no
// openvswitch module (containers). Tunnels then need their address on a bridge of the switch, so the network that
// carries them must be for tunnels only. Manual: ovs-vswitchd.conf.db(5), Documentation/howto/userspace-tunneling.
import conntrackProgram from '#programs/shared/ovs-conntrack.sh';
import linksProgram from '#programs/shared/open-vswitch-links.sh';
import type { BridgePort } from '../../facts/way-in.ts';
import { formatCidr, parseCidr } from '../../lib/cidr.ts';
import { fill } from '../../lib/fill.ts';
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
  return fill(linksProgram, {
    SET_UP: [...closed, ...[...links, ...tunnel].map((name) => sh`up ${name}`)].join('\n'),
    MOVE_TUNNEL: tunnel.length === 0 ? '' : `${sh`move ${tunnel} ${tunnelAddress(ctx)}`}\n${tunnelRoutes(ctx)}`,
  });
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
