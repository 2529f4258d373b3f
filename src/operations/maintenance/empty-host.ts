// A host without running instances, and back in use. What cannot move is shut down when the operator wants that, and starts
// again with the host. Done again it goes on where it was cut off.
import { timeLeft } from '../../lib/estimate.ts';
import { plural } from '../../lib/text.ts';
import { HastackError } from '../../model/error.ts';
import { enableComputeHost, listComputeHosts } from '../../openstack/compute-hosts.ts';
import { listInstancesOn } from '../../openstack/instances.ts';
import type { CloudInstance } from '../../openstack/instances.ts';
import { destinationWaiter } from './destinations.ts';
import { isBusy } from './instance-states.ts';
import { moveAway } from './migrate.ts';
import { leaving, lookAtCloud, movesFrom, OUT_OF_USE, startWith, stopWith } from './moves.ts';
import type { CloudDesk } from './moves.ts';

export interface Emptying {
  readonly stopInstances: boolean;
  /** What it waits for. */
  readonly tell: (what: string) => void;
}

/** Resolves with what became of them. */
export async function emptyHost(desk: CloudDesk, host: string, { stopInstances, tell }: Emptying): Promise<string> {
  const awaitDestinations = destinationWaiter(desk, host, tell);
  await awaitDestinations();
  const look = await lookAtCloud(desk, host);
  const machine = look.machines.find(({ name }) => name === host);
  if (machine === undefined) return 'it runs none';
  const { refusal, pinned } = movesFrom(host, look);
  if (pinned.length > 0 && !stopInstances) throw staying(host, pinned.join('; '));
  if (refusal !== null && !stopInstances) throw staying(host, 'the other hosts lack the capacity');
  if (machine.enabled) await desk.loggedIn(async (session) => enableComputeHost(session, machine, OUT_OF_USE));
  const reasons = new Map<string, string | undefined>();
  const began = desk.clock.monotonic();
  let instances: readonly CloudInstance[];
  // One at a time: each takes all the bandwidth between the hosts. Listed anew, since owners start and delete instances meanwhile.
  for (;;) {
    // oxlint-disable-next-line no-await-in-loop
    instances = await desk.loggedIn(async (session) => listInstancesOn(session, host));
    const round = leaving(host, instances).filter(
      (each) => !reasons.has(each.id) && (refusal !== 'alone' || isBusy(each)),
    );
    if (round.length === 0) break;
    const total = reasons.size + round.length;
    for (const instance of round) {
      const rest = timeLeft(reasons.size, total, (desk.clock.monotonic() - began) / 1000);
      tell(`instance ${reasons.size + 1} of ${total} moves${rest}`);
      const move = async (): Promise<string | undefined> => moveAway(desk, host, instance);
      // A second attempt often succeeds.
      // oxlint-disable-next-line no-await-in-loop
      reasons.set(instance.id, (await move()) && (await awaitDestinations().then(move)));
    }
  }
  const left = leaving(host, instances);
  if (left.length > 0 && !stopInstances)
    throw staying(
      host,
      left.map(({ id, name }) => `${name}: ${reasons.get(id) ?? 'it was started meanwhile'}`).join('; '),
    );
  requireStoppable(host, left);
  if (left.length > 0) await stopWith(desk, host, left);
  const moved = reasons.size - instances.filter(({ id }) => reasons.has(id)).length;
  return `${moved} moved${left.length === 0 ? '' : `, ${left.length} shut down`}`;
}

/** Before the first is shut down: that would be in vain if another one keeps the host up. */
function requireStoppable(host: string, instances: readonly CloudInstance[]): void {
  const stuck = instances.filter((each) => each.status !== 'ACTIVE' || isBusy(each));
  if (stuck.length === 0) return;
  const names = stuck.map(({ id, name, status, task }) => `${name} (${id}, ${task ?? status})`);
  throw new HastackError({
    code: 'refused',
    host,
    message: `instances on ${host} could not be migrated, and Nova cannot stop them in their state: ${names.join(', ')}`,
    hint: 'make them ACTIVE (openstack server unpause, unrescue or resize confirm), then run the same command again',
  });
}

/** Nova may put instances there again, unless somebody else did not want that; those that were shut down start. */
export async function useHost(desk: CloudDesk, host: string): Promise<string | undefined> {
  const machine = (await desk.loggedIn(listComputeHosts)).find(({ name }) => name === host);
  if (machine?.reason === OUT_OF_USE) await desk.loggedIn(async (session) => enableComputeHost(session, machine));
  const started = await startWith(desk, host);
  return started === 0 ? undefined : `${plural(started, 'instance')} started again`;
}

function staying(host: string, reason: string): HastackError {
  return new HastackError({
    code: 'refused',
    host,
    message: `instances stay on ${host}: ${reason}`,
    hint: 'with --stop-instances they are shut down, and start again with it',
  });
}
