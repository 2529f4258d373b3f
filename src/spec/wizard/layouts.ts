// What servers can be for, by how many there are: the roles of each, and what such a cloud gives and survives.
// Failover needs a majority of three servers, or a DRBD pair with fencing.
import type { Role } from '../../model/cluster.ts';
import { plural } from '../../lib/text.ts';

export const LAYOUTS = ['together', 'instances-apart', 'storage-apart', 'drbd-pair'] as const;
export type Layout = (typeof LAYOUTS)[number];

export interface Server {
  /** The name it gets unless the user has one. */
  readonly name: string;
  readonly roles: readonly Role[];
}

const CONTROL: readonly Role[] = ['control', 'network'];
const DATA: readonly Role[] = ['storage'];
const INSTANCES: readonly Role[] = ['compute'];

/** How many run the cloud, and as many keep its data: a copy on each. */
export const ENOUGH = 3;
/** Fewer hosts for instances than this, and a lost one leaves no room for any. */
const SPARE = 2;

/** Those that fit so many servers, the usual one first. */
export function layoutsFor(servers: number): readonly Layout[] {
  if (servers === 2) return ['together', 'drbd-pair'];
  const apart: readonly Layout[] = servers >= ENOUGH + SPARE ? ['instances-apart'] : [];
  const storage: readonly Layout[] = servers >= 2 * ENOUGH + SPARE ? ['storage-apart'] : [];
  return [...apart, 'together', ...storage];
}

export function serversOf(count: number, layout: Layout): readonly Server[] {
  if (layout === 'drbd-pair') return named('srv', count, [...CONTROL, ...INSTANCES, ...DATA]);
  const control = count < ENOUGH ? 1 : ENOUGH;
  if (layout === 'storage-apart') {
    return [
      ...named('ctl', control, CONTROL),
      ...named('sto', ENOUGH, DATA),
      ...named('cmp', count - control - ENOUGH, INSTANCES),
    ];
  }
  if (layout === 'instances-apart') {
    return [...named('ctl', control, [...CONTROL, ...DATA]), ...named('cmp', count - control, INSTANCES)];
  }
  return named('srv', count, INSTANCES).map((server, index) =>
    index < control ? { ...server, roles: [...CONTROL, ...DATA, ...INSTANCES] } : server,
  );
}

function named(prefix: string, count: number, roles: readonly Role[]): readonly Server[] {
  return Array.from({ length: count }, (_, index) => ({ name: `${prefix}${index + 1}`, roles }));
}

/** Who does what, for a choice and for the head of the spec. */
export function layoutText(count: number, layout: Layout): string {
  const rest = count - ENOUGH;
  if (count === 1) return '1 all-in-one server';
  if (layout === 'drbd-pair') return '2 servers as a DRBD pair, with failover';
  if (count === 2) return '2 servers: the first is controller and storage host, both run instances';
  if (layout === 'storage-apart') {
    return `${ENOUGH} controllers, ${ENOUGH} storage hosts, ${rest - ENOUGH} compute hosts`;
  }
  if (layout === 'instances-apart') return `${ENOUGH} controllers with storage, ${rest} compute hosts`;
  return rest === 0
    ? `${ENOUGH} hyperconverged servers`
    : `${ENOUGH} controllers with storage, all ${count} run instances`;
}

/** What it survives and what it does not, for somebody who has to decide whether that will do; in short lines. */
export function survivalText(count: number, layout: Layout): readonly string[] {
  if (layout === 'drbd-pair')
    return ['Either server may fail: the other fences it and takes over in about two minutes.'];
  if (count === 1) {
    return [
      'For tests and training. The cloud is down while this server is,',
      'and no other server has a copy of the data.',
    ];
  }
  if (count === 2) {
    return [
      'The cloud is down while the first server is, and the data is not replicated.',
      'For failover, use a DRBD pair (--layout drbd-pair) or a third server.',
    ];
  }
  return [
    `Any one of the ${plural(count, 'server')} may fail: the APIs fail over.`,
    'Its instances restart automatically only with instance HA, which needs BMCs or watchdogs.',
  ];
}
