// The mirror as Pacemaker is told of it: DRBD on both servers, written on one of them only; the file system there; and behind
// it, each after those that it needs, the units whose data are on it.
// The agents are the stock ones, but for the units (unit-agent.ts): Pacemaker waits until each has started.
// Manuals: ocf_linbit_drbd(7), ocf_heartbeat_Filesystem(7); Pacemaker Explained, "Promotable Clones", "Constraints"
import { markup } from '../../formats/xml-write.ts';
import type { Markup } from '../../formats/xml-write.ts';
import type { ClusterContext, MirroredContribution } from '../../model/component.ts';
import { pairs } from '../../resources/pacemaker.ts';
import { AGENTS, PROVIDER, monitorInterval } from './unit-agent.ts';
import { linkMarkup } from './mirror-link.ts';
import { attributes, operations } from './mirror-markup.ts';
import type { Told } from './mirror-markup.ts';
import { MIRROR, MIRROR_CLONE, MIRROR_DEVICE, MIRROR_DIRECTORY, MIRROR_FILES } from './mirror-place.ts';

/** Who comes back after a failure does not take the services away from the other. */
const STAY = { 'resource-stickiness': '1000' };
/** After so many failures on one server the other one tries; what failed longer ago is forgotten. */
export const TRIES = 3;
const FAILURES = { 'migration-threshold': String(TRIES), 'failure-timeout': '600s' };
/**
 * Pacemaker does no more than two things at once for each processor of a server, and fewer when that is busy. Without this a
 * small one had its log-ins wait until images and queues are there. It begins with the highest.
 */
const FIRST = { priority: '5' };

export function mirrorMarkup(ctx: ClusterContext): Told {
  const link = linkMarkup(ctx);
  return {
    resources: [...link.resources, promotable(), files()],
    constraints: [
      ...ctx.members('drbd').map(({ name }) => onlyOn(name)),
      ...link.constraints,
      markup('rsc_colocation', {
        id: 'files-on-primary',
        rsc: MIRROR_FILES,
        'with-rsc': MIRROR_CLONE,
        'with-rsc-role': 'Promoted',
        score: 'INFINITY',
      }),
      order('files-after-promotion', [MIRROR_CLONE, MIRROR_FILES], {
        'first-action': 'promote',
        'then-action': 'start',
      }),
    ],
  };
}

/** All of the mirror is looked for, and runs, on its two servers and no other host. */
function onlyOn(node: string): Markup {
  const all = { 'rsc-pattern': `^${MIRROR}-`, 'resource-discovery': 'exclusive' };
  return markup('rsc_location', { id: `${MIRROR}-on-${node}`, ...all, node, score: '0' });
}

/** DRBD runs on both, and one is promoted. */
function promotable(): Markup {
  const one = {
    promotable: 'true',
    'promoted-max': '1',
    'promoted-node-max': '1',
    'clone-max': '2',
    'clone-node-max': '1',
    // Five looks of the agent between the end of a lost server and the promotion, less than a second each. Without them the
    // server that comes back first is not told that the other one has newer data, and the older might be promoted.
    notify: 'true',
    interleave: 'true',
  };
  return markup('clone', { id: MIRROR_CLONE }, [
    markup('meta_attributes', { id: `${MIRROR_CLONE}-meta` }, pairs(`${MIRROR_CLONE}-meta`, one)),
    markup('primitive', { id: MIRROR, class: 'ocf', provider: 'linbit', type: 'drbd' }, [
      attributes(MIRROR, { drbd_resource: MIRROR }),
      // Times as the agent advises; a promotion waits until the lost server is known to be off.
      operations(MIRROR, [
        { name: 'start', interval: '0s', timeout: '240s' },
        { name: 'promote', interval: '0s', timeout: '150s' },
        { name: 'demote', interval: '0s', timeout: '90s' },
        { name: 'notify', interval: '0s', timeout: '90s' },
        { name: 'stop', interval: '0s', timeout: '100s' },
        { name: 'monitor', interval: '10s', timeout: '60s', role: 'Promoted' },
        { name: 'monitor', interval: '20s', timeout: '60s', role: 'Unpromoted' },
      ]),
    ]),
  ]);
}

function files(): Markup {
  // Whoever has it is the last to be fenced, where that is a matter of time (priority-fencing-delay).
  const meta = { ...STAY, ...FAILURES, priority: '10' };
  const mount = {
    device: MIRROR_DEVICE,
    directory: MIRROR_DIRECTORY,
    fstype: 'ext4',
    options: 'noatime,prjquota',
    // Else it asks every open file where it is, also those of instances, whose server it has just stopped.
    force_unmount: 'safe',
  };
  return markup('primitive', { id: MIRROR_FILES, class: 'ocf', provider: 'heartbeat', type: 'Filesystem' }, [
    markup('meta_attributes', { id: `${MIRROR_FILES}-meta` }, pairs(`${MIRROR_FILES}-meta`, meta)),
    attributes(MIRROR_FILES, mount),
    operations(MIRROR_FILES, [
      { name: 'start', interval: '0s', timeout: '120s' },
      { name: 'stop', interval: '0s', timeout: '120s' },
      { name: 'monitor', interval: '60s', timeout: '60s' },
    ]),
  ]);
}

export function unitMarkup(ctx: ClusterContext, wanted: MirroredContribution): Told {
  const { unit, after = [], first, startTimeout, stopTimeout } = wanted;
  const id = resourceId(unit);
  const meta = { ...STAY, ...FAILURES, ...(first === true ? FIRST : {}) };
  const address = addressMarkup(ctx, wanted, meta);
  return {
    resources: [
      markup('primitive', { id, class: 'ocf', provider: PROVIDER, type: AGENTS.moving }, [
        markup('meta_attributes', { id: `${id}-meta` }, pairs(`${id}-meta`, meta)),
        attributes(id, { unit }),
        operations(id, [
          { name: 'start', interval: '0s', timeout: `${startTimeout}s` },
          { name: 'stop', interval: '0s', timeout: `${stopTimeout}s` },
          { name: 'monitor', interval: monitorInterval(ctx), timeout: '60s' },
        ]),
      ]),
      ...address.resources,
    ],
    constraints: [
      markup('rsc_colocation', { id: `${id}-with-files`, rsc: id, 'with-rsc': MIRROR_FILES, score: 'INFINITY' }),
      order(`${id}-after-files`, [MIRROR_FILES, id]),
      // Only when both are to start: one that fails does not keep the others from serving.
      ...after.map(resourceId).map((other) => order(`${id}-after-${other}`, [other, id], { kind: 'Optional' })),
      ...address.constraints,
    ],
  };
}

/**
 * It comes last and goes first: clients are never refused, they wait. With the prefix of the network it is a secondary address,
 * so a client on the same server speaks from the server's own, and its connection follows when this one moves.
 */
function addressMarkup(
  ctx: ClusterContext,
  { unit, address }: MirroredContribution,
  meta: Readonly<Record<string, string>>,
): Told {
  if (address === undefined) return { resources: [], constraints: [] };
  const id = addressId(unit);
  return {
    resources: [
      markup('primitive', { id, class: 'ocf', provider: 'heartbeat', type: 'IPaddr2' }, [
        markup('meta_attributes', { id: `${id}-meta` }, pairs(`${id}-meta`, meta)),
        attributes(id, { ip: address.ip, cidr_netmask: String(address.prefix) }),
        operations(id, [
          { name: 'start', interval: '0s', timeout: '60s' },
          { name: 'stop', interval: '0s', timeout: '60s' },
          { name: 'monitor', interval: monitorInterval(ctx), timeout: '60s' },
        ]),
      ]),
    ],
    constraints: [
      markup('rsc_colocation', { id: `${id}-with-unit`, rsc: id, 'with-rsc': resourceId(unit), score: 'INFINITY' }),
      order(`${id}-after-unit`, [resourceId(unit), id]),
    ],
  };
}

/**
 * The NFS grace period starts with the server, and clients cannot reclaim their locks until its address is up. An aborted
 * transition starts nothing new until its running actions end, so no slow start may be under way between those two.
 */
export function addressesFirst(units: readonly MirroredContribution[]): Told {
  const addresses = units.filter(({ address }) => address !== undefined).map(({ unit }) => addressId(unit));
  const others = units.filter(({ address }) => address === undefined).map(({ unit }) => resourceId(unit));
  const startOnly = { kind: 'Optional', symmetrical: 'false' };
  return {
    resources: [],
    constraints: addresses.flatMap((first) =>
      others.map((id) => order(`${id}-after-${first}`, [first, id], startOnly)),
    ),
  };
}

export function addressId(unit: string): string {
  return `${resourceId(unit)}-address`;
}

/** Apart from the clones of units that run on all hosts. */
export function resourceId(unit: string): string {
  return `${MIRROR}-${unit}`;
}

function order(id: string, inOrder: readonly [string, string], how: Readonly<Record<string, string>> = {}): Markup {
  const both = ['first', 'then'].map((name, index) => [name, inOrder[index] ?? ''] as const);
  return markup('rsc_order', { id, ...Object.fromEntries(both), ...how });
}
