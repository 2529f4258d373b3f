// The answers that Debian's installer needs for one host. Pure. What the installer cannot do is refused here,
// since it would otherwise wait for an answer on a console that nobody watches.
// Manual: https://www.debian.org/releases/trixie/amd64/apb.en.html
import ipaddr from 'ipaddr.js';
import common from '#programs/operations/image/preseed.cfg';
import type { Cluster, Host, Network } from '../../model/cluster.ts';
import { HastackError } from '../../model/error.ts';
import type { Position } from '../../model/error.ts';
import { nicsBelow, uplinkOf, vlanOf } from '../../model/host-links.ts';

export const DEFAULT_MIRROR = 'http://deb.debian.org/debian';

export type Locate = (path: readonly string[]) => Position;

export function preseedOf(cluster: Cluster, host: Host, locate: Locate): string {
  const refuse = (path: readonly string[], message: string, hint: string): never => {
    throw new HastackError({ code: 'refused', at: locate(path), message, hint });
  };
  const answers = { ...networkAnswers(cluster, host, refuse), ...mirrorAnswers(cluster, refuse) };
  const lines = Object.entries(answers).map(([question, answer]) => `d-i ${question} ${answer}\n`);
  return `${common}${lines.join('')}`;
}

type Refuse = (path: readonly string[], message: string, hint: string) => never;
/** By question: its type and value. */
type Answers = Readonly<Record<string, string>>;

function networkAnswers(cluster: Cluster, host: Host, refuse: Refuse): Answers {
  const network = cluster.networks.find(({ name }) => name === cluster.uses.management);
  const address = network === undefined ? undefined : host.addresses[network.name];
  if (network === undefined || address === undefined)
    return refuse(['hosts', host.name, 'addresses'], `${host.name} has no management address`, 'give it one');
  const uplink = uplinkOf(host, host.interfaces[network.name] ?? '');
  const [nic = ''] = nicsBelow(host, uplink);
  if (vlanOf(uplink) !== undefined || /^(bond|br|vlan|team)/.test(nic)) {
    refuse(
      ['networks', network.name],
      `Debian's installer needs a plain NIC, and ${host.name} has its management address on ${uplink}`,
      'use an untagged management network (for a bond, declare it under prepare.bonds), or install this host by hand',
    );
  }
  requireMirrorReachable(cluster, network, refuse);
  const [base, prefix] = ipaddr.parseCIDR(network.cidr);
  const netmask = (base.kind() === 'ipv4' ? ipaddr.IPv4 : ipaddr.IPv6).subnetMaskFromPrefixLength(prefix);
  return {
    'netcfg/choose_interface': `select ${nic}`,
    'netcfg/get_ipaddress': `string ${address}`,
    'netcfg/get_netmask': `string ${netmask.toString()}`,
    'netcfg/get_gateway': `string ${network.gateway ?? 'none'}`,
    'netcfg/get_nameservers': `string ${cluster.dns.slice(0, 3).join(' ')}`,
    'netcfg/get_hostname': `string ${host.name}`,
    'netcfg/hostname': `string ${host.name}`,
    // The installer waits for a time server that it cannot resolve.
    'clock-setup/ntp': `boolean ${cluster.dns.length > 0 && cluster.ntp.length > 0}`,
    'clock-setup/ntp-server': `string ${cluster.ntp[0] ?? ''}`,
  };
}

function requireMirrorReachable({ apt, dns }: Cluster, network: Network, refuse: Refuse): void {
  const server = new URL(apt.proxy ?? apt.mirror ?? DEFAULT_MIRROR).hostname.replaceAll(/[[\]]/g, '');
  const range = ipaddr.parseCIDR(network.cidr);
  const parsed = ipaddr.isValid(server) ? ipaddr.parse(server) : undefined;
  if (network.gateway === undefined && !(parsed?.kind() === range[0].kind() && parsed.match(range))) {
    refuse(
      ['networks', network.name],
      `the installer needs a route to ${server}, and the network ${network.name} has no gateway`,
      `add gateway: ADDRESS to networks.${network.name}`,
    );
  }
  if (parsed === undefined && dns.length === 0)
    refuse(['dns'], `the installer must resolve ${server}, and the spec names no DNS server`, 'add dns: [ADDRESS]');
}

function mirrorAnswers({ apt }: Cluster, refuse: Refuse): Answers {
  if (apt.key !== undefined)
    refuse(
      ['apt', 'key'],
      "the installer accepts only Debian's signatures",
      "make the ISOs from a copy of the spec that names a mirror with Debian's own signatures",
    );
  for (const key of ['mirror', 'securityMirror', 'proxy'] as const) {
    const url = apt[key];
    if (url !== undefined && new URL(url).username !== '')
      refuse(['apt', key], `apt.${key} holds a login, which anyone with the ISO could read`, 'use a URL without one');
  }
  const mirror = new URL(apt.mirror ?? DEFAULT_MIRROR);
  const protocol = mirror.protocol.slice(0, -1);
  return {
    'mirror/protocol': `string ${protocol}`,
    [`mirror/${protocol}/hostname`]: `string ${mirror.host}`,
    [`mirror/${protocol}/directory`]: `string ${mirror.pathname}`,
    [`mirror/${protocol}/proxy`]: `string ${apt.proxy ?? ''}`,
    ...(apt.securityMirror === undefined
      ? {}
      : {
          'apt-setup/services-select': 'multiselect updates',
          'apt-setup/local0/repository': `string ${apt.securityMirror} trixie-security main`,
        }),
  };
}
