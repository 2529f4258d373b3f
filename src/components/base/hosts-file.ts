// /etc/hosts: every host and VIP by name, so that a dead DNS server takes nothing down.
// A host's name resolves to its internal address, which RabbitMQ node names and libvirt rely on.
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { managedHeader } from '../../formats/managed-header.ts';
import { sh } from '../../remote/shell.ts';
import { file } from '../../resources/file.ts';

export const HOSTS_FILE = '/etc/hosts';

const MARKER = '# hastack keeps the entries below this line.';

/**
 * Prints the operator's lines: those below the marker, or the non-loopback entries of a file that hastack has not written yet.
 * Names of the cluster are removed from them, since a second address would split its traffic.
 */
const OWN_ENTRIES = sh`awk -v marker=${MARKER} -v header=${managedHeader('#').split('\n')[0] ?? ''} '
FNR == NR { if (!/^#/) for (i = 2; i <= NF; i++) ours[tolower($i)]; next }
$0 == header { managed = 1 }
$0 == marker { below = 1; next }
!below && (managed || !NF || $1 ~ /^(#|127[.]|::1$|f[ef]0[02]::)/) { next }
NF < 2 || $1 ~ /^#/ { print; next }
{
  names = ""; clash = 0
  for (i = 2; i <= NF && $i !~ /^#/; i++) if (tolower($i) in ours) clash = 1; else names = names " " $i
  if (!clash) print; else if (names != "") print $1 names
}' "$1" "$2"`;

export function hostsFile(ctx: HostContext): Resource {
  const lines = [
    '127.0.0.1 localhost',
    '::1 localhost ip6-localhost ip6-loopback',
    '',
    ...ctx.cluster.hosts.map((host) => `${internalAddress(ctx, host.name)} ${host.name}`),
    ...ctx.cluster.vips.flatMap((vip) => (vip.dnsName === undefined ? [] : [`${vip.address} ${vip.dnsName}`])),
    '',
    MARKER,
  ];
  return file({
    path: HOSTS_FILE,
    content: `${managedHeader('#')}${lines.join('\n')}\n`,
    guarded: true,
    keep: OWN_ENTRIES,
  });
}

/** The internal address, or the management address of a host that has no other (an arbiter). */
function internalAddress(ctx: HostContext, host: string): string {
  const internal = ctx.cluster.uses.internal;
  const found = ctx.cluster.hosts.find((each) => each.name === host)?.addresses[internal ?? ''];
  return found ?? ctx.addressOf(host, 'management');
}
