// corosync.conf: who is in the cluster, and the networks over which they hear each other, encrypted.
//
// A host counts as lost when nothing of it was heard for 3 s and 0.65 s more for each host above two, and the others have
// agreed: 8 s with three. That is upstream's default, and nothing that users wait for hangs on it: Keepalived moves the
// addresses. A shorter one would have hosts fenced because they were busy.
// Manual: corosync.conf(5), votequorum(5)
import { option, section, writeCorosyncConf } from '../../formats/corosync-conf-write.ts';
import type { CorosyncNode } from '../../formats/corosync-conf-write.ts';
import { managedHeader } from '../../formats/managed-header.ts';
import type { Cluster, NetworkUse } from '../../model/cluster.ts';
import type { HostContext } from '../../model/component.ts';
import { HastackError } from '../../model/error.ts';
import { totemTimeouts } from '../../model/self-fencing.ts';
import { sha256Hex } from '../../lib/hash.ts';
import { hasMirror } from '../shared/mirror.ts';
import { MIRROR_DIRECTORY } from '../shared/mirror-place.ts';
import { witnessOf } from '../shared/witness.ts';

export const COROSYNC_CONF = '/etc/corosync/corosync.conf';

/** Each link has a port of its own: the first this one, the second the next. */
export const COROSYNC_PORT = 5405;

/** On two networks where there are two, so that one that is cut parts nobody. */
export function linkUses({ uses }: Pick<Cluster, 'uses'>): readonly NetworkUse[] {
  return uses.management === undefined || uses.management === uses.internal ? ['internal'] : ['internal', 'management'];
}

export function corosyncConf(ctx: HostContext): string {
  const members = ctx.members('pacemaker').map(({ name }) => name);
  const ids = nodeIds(members.map((name) => [name, ctx.addressOf(name, 'internal')]));
  const nodes = members.map((name) =>
    section('node', [
      option('name', name),
      option('nodeid', ids.get(name) ?? 0),
      ...linkUses(ctx.cluster).map((use, link) => option(`ring${link}_addr`, ctx.addressOf(name, use))),
    ]),
  );
  const sections = [
    section('totem', [
      option('version', 2),
      option('cluster_name', ctx.cluster.name),
      option('transport', 'knet'),
      option('crypto_cipher', 'aes256'),
      option('crypto_hash', 'sha256'),
      ...Object.entries(totemTimeouts(ctx.cluster)).map(([key, value]) => option(key, value)),
    ]),
    section('nodelist', nodes),
    section('quorum', [option('provider', 'corosync_votequorum'), ...thirdVote(ctx, members.length)]),
    section('logging', [option('to_syslog', true)]),
  ];
  return managedHeader('#') + writeCorosyncConf(withOverrides(sections, ctx.overrides('corosync.conf')));
}

/**
 * Milliseconds. The quorum device gives a member up 1.2 times as long after it last heard it, and votes for the other one only
 * then: with upstream's 10 s all waited 4.5 s for it after Corosync had declared the member lost (measured), with 5 s it is
 * there before. A member that is too busy to speak for so long is without that vote for a moment, which it needs only when the
 * other one is lost too; then it goes on with what runs.
 */
const VOTE_TIMEOUT = 5000;

/**
 * Of two with a quorum device, the one goes on that it gives its vote. Without one either goes on alone, and only after both
 * have met: two that start apart would both take everything. Manual: corosync-qdevice(8), ffsplit.
 */
function thirdVote(ctx: HostContext, members: number): readonly CorosyncNode[] {
  const witness = witnessOf(ctx.cluster);
  if (witness === undefined) return members === 2 ? [option('two_node', 1)] : [];
  const net = [option('host', ctx.addressOf(witness, 'internal')), option('algorithm', 'ffsplit')];
  return [
    section('device', [
      option('model', 'net'),
      option('votes', 1),
      option('timeout', VOTE_TIMEOUT),
      section('net', [...net, option('tls', 'required')]),
      ...(hasMirror(ctx.cluster) ? [whoServes()] : []),
    ]),
  ];
}

/** Of two that both reach the quorum device and not each other, the one with the mounted mirror goes on: nothing has to move. */
function whoServes(): CorosyncNode {
  return section('heuristics', [
    option('mode', 'sync'),
    option('exec_serves', `/usr/bin/mountpoint -q ${MIRROR_DIRECTORY}`),
  ]);
}

/**
 * A number for each host that stays the same whoever joins or leaves: the end of its address. 1 to 65535 is what Corosync's
 * transport can tell apart.
 */
export function nodeIds(addresses: readonly (readonly [host: string, address: string])[]): ReadonlyMap<string, number> {
  const ids = new Map<string, number>();
  for (const [host, address] of addresses) {
    const id = endOf(address);
    const other = [...ids].find(([, taken]) => taken === id)?.[0];
    if (other !== undefined) {
      throw new HastackError({
        code: 'spec-invalid',
        message: `${host} and ${other} would be the same host for Corosync: their addresses end alike`,
        hint: 'Give one of them an address with another end on the internal network.',
      });
    }
    ids.set(host, id);
  }
  return ids;
}

function endOf(address: string): number {
  const parts = address.split('.').map(Number);
  if (parts.length === 4) return (parts[2] ?? 0) * 256 + (parts[3] ?? 0);
  return 1 + (Number.parseInt(sha256Hex(address).slice(0, 8), 16) % 65535);
}

/** `config: { corosync.conf: { totem: { token: 10000 } } }`. */
function withOverrides(
  sections: readonly Extract<CorosyncNode, { readonly kind: 'section' }>[],
  overrides: ReturnType<HostContext['overrides']>,
): readonly CorosyncNode[] {
  return sections.map((each) => {
    const changes = Object.entries(overrides[each.name] ?? {});
    const changed = new Set(changes.map(([key]) => key));
    const kept = each.nodes.filter((node) => node.kind === 'section' || !changed.has(node.key));
    const added = changes.flatMap(([key, value]) =>
      value === null || typeof value === 'object' ? [] : [option(key, value as string | number | boolean)],
    );
    return section(each.name, [...kept, ...added]);
  });
}
