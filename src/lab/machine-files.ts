// The files that a machine has in addition to a twin's: ifupdown as Debian's installer configures it, the names of
// its NICs, and the lab's out-of-band console. Pure. Manuals: interfaces(5), systemd.link(5), udev(7)
import type { Cluster, Host } from '../model/cluster.ts';
import { consoleLink } from './kernel-twin.ts';
import { SERVE_SCRIPT, SSHD_CONFIG } from './kernel-twin-scripts.ts';
import { wwnOf } from './machine.ts';
import { pinnedMac } from './names.ts';
import type { Nic, Topology } from './topology.ts';
import type { TwinFile } from './twin-files.ts';

const CONSOLE_NIC = 'labconsole';
const CONSOLE = '/usr/local/lib/lab-console';

/** The NIC moves into a namespace of its own, where neither the firewall nor Neutron sees it. */
const START_CONSOLE = `#!/bin/sh -u
until [ -e /sys/class/net/${CONSOLE_NIC} ]; do sleep 0.2; done
cp -rT ${CONSOLE} /run/console
unshare --net --mount ${CONSOLE}/serve ${CONSOLE_NIC} &
while [ -e /sys/class/net/${CONSOLE_NIC} ]; do ip link set dev ${CONSOLE_NIC} netns $!; sleep 0.2; done
wait
`;

const CONSOLE_UNIT = `[Unit]
Description=Out-of-band console of the lab

[Service]
ExecStart=${CONSOLE}/start
`;

export function machineFiles(
  cluster: Cluster,
  host: Host,
  { topology, authorizedKey }: { readonly topology: Topology; readonly authorizedKey: string },
): readonly TwinFile[] {
  const nics = topology.nics.filter((nic) => nic.host === host.name);
  const names = [...nics, { link: consoleLink(host.name), interface: CONSOLE_NIC }];
  const stanzas = nics.flatMap((nic) => stanzasOf(nic, gatewayOn(cluster, topology, nic)));
  const texts = {
    '/etc/network/interfaces': [
      'source /etc/network/interfaces.d/*\n\nauto lo\niface lo inet loopback\n',
      ...stanzas,
    ].join('\n'),
    ...Object.fromEntries(
      names.map(({ link, interface: name }) => [
        `/etc/systemd/network/70-${name}.link`,
        `[Match]\nPermanentMACAddress=${pinnedMac(link)}\n\n[Link]\nName=${name}\n`,
      ]),
    ),
    // The name that the twin profile gives DRBD's disk.
    '/etc/udev/rules.d/70-lab.rules': `ENV{DEVTYPE}=="disk", ENV{ID_WWN}=="${wwnOf(host.name, 'spare')}", SYMLINK+="ubdb"\n`,
    '/etc/systemd/system/lab-console.service': CONSOLE_UNIT,
    '/etc/systemd/system/multi-user.target.d/lab-console.conf': '[Unit]\nWants=lab-console.service\n',
    [`${CONSOLE}/sshd_config`]: SSHD_CONFIG,
    [`${CONSOLE}/authorized_keys`]: authorizedKey,
  };
  return [
    ...Object.entries(texts).map(([path, content]) => ({ path, content, mode: 0o644 })),
    { path: `${CONSOLE}/start`, content: START_CONSOLE, mode: 0o755 },
    { path: `${CONSOLE}/serve`, content: SERVE_SCRIPT, mode: 0o755 },
  ];
}

/** None for a NIC without an address: it stays down. */
function stanzasOf({ interface: name, addresses, mtu }: Nic, gateway: string | undefined): readonly string[] {
  return addresses.map((address, index) => {
    const isV6 = address.includes(':');
    const lines = [
      ...(index === 0 ? [`auto ${name}`] : []),
      `iface ${name} ${isV6 ? 'inet6' : 'inet'} static`,
      `  address ${address}`,
      `  mtu ${mtu}`,
      ...(gateway !== undefined && index === addresses.length - 1 && gateway.includes(':') === isV6
        ? [`  gateway ${gateway}`]
        : []),
    ];
    return `${lines.join('\n')}\n`;
  });
}

/** The operator's address on the management network. It leads to the BMCs, and nowhere else. */
function gatewayOn({ uses }: Cluster, { segments }: Topology, nic: Nic): string | undefined {
  if (uses.management === undefined || !nic.networks.includes(uses.management)) return undefined;
  return segments.flatMap(({ vantages }) => vantages).find(({ network }) => network === uses.management)?.address;
}
