// Who does what right now: the holder of the virtual address, the database that takes the writes. Read from the hosts,
// never assumed. Two holders of one address, or none, is a finding of its own: no drill starts over it.
import type { Clock } from '../model/clock.ts';
import type { Vip } from '../model/cluster.ts';
import { HastackError } from '../model/error.ts';
import { connectMysql, type MysqlTarget } from '../net/mysql.ts';
import { sh } from '../remote/shell.ts';
import { notYet, ready, waitUntil } from '../lib/poll.ts';
import type { Drill, InstancePlace, Placement } from './drill.ts';
import { mustRun, type DrillHosts } from './hosts.ts';

export interface OvnQuestion {
  readonly members: readonly string[];
  /** A script that succeeds on the leader of the southbound database. */
  readonly leads: string;
}

export interface PlacementQuestion {
  readonly hosts: DrillHosts;
  readonly controlHosts: readonly string[];
  readonly members: Placement['members'];
  /** Hosts that may hold the address. */
  readonly candidates: readonly string[];
  readonly vipAddress: string;
  /** The VIP of the desktop portal. */
  readonly edge?: Pick<Vip, 'address' | 'hosts'> | undefined;
  /** Absent: there is none to ask. */
  readonly database: MysqlTarget | undefined;
  /** RabbitMQ members; the queue of the probe is led by one of them. */
  readonly brokers: readonly string[];
  readonly ovn?: OvnQuestion | undefined;
  readonly instance?: ((signal?: AbortSignal) => Promise<InstancePlace>) | undefined;
  readonly moveInstance?: ((host: string) => Promise<void>) | undefined;
  readonly clock: Clock;
  readonly signal?: AbortSignal | undefined;
}

async function findPlacement(question: PlacementQuestion): Promise<Placement> {
  const { edge } = question;
  const [vipHolder, edgeHolder, writer, ovnLeader, instance] = await Promise.all([
    findVipHolder(question),
    edge && findVipHolder({ ...question, candidates: edge.hosts, vipAddress: edge.address }),
    findWriter(question),
    findOvnLeader(question),
    question.instance?.(question.signal),
  ]);
  // One fault should not be two: rather a member that does nothing else.
  const brokers = question.brokers;
  const queueLeader = brokers.find((host) => host !== vipHolder && host !== writer) ?? brokers[0];
  const { controlHosts: hosts, members } = question;
  return { hosts, members, vipHolder, edgeHolder, writer, queueLeader, ovnLeader, instance };
}

/**
 * Who does what when a drill begins. The virtual address is moved first where one fault would else be two, and the probed
 * instance when the drill is about another kind of host than Nova chose.
 */
export async function placementFor(question: PlacementQuestion, drill: Wanted): Promise<Placement> {
  const placement = await findPlacement(question);
  const better = hostForInstance(drill, placement);
  if (better !== undefined) await question.moveInstance?.(better);
  else if (vipMustMove(drill, placement)) await moveVip(question, placement.vipHolder);
  else return placement;
  return findPlacement(question);
}

type Wanted = Pick<Drill, 'apart' | 'target'>;

/** Undefined: it may stay, or no host would do. */
export function hostForInstance({ target }: Wanted, placement: Placement): string | undefined {
  const { instance, members } = placement;
  if (instance === undefined || target(placement) !== undefined) return undefined;
  return peerLast(members('nova-compute'), instance).find(
    (host) => target({ ...placement, instance: { ...instance, host } }) !== undefined,
  );
}

/**
 * The other instance would have to leave its host first. For two minutes after a live migration, Nova's scheduler may then
 * send it to where the probed one has just arrived, and Nova puts it into ERROR.
 */
export function peerLast(hosts: readonly string[], instance: InstancePlace | undefined): readonly string[] {
  return hosts.toSorted((a, b) => Number(a === instance?.peer) - Number(b === instance?.peer));
}

/** Of two controllers, one has nothing to do only where the other does all: there the drill says whether it finds its host. */
export function vipMustMove({ apart, target }: Wanted, placement: Placement): boolean {
  if (apart !== true) return false;
  const { hosts, vipHolder, writer } = placement;
  return hosts.length === 2 ? target(placement) === undefined : vipHolder === writer;
}

/** By stopping keepalived there until another host has it. */
async function moveVip(question: PlacementQuestion, holder: string): Promise<void> {
  const { hosts, signal } = question;
  await mustRun(hosts, holder, { text: 'systemctl stop keepalived', signal });
  try {
    await waitUntil({
      clock: question.clock,
      deadlineMs: 15_000,
      periodMs: 300,
      what: `the address ${question.vipAddress} to leave ${holder}`,
      code: 'refused',
      ...(signal && { signal }),
      probe: async () => {
        const holders = await vipHolders(question);
        const elsewhere = holders.length === 1 && holders[0] !== holder;
        return elsewhere ? ready(undefined) : notYet(`held by ${holders.join(', ') || 'nobody'}`);
      },
    });
  } finally {
    // Also when the drill is being aborted: a host without keepalived is less redundancy than there was.
    await mustRun(hosts, holder, { text: 'systemctl start keepalived' });
  }
}

async function findVipHolder(question: PlacementQuestion): Promise<string> {
  const holders = await vipHolders(question);
  const [holder] = holders;
  if (holders.length === 1 && holder !== undefined) return holder;
  throw new HastackError({
    code: 'refused',
    message: `the address ${question.vipAddress} is held by ${holders.length === 0 ? 'nobody' : holders.join(' and ')}`,
    hint: 'Look at `hastack status`, then `hastack recover`.',
  });
}

async function vipHolders({ hosts, candidates, vipAddress, signal }: PlacementQuestion): Promise<readonly string[]> {
  const answers = await Promise.all(
    candidates.map(async (host) => {
      const listed = await mustRun(hosts, host, { text: sh`ip -o addr show to ${vipAddress}`, signal });
      return listed.trim() === '' ? [] : [host];
    }),
  );
  return answers.flat();
}

async function findOvnLeader(question: PlacementQuestion): Promise<string | undefined> {
  const { hosts, ovn, signal } = question;
  if (ovn === undefined) return undefined;
  const answers = await Promise.all(ovn.members.map((host) => hosts.run(host, ovn.leads, { signal })));
  return ovn.members.find((_, index) => answers[index]?.code === 0);
}

async function findWriter({ database, signal }: PlacementQuestion): Promise<string | undefined> {
  if (!database) return undefined;
  const connection = await connectMysql(database, signal);
  try {
    const rows = await connection.query('SELECT @@hostname AS host', [], { deadlineMs: 5000, signal });
    const host = rows[0]?.['host'];
    if (typeof host === 'string') return host.split('.')[0] ?? host;
  } finally {
    connection.destroy();
  }
  throw new HastackError({
    code: 'refused',
    message: 'the database does not say which member takes the writes',
    hint: 'Look at `hastack status`.',
  });
}
