// From what every RabbitMQ member says to what is done next. Pure; the rules, in order:
//  1. Members are compared: each tells on which others its Mnesia runs. Members that name each other are one side.
//  2. The side with a majority is right: of its own members, and of all that hold data. The second matters when a
//     member came back blank, found nobody and went on as a cluster of one, whose only member it is. Data of members that
//     the side was told to forget do not count. Without a majority
//     sides are never merged: the operator says which one counts by giving up the hosts of the other (`--without`).
//  3. What is outside of it is brought in, one member at a time (recovery-outside.ts).
//  4. When none serves, all are started and wait for the one that stopped last. It is passed over only with
//     `--without`: it may hold later definitions and messages.
// Manual: https://www.rabbitmq.com/docs/4.0/clustering#restarting, /partitions#recovering
import type { HostView, RecoveryOptions, RecoveryVerdict } from '../../model/recovery.ts';
import type { BrokerEvidence } from './evidence.ts';
import { bringIn, isStopped } from './recovery-outside.ts';
import type { Base, Read, Side, View } from './recovery-outside.ts';
import { forceStep, startWaitingStep, stopStep } from './recovery-steps.ts';

/** Members that find each other serve within 15 s (measured). */
const SETTLE_SECONDS = 30;
/** A member waits for the others ten times 30 s, then systemd starts it again. Source: mnesia_table_loading_retry_*. */
const WAIT_SECONDS = 330;

export function decideRabbitmq(views: readonly HostView<BrokerEvidence>[], given: RecoveryOptions): RecoveryVerdict {
  const options = { ...given, without: given.without.filter((host) => views.some((view) => view.host === host)) };
  const read = views.filter((view): view is Read => view.read);
  const all = sidesOf(read);
  const sides = all.filter(({ running }) => running.some((host) => !options.without.includes(host)));
  const [only, ...others] = sides;
  const holding = read.filter(({ view }) => view.data).map(({ host }) => host);
  const forgotBy = (side: Side): readonly string[] =>
    read.flatMap(({ host, view }) => (side.hosts.includes(host) ? view.forgot : []));
  const withMajority = (side: Side): Base => {
    const forgotten = forgotBy(side);
    const held = holding.filter((host) => !forgotten.includes(host));
    const counted = [...new Set([...side.members, ...held])]
      .filter((host) => !options.without.includes(host))
      .toSorted();
    const majority = side.running.filter((host) => counted.includes(host)).length * 2 > counted.length;
    return { ...side, counted, majority };
  };
  if (only === undefined) {
    const heirs = holding.filter((host) => !options.without.includes(host));
    return all.length > 0 ? stopGivenUp(all, heirs) : afterOutage(views, read, options);
  }
  const bases = sides.map(withMajority);
  const right = bases.find(({ majority }) => majority);
  if (right !== undefined) return bringIn(right, views, options);
  if (others.length === 0) return bringIn(withMajority(only), views, options);
  return twoSides(sides, options);
}

/** Members that see the same others running, and that are seen by them. */
function sidesOf(read: readonly Read[]): readonly Side[] {
  const seen = new Map(read.flatMap(({ host, view }) => (view.node === undefined ? [] : [[host, view.node] as const])));
  const sides = new Map<string, Side>();
  for (const [host, node] of seen) {
    // What an unread member sees is not known: it is taken to agree.
    const running = node.running.filter((each) => each === host || (seen.get(each)?.running.includes(host) ?? true));
    const key = running.join(' ');
    const hosts = [...(sides.get(key)?.hosts ?? []), host];
    sides.set(key, { hosts, running, members: node.members });
  }
  return [...sides.values()];
}

/** Only members that do not count serve: the others go on without them, and take them in as new ones. */
function stopGivenUp(sides: readonly Side[], heirs: readonly string[]): RecoveryVerdict {
  const hosts = sides.flatMap((side) => side.hosts);
  const [first, ...rest] = hosts.map((host) => stopStep(host, 'is given up'));
  if (first !== undefined && heirs.length > 0)
    return { kind: 'steps', steps: [first, ...rest], warnings: [], left: [] };
  return {
    kind: 'refuse',
    reason: `RabbitMQ serves on ${hosts.join(', ')} only, and no other host that answers has its data`,
    hint: 'name only lost hosts with --without, not the one that is serving',
  };
}

function twoSides(sides: readonly Side[], { waited }: RecoveryOptions): RecoveryVerdict {
  const told = sides.map(({ running }) => running.join(' ')).join(' | ');
  const reason = `RabbitMQ is split and no side has a majority: ${told}`;
  if (waited < SETTLE_SECONDS) return { kind: 'wait', reason };
  const [, ...others] = sides.toSorted((a, b) => b.running.length - a.running.length);
  const example = others.flatMap(({ running }) => running.map((host) => `--without ${host}`)).join(' ');
  return {
    kind: 'refuse',
    reason,
    hint: `choose the side to keep and exclude the other hosts, for example ${example}: they resync from it, and lose their own changes since the split`,
  };
}

function afterOutage(views: readonly View[], read: readonly Read[], options: RecoveryOptions): RecoveryVerdict {
  const { without } = options;
  const holding = read.filter(({ view }) => view.data);
  if (holding.length === 0) return nothingHeld(views);
  const counted = holding.filter(({ host }) => !without.includes(host));
  const [first, ...rest] = counted.filter(({ view }) => isStopped(view));
  if (first !== undefined) {
    const steps = [startWaitingStep(first.host), ...rest.map(({ host }) => startWaitingStep(host))] as const;
    return { kind: 'steps', steps, warnings: [], left: [] };
  }
  const names = holding.map(({ host }) => host).join(', ');
  const away = views.filter(({ host, read: answered }) => !answered && !without.includes(host)).map(({ host }) => host);
  // They may have looked for each other for long before anybody asked. A host that is away may be booting: it has its time.
  const looked = without.length > 0 && away.length === 0 ? Math.min(...counted.map(({ view }) => view.runsFor)) : 0;
  const waited = Math.max(options.waited, looked);
  const patience = away.length === 0 && without.length === 0 ? WAIT_SECONDS : SETTLE_SECONDS;
  if (waited < patience) return { kind: 'wait', reason: `RabbitMQ on ${names} looks for the others` };
  if (away.length > 0) return waitsFor(names, away);
  const latest = latestOf(counted);
  if (without.length === 0 || latest === undefined) return waitsForEachOther(names, holding);
  return { kind: 'steps', steps: [forceStep(latest.host, without)], warnings: [], left: [] };
}

/** Who saw the fewest others when it went down outlived the most. */
function latestOf(holding: readonly Read[]): Read | undefined {
  const others = ({ host, view }: Read): number => view.survivors.filter((each) => each !== host).length;
  return holding.toSorted((a, b) => others(a) - others(b))[0];
}

function nothingHeld(views: readonly View[]): RecoveryVerdict {
  const away = views.filter(({ read }) => !read).map(({ host }) => host);
  return {
    kind: 'refuse',
    reason: `no RabbitMQ member that answers holds any data${away.length === 0 ? '' : `; ${away.join(', ')} may`}`,
    hint: 'when all have lost them, `hastack apply` forms a new cluster: services make their queues again',
  };
}

function waitsFor(names: string, away: readonly string[]): RecoveryVerdict {
  return {
    kind: 'refuse',
    reason: `RabbitMQ on ${names} waits for ${away.join(', ')}, which may have stopped last and hold later messages`,
    hint: `power ${away.join(', ')} on and run it again, or discard the data that only it holds: --without ${away[0] ?? ''}`,
  };
}

function waitsForEachOther(names: string, holding: readonly Read[]): RecoveryVerdict {
  const latest = latestOf(holding)?.host;
  const given = holding.find(({ host }) => host !== latest)?.host ?? latest ?? '';
  return {
    kind: 'refuse',
    reason: `the RabbitMQ members ${names} have waited for each other for more than ${WAIT_SECONDS} s`,
    hint: `see whether they reach each other (ports 4369 and 25672); to start from the copy of the others: --without ${given}`,
  };
}
