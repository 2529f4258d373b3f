// The faults of one round: a pure function of layout, seed and round number, so any round can be replayed alone.
//
// Every round has a power cut, a fault while that host rejoins, and a mix of the other kinds. One host per round gets
// only process faults; otherwise any fencing on a small cluster would have a justification.
import { sha256Hex } from '../../lib/hash.ts';
import type { RandomFault, ScheduledFault } from '../../model/random-drill.ts';
import { BROKER_UNIT, DATABASE_UNIT, type HostLayout, type Layout } from './layout.ts';

type Kind = RandomFault['kind'];
type Range = readonly [number, number];

/** Seconds, from below the failure detectors' timeouts to well above. A killed process is left to the cluster. */
const HOLD: Readonly<Record<Kind, Range>> = {
  'host-power-off': [10, 50],
  'bmc-down': [10, 40],
  'nic-cut': [3, 35],
  'partition-one-way': [3, 35],
  'memory-pressure': [10, 25],
  'unit-starved': [5, 20],
  'unit-frozen': [2, 25],
  'process-killed': [0, 0],
};
const SHARP: readonly Kind[] = ['nic-cut', 'partition-one-way', 'unit-frozen', 'process-killed'];
const MIX: readonly Kind[] = [...SHARP, 'memory-pressure', 'unit-starved', 'process-killed'];
const MIX_WITHOUT_FENCING: readonly Kind[] = [...MIX, ...SHARP, 'unit-frozen', 'process-killed'];

const ROUND_SECONDS = 100;
/** Fencing and evacuation take longer than other failovers, so all times are stretched. */
const FENCING_PACE = 2;
const MOST_AT_ONCE = 3;
/** A target rests this long between two faults, and a host this long after a power cut. */
const REST_SECONDS = 10;
const BOOT_SECONDS = 30;
const TRIES = 40;

interface Draw {
  readonly between: (range: Range) => number;
  readonly pick: <T>(items: readonly T[]) => T | undefined;
}

interface Choice {
  readonly draw: Draw;
  readonly layout: Layout;
  /** Hosts that may get faults of the whole host. */
  readonly victims: readonly HostLayout[];
}

export function scheduleRound(layout: Layout, seed: number, round: number): readonly ScheduledFault[] {
  const draw = drawFrom(`${seed}/${round}`);
  const spared = layout.hosts.length > 1 ? draw.pick(layout.hosts) : undefined;
  const choice = { draw, layout, victims: layout.hosts.filter((host) => host !== spared) };
  const fences = layout.fenceable.length > 0;
  const pace = fences ? FENCING_PACE : 1;
  const placed: ScheduledFault[] = [];
  const place = (kinds: readonly Kind[], window: Range): void => {
    for (let tries = 0; tries < TRIES; tries += 1) {
      const fault = drawFault(draw.pick(kinds), choice);
      const next = fault && { fault, offset: draw.between(window), seconds: draw.between(HOLD[fault.kind]) };
      if (next === undefined || !fits(next, placed)) continue;
      placed.push(next);
      return;
    }
  };
  place(['host-power-off'], [0, ROUND_SECONDS / 4]);
  const poweredOn = Math.max(...placed.map(endOf));
  place(SHARP, [poweredOn + 5, poweredOn + 25]);
  for (const kind of fences ? MIX : MIX_WITHOUT_FENCING) place([kind], [0, ROUND_SECONDS]);
  const all = [...placed, ...deadBmc(placed, choice)].toSorted((a, b) => a.offset - b.offset);
  const first = all[0]?.offset ?? 0;
  return all.map(({ fault, offset, seconds }) => ({ fault, offset: (offset - first) * pace, seconds: seconds * pace }));
}

function drawFrom(seed: string): Draw {
  let counter = 0;
  const below = (limit: number): number => {
    counter += 1;
    return Number.parseInt(sha256Hex(`${seed}/${counter}`).slice(0, 12), 16) % limit;
  };
  return { between: ([low, high]) => low + below(high - low + 1), pick: (items) => items[below(items.length)] };
}

/** Undefined if the drawn host has no such target. */
function drawFault(kind: Kind | undefined, { draw, layout, victims }: Choice): RandomFault | undefined {
  const onUnit = kind === 'process-killed' || kind === 'unit-frozen' || kind === 'unit-starved';
  const target = draw.pick(onUnit ? layout.hosts : victims);
  if (kind === undefined || target === undefined) return undefined;
  const host = target.name;
  if (onUnit) {
    // Only MariaDB is starved: the forked workers of other services would keep the limit after the heal.
    const units = target.units.filter((unit) => kind !== 'unit-starved' || unit === DATABASE_UNIT);
    const stateful = units.filter((unit) => unit === DATABASE_UNIT || unit === BROKER_UNIT);
    const unit = draw.pick([...units, ...stateful]);
    return unit === undefined ? undefined : { kind, host, unit };
  }
  if (kind === 'nic-cut') {
    const link = draw.pick(target.links);
    return link && { kind, host, network: link.network };
  }
  if (kind !== 'partition-one-way') return { kind, host };
  const others = (hosts: readonly HostLayout[]) => hosts.map(({ name }) => name).filter((name) => name !== host);
  const onePeer = draw.pick([draw.pick(others(victims)), undefined]);
  const peers = onePeer === undefined ? others(layout.hosts) : [onePeer];
  const drops = draw.between([0, 1]) === 0 ? 'inbound' : 'outbound';
  return peers.length === 0 ? undefined : { kind, host, peers, drops };
}

function fits(next: ScheduledFault, placed: readonly ScheduledFault[]): boolean {
  const collides = placed.some((other) => {
    const isOff = other.fault.kind === 'host-power-off';
    if (other.fault.host !== next.fault.host || (!isOff && partOf(other.fault) !== partOf(next.fault))) return false;
    return (
      next.offset < endOf(other) + (isOff ? BOOT_SECONDS : REST_SECONDS) && other.offset < endOf(next) + REST_SECONDS
    );
  });
  const all = [...placed, next];
  const activeAt = (at: number): number => all.filter((each) => each.offset <= at && at <= endOf(each)).length;
  return !collides && all.every(({ offset }) => activeAt(offset) <= MOST_AT_ONCE);
}

/** A dead BMC matters only while its host might be fenced, so it starts just before such a fault. */
function deadBmc(placed: readonly ScheduledFault[], { draw, layout }: Choice): readonly ScheduledFault[] {
  const partner = draw.pick(placed.filter(({ fault }) => !('unit' in fault) && layout.fenceable.includes(fault.host)));
  if (partner === undefined) return [];
  const fault = { kind: 'bmc-down', host: partner.fault.host } as const;
  return [{ fault, offset: partner.offset - 2, seconds: draw.between(HOLD[fault.kind]) }];
}

function partOf(fault: RandomFault): string {
  return 'unit' in fault ? fault.unit : fault.kind;
}

function endOf({ offset, seconds }: ScheduledFault): number {
  return offset + seconds;
}
