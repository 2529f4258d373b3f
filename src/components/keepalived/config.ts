// keepalived.conf: one VRRP instance per VIP, VRRP version 3 with sub-second adverts over unicast.
// No two hosts have equal priorities; a VIP that moved stays where it is. Its holder must answer there: HAProxy does, or
// the service whose members hold it.
// Manual: keepalived.conf(5), RFC 5798.
import { block, line } from '../../formats/keepalived-conf-write.ts';
import type { KeepalivedNode } from '../../formats/keepalived-conf-write.ts';
import type { Vip } from '../../model/cluster.ts';
import type { HostContext } from '../../model/component.ts';
import { HastackError } from '../../model/error.ts';
import { uplinksOf } from '../../model/host-links.ts';
import { networksOfHolder } from '../../model/vip.ts';
import { beforeOtherWork } from '../shared/mirror.ts';
import { VIP_CHECK } from '../shared/vip-check.ts';

/** Seconds. Takeover after 3 adverts and a skew of at most one. Measured with 0.2: 0.42 to 0.60 s. */
export const ADVERT = 0.2;
/** After three missed adverts a backup waits `(256 - priority) / 256` of one more: high priorities are quick ones. */
export const TOP_PRIORITY = 250;
export const PRIORITY_STEP = 10;

/**
 * Not below /usr/local: where its directories belong to the group `staff` (Debian policy 9.1.2), Keepalived refuses what
 * is in them, because others than root could change it.
 */
const SCRIPTS = '/usr/lib/hastack';
/** Whether what answers at a VIP does so on this host: HAProxy, or the service whose members hold it. */
export function checkPath({ service = 'haproxy' }: Pick<Vip, 'service'>): string {
  return `${SCRIPTS}/check-${service}`;
}
/** What the check exits with when HAProxy answers that it hears no other host. */
export const DEAF_STATUS = 2;
export const LEAVE_PATH = `${SCRIPTS}/leave-vip`;

/** Those this host may hold. */
export function vipsOn(ctx: HostContext): readonly Vip[] {
  return ctx.cluster.vips.filter(({ hosts }) => hosts.includes(ctx.host.name));
}

export function keepalivedNodes(ctx: HostContext): readonly KeepalivedNode[] {
  const vips = vipsOn(ctx);
  return [
    block(
      ['global_defs'],
      [
        line('router_id', ctx.host.name),
        line('vrrp_version', 3),
        line('enable_script_security'),
        line('script_user', 'root'),
        // Three adverts are 0.6 s: a busy host must not miss them and lose the VIP for nothing.
        line('vrrp_rt_priority', 50),
        // The kernel kills it when it has computed for so long without a pause, and it is started again only after a minute. By
        // default that is 10 ms, one tick: on a busy virtual machine both hosts lost the VIP for minutes. In microseconds.
        line('vrrp_rlimit_rttime', 500_000),
        line('vrrp_no_swap'),
        // A client that learnt the address of a host that has lost the VIP is black-holed until the holder
        // announces itself again: measured 40 s without a refresh, 0.6 s with a refresh every second.
        line('vrrp_garp_master_delay', 1),
        line('vrrp_garp_master_refresh', 1),
      ],
    ),
    ...new Map(vips.map((vip) => [vip.service, checkScript(ctx, vip)])).values(),
    ...vips.map((vip) => instance(ctx, vip)),
  ];
}

function checkScript(ctx: HostContext, vip: Vip): KeepalivedNode {
  // Keepalived starts scripts at nice 0, whatever its own priority.
  const { Nice: nice } = beforeOtherWork(ctx.cluster);
  return block(
    ['vrrp_script', vip.service ?? 'haproxy'],
    [
      line('script', nice === undefined ? checkPath(vip) : `/usr/bin/nice -n ${nice} ${checkPath(vip)}`),
      line('interval', VIP_CHECK.interval),
      line('timeout', VIP_CHECK.timeout),
      line('fall', VIP_CHECK.fall),
      line('rise', VIP_CHECK.rise),
    ],
  );
}

function instance(ctx: HostContext, vip: Vip): KeepalivedNode {
  const bits = vip.address.includes(':') ? 128 : 32;
  return block(
    ['vrrp_instance', vip.name],
    [
      // Everybody starts as backup, and a host that comes back does not take the VIP from the one that serves.
      line('state', 'BACKUP'),
      line('nopreempt'),
      line('interface', interfaceOn(ctx, vip.network)),
      line('virtual_router_id', vip.routerId),
      line('priority', TOP_PRIORITY - PRIORITY_STEP * vip.hosts.indexOf(ctx.host.name)),
      line('advert_int', ADVERT),
      line('unicast_src_ip', addressOn(ctx, ctx.host.name, vip.network)),
      block(
        ['unicast_peer'],
        peersOf(ctx, vip).map((address) => line(address)),
      ),
      block(['virtual_ipaddress'], [line(`${vip.address}/${bits}`, 'dev', interfaceOn(ctx, vip.network))]),
      // A holder that lost any network its backends or clients are on is no use as a holder.
      ...trackInterfaces(ctx, vip),
      block(['track_script'], [line(vip.service ?? 'haproxy')]),
      ...['notify_backup', 'notify_fault', 'notify_stop'].map((event) => line(event, `${LEAVE_PATH} ${vip.address}`)),
    ],
  );
}

/** A host that has none tells the VIP, which is itself: else keepalived would tell every router of the network, by multicast. */
function peersOf(ctx: HostContext, vip: Vip): readonly string[] {
  const peers = ctx.cluster.hosts.filter(({ name }) => vip.hosts.includes(name) && name !== ctx.host.name);
  return peers.length === 0 ? [vip.address] : peers.map(({ name }) => addressOn(ctx, name, vip.network));
}

/** keepalived follows the VIP's own interface without being told. A bridge keeps its carrier when its uplink loses it. */
function trackInterfaces(ctx: HostContext, vip: Vip): readonly KeepalivedNode[] {
  const tracked = networksOfHolder(ctx.cluster, vip).flatMap((name) => uplinksOf(ctx.host)[name] ?? []);
  const others = [...new Set(tracked)].filter((name) => name !== interfaceOn(ctx, vip.network));
  return others.length === 0
    ? []
    : [
        block(
          ['track_interface'],
          others.map((name) => line(name)),
        ),
      ];
}

function interfaceOn(ctx: HostContext, network: string): string {
  return found(ctx.host.interfaces[network], `${ctx.host.name} has no interface on ${network}`);
}

function addressOn(ctx: HostContext, hostName: string, network: string): string {
  const host = ctx.cluster.hosts.find((each) => each.name === hostName);
  return found(host?.addresses[network], `${hostName} has no address on ${network}`);
}

function found<T>(value: T | undefined, message: string): T {
  if (value !== undefined) return value;
  throw new HastackError({
    code: 'spec-invalid',
    message,
    hint: 'every host that may hold a VIP needs an address on its network',
  });
}
