// Decides whether a fenced host was healthy, from the injected faults alone: the cluster's own view is not evidence. Pure.
import type { FaultRecord, PowerEvent, RandomFault, RoundResult } from '../../model/random-drill.ts';
import { BROKER_UNIT, DATABASE_UNIT, type Layout } from './layout.ts';
import type { Sightings } from './watch.ts';

/** A fencing that was decided during a fault may arrive after it: detection, fencing delay and the agent's login. */
const GRACE_SECONDS = 60;
/** From power-on until a twin has rejoined, and from a BMC's return until a pending fencing is retried. */
const SLOW_GRACE_SECONDS = 180;

/** Powering off a host that is already off only confirms it. */
export function isFencing({ action, wasOn }: PowerEvent): boolean {
  return action !== 'on' && wasOn;
}

/** Adds the hosts that went down without a power fault or a BMC command, as a watchdog makes them. */
export function withSelfResets(
  commands: readonly PowerEvent[],
  downs: Sightings['downs'],
  faults: readonly FaultRecord[],
): readonly PowerEvent[] {
  const cuts = faults.filter(({ fault, outcome }) => fault.kind === 'host-power-off' && outcome !== 'skipped');
  const causes = [...commands.filter(isFencing), ...cuts.map(({ fault, from }) => ({ host: fault.host, at: from }))];
  const resets = downs
    .filter(
      (down) => !causes.some(({ host, at }) => host === down.host && at <= down.at && down.at <= at + GRACE_SECONDS),
    )
    .map((down): PowerEvent => ({ ...down, action: 'self-reset', by: down.host, wasOn: true }));
  return [...commands, ...resets].toSorted((a, b) => a.at - b.at);
}

export function wronglyFenced(
  layout: Layout,
  rounds: readonly RoundResult[],
  power: readonly PowerEvent[],
): readonly PowerEvent[] {
  return power.filter(isFencing).filter(({ host, at }) => {
    // Once the cluster was healthy again, no earlier fault justifies anything.
    const round = rounds.find(({ from, to, recovery }) => from <= at && (at <= to || recovery !== 'healthy'));
    if (round === undefined) return true;
    const faults = round.faults.filter(({ from, outcome }) => from <= at && outcome !== 'skipped');
    const boots = power.filter(
      (each) => each.host === host && round.from <= each.at && each.at < at && startsHost(each),
    );
    const impairedUntil = Math.max(
      ...faults.filter(({ fault }) => impairs(layout, fault).includes(host)).map(graceEnd),
      ...tiedSplits(layout, faults, host).map(graceEnd),
      ...boots.map((boot) => boot.at + SLOW_GRACE_SECONDS),
    );
    const delays = faults.filter(
      ({ fault, from }) => fault.kind === 'bmc-down' && fault.host === host && from <= impairedUntil,
    );
    return at > Math.max(impairedUntil, ...delays.map(graceEnd));
  });
}

function startsHost({ action, wasOn }: PowerEvent): boolean {
  return action === 'on' ? !wasOn : action !== 'off' && action !== 'shutdown';
}

/** The hosts that a fault makes unhealthy. */
function impairs({ hosts, members, drbd }: Layout, fault: RandomFault): readonly string[] {
  const { host } = fault;
  switch (fault.kind) {
    case 'host-power-off':
    case 'memory-pressure':
      return [host];
    case 'nic-cut': {
      const links = hosts.find(({ name }) => name === host)?.links ?? [];
      return links.some(({ network, addressed }) => addressed && network === fault.network) ? [host] : [];
    }
    case 'partition-one-way': {
      if (fault.peers.length === hosts.length - 1) return [host];
      // Corosync must drop one of two members that cannot talk. Any other host is still reached by a majority, if there is one.
      const ends = [host, ...fault.peers];
      const others = ends.filter((end) => !members.includes(end));
      if (others.length === 0) return ends;
      return others.length === 1 && members.length < 3 ? others : [];
    }
    case 'unit-frozen':
    case 'unit-starved':
      // A service that hangs on the DRBD volume blocks the failover.
      return drbd.includes(host) && [DATABASE_UNIT, BROKER_UNIT].includes(fault.unit) ? [host] : [];
    default:
      return [];
  }
}

/** Without a working quorum device, two members cannot tell whose link failed, and either may fence the other. */
function tiedSplits(layout: Layout, faults: readonly FaultRecord[], host: string): readonly FaultRecord[] {
  const { members, quorumDevices } = layout;
  if (members.length !== 2 || !members.includes(host)) return [];
  const hitting = (hosts: readonly string[]) =>
    faults.filter(({ fault }) => impairs(layout, fault).some((each) => hosts.includes(each)));
  const isTied = (split: FaultRecord): boolean =>
    quorumDevices.length === 0 ||
    hitting(quorumDevices).some((each) => each.from <= split.to && split.from <= graceEnd(each));
  return hitting(members).filter((each) => ['nic-cut', 'partition-one-way'].includes(each.fault.kind) && isTied(each));
}

function graceEnd({ fault, to }: FaultRecord): number {
  return to + (fault.kind === 'host-power-off' || fault.kind === 'bmc-down' ? SLOW_GRACE_SECONDS : GRACE_SECONDS);
}
