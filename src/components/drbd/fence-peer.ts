// What DRBD calls when it has lost the other server. Writes wait until this ends, so it decides whose data are gone on with.
//
// As a rule those of the primary: Pacemaker is told to promote nobody else, by the stock script. Only where the link of the
// primary alone is cut the other server can serve, and it has every write that was reported as done. Then the primary asks to
// be switched off: its services cannot end while their writes wait. When nobody does it, it goes on as it is.
// Manual: drbd.conf-8.4(5), fence-peer; Pacemaker Explained, "Node Attributes" (terminate)
import type { HostContext } from '../../model/component.ts';
import { thirdParty } from '../../model/mirror.ts';
import { sh } from '../../remote/shell.ts';
import { BOTH_HAVE_LOOKED, LINK } from '../shared/mirror-link.ts';

export const FENCE_PATH = '/usr/local/lib/hastack/mirror';

/**
 * Since 2.1.7 Pacemaker writes when a member came, or 0, where Debian's crm-fence-peer.sh expects words: it would wait until
 * its time is over, and then go on without knowing whether the other server is off. Mended in drbd-utils by commit 7506d0ee.
 */
export const CIBADMIN = `#!/bin/bash
# Written by hastack. cibadmin for crm-fence-peer.sh, with the state of members in the words that it knows.
set -o pipefail
/usr/sbin/cibadmin "$@" | sed -E '/<node_state /{
  s/ in_ccm="0"/ in_ccm="false"/; s/ in_ccm="[1-9][0-9]*"/ in_ccm="true"/
  s/ crmd="0"/ crmd="offline"/; s/ crmd="[1-9][0-9]*"/ crmd="online"/
}'
`;

/** Pings that are not answered, and a second for each. */
const PINGS = 3;

/** Seconds for which writes wait at most until a server is known to be off: noticed after 7 s, then fenced. */
const FENCED_WITHIN = 60;

export function fencePeer(ctx: HostContext): string {
  return `#!/bin/sh
# Written by hastack. DRBD has lost the other server, and writes wait until this ends.
PATH=${FENCE_PATH}:$PATH
export PATH
${handOver(ctx)}exec /usr/lib/drbd/crm-fence-peer.sh --timeout ${FENCED_WITHIN} --dc-timeout ${FENCED_WITHIN}
`;
}

function handOver(ctx: HostContext): string {
  const witness = thirdParty(ctx.cluster);
  const other = ctx.members('drbd').find(({ name }) => name !== ctx.host.name)?.name;
  if (witness === undefined || other === undefined) return '';
  const terminate = sh`crm_attribute --node ${ctx.host.name} --name terminate --lifetime reboot`;
  return `
is_cut() {
  for _ in $(seq ${PINGS}); do
    ${sh`! ping -n -q -c 1 -W 1 ${ctx.addressOf(witness, 'internal')} >/dev/null 2>&1`} || return 1
  done
}
other_is_linked() { ${sh`attrd_updater --query --name ${LINK} --node ${other}`} 2>/dev/null | grep -q 'value="[1-9]'; }

if grep -q '^ *0: .* ro:Primary/.* ds:UpToDate/' /proc/drbd && is_cut; then
  # What the other one says may be older than the cut until then.
  sleep ${BOTH_HAVE_LOOKED - 2 * PINGS}
  if is_cut && other_is_linked; then
    logger -t fence-peer ${sh`${`the link of ${ctx.host.name} is cut and that of ${other} is not: asking to be switched off, so that ${other} goes on`}`}
    ${terminate} --update true
    sleep ${FENCED_WITHIN}
    logger -t fence-peer 'nobody has switched this server off: it goes on'
    ${terminate} --delete
  fi
fi

`;
}
