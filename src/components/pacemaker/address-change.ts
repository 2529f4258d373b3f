// Refuses a node list that would reset a self-fencing member. A running Corosync keeps its own address, loses the members
// that move, and counts new members before they can join. So it must not move itself, and the running members that stay
// must have quorum by themselves.
// A stopped Pacemaker is not enough: apply starts it again.
// Manual: cmap_keys(7), nodelist.node and runtime.members
import program from '#programs/pacemaker/address-change.awk';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { usesSelfFencing } from '../../model/self-fencing.ts';
import { sh } from '../../remote/shell.ts';
import { guard } from '../../resources/delegated.ts';
import { SBD_MEMBER } from './self-fencing.ts';

/** Reads lines `KEY (TYPE) = VALUE`. `wanted`: the spec's members, each a name and an address. */
const JUDGE = program.trimEnd();

export function addressesStay(ctx: HostContext): Resource {
  const wanted = ctx.members('pacemaker').flatMap(({ name }) => [name, ctx.addressOf(name, 'internal')]);
  return guard('sbd:corosync-address', {
    reason: `${usesSelfFencing(ctx.cluster) ? '' : `[ -e ${SBD_MEMBER} ] || exit 0`}
systemctl --quiet is-active corosync || exit 0
timeout 20 corosync-cmapctl nodelist.node. runtime.members. |
${sh`awk -v self=${ctx.host.name} -v wanted=${wanted.join(' ')} ${JUDGE}`}`,
    hint: 'To make the change at once, run `systemctl stop pacemaker` on every controller, then `systemctl stop corosync` on each, then apply again.',
    checks: 'checks that Corosync keeps its addresses and its quorum',
  });
}

/** sbd outlives a spec that turns it off by one apply, and its own component is then gone. */
export function addressesStayUntilSbdStops(ctx: HostContext): readonly Resource[] {
  return usesSelfFencing(ctx.cluster) ? [] : [addressesStay(ctx)];
}
