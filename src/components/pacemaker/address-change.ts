// Refuses a node list that would reset a self-fencing member. A running Corosync keeps its own address, loses the members
// that move, and counts new members before they can join. So it must not move itself, and the running members that stay
// must have quorum by themselves.
// A stopped Pacemaker is not enough: apply starts it again.
// Manual: cmap_keys(7), nodelist.node and runtime.members
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { usesSelfFencing } from '../../model/self-fencing.ts';
import { sh } from '../../remote/shell.ts';
import { guard } from '../../resources/delegated.ts';
import { SBD_MEMBER } from './self-fencing.ts';

/** Reads lines `KEY (TYPE) = VALUE`. `wanted`: the spec's members, each a name and an address. */
const JUDGE = `{ cmap[$1] = $4 }
END {
  members = split(wanted, words, " ") / 2
  for (i = 1; i <= members; i++) address[words[2 * i - 1]] = words[2 * i]
  for (known = 0; ("nodelist.node." known ".name") in cmap; known++) {
    node = "nodelist.node." known
    name = cmap[node ".name"]
    if (!(name in address)) continue
    if (cmap[node ".ring0_addr"] != address[name]) {
      moved = moved (moved == "" ? "" : ", ") name
      if (name == self) moves = 1
    } else if (cmap["runtime.members." cmap[node ".nodeid"] ".status"] == "joined") votes++
  }
  if (moves) print "Corosync on " self " would move to " address[self] ", and controllers that lose each other reset"
  else if (moved != "" && (2 * votes <= known || 2 * votes <= members))
    print "Corosync would move to another address on " moved ", so " self " would lose quorum and reset"
  else if (members > known && 2 * votes <= members)
    print "the running controllers are no majority of " members " and would reset: add fewer at a time, with all present ones up"
}`;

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
