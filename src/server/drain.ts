// Servers that are emptied from the console, in the background, and how far each has come. A drain that was cut off goes on
// when it is asked for again.
import type { DrainPlan, HostLook } from '../console/contract/hosts.ts';
import type { Clock } from '../model/clock.ts';
import type { Cluster } from '../model/cluster.ts';
import { HastackError } from '../model/error.ts';
import { enableComputeHost } from '../openstack/compute-hosts.ts';
import type { CloudInstance } from '../openstack/instances.ts';
import { compatibleMoves } from '../operations/maintenance/cpu-targets.ts';
import { moveAway } from '../operations/maintenance/migrate.ts';
import { lookAtCloud, machineOf, OUT_OF_USE } from '../operations/maintenance/moves.ts';
import type { CloudDesk, CloudLook } from '../operations/maintenance/moves.ts';
import type { Cloud } from './cloud.ts';

type Progress = NonNullable<HostLook['drain']>;

export class Drains {
  readonly #desk: CloudDesk;
  readonly #cluster: Cluster;
  readonly #running = new Map<string, Progress>();

  constructor(cloud: Pick<Cloud, 'loggedIn' | 'signal'>, clock: Clock, cluster: Cluster) {
    this.#cluster = cluster;
    this.#desk = { loggedIn: async (act) => cloud.loggedIn(act), clock, signal: cloud.signal };
  }

  progress(host: string): Progress | null {
    return this.#running.get(host) ?? null;
  }

  async plan(host: string): Promise<DrainPlan> {
    return planOf(this.#cluster, host, await lookAtCloud(this.#desk, host));
  }

  /** Resolves when it has begun. */
  async begin(host: string): Promise<void> {
    if (this.#running.get(host)?.ended === false) throw refused(`${host} is being drained already`);
    const look = await lookAtCloud(this.#desk, host);
    const machine = machineOf(look, host);
    const { moving, refusal, pinned, cpuWarning } = compatibleMoves(this.#cluster, host, look);
    if (pinned.length > 0) throw refused(pinned.join('; '));
    if (refusal !== null)
      throw refused(
        `the other servers cannot take the instances of ${host}${cpuWarning === null ? '' : `. ${cpuWarning}`}`,
      );
    await this.#desk.loggedIn(async (session) => enableComputeHost(session, machine, OUT_OF_USE));
    this.#running.set(host, { left: moving.length, failed: [], ended: false });
    void this.#move(host, moving);
  }

  /** New instances may be put there again; those that moved stay where they are. */
  async end(host: string): Promise<void> {
    const machine = machineOf(await lookAtCloud(this.#desk, host), host);
    await this.#desk.loggedIn(async (session) => enableComputeHost(session, machine));
    this.#running.delete(host);
  }

  async #move(host: string, moving: readonly CloudInstance[]): Promise<void> {
    const failed: Progress['failed'] = [];
    for (const [index, instance] of moving.entries()) {
      // Given back to use meanwhile, or the console ends.
      if (!this.#running.has(host) || this.#desk.signal?.aborted === true) return;
      try {
        // One after the other: each takes all that the network between the servers can carry.
        // oxlint-disable-next-line no-await-in-loop
        const reason = await moveAway(this.#desk, host, instance);
        if (reason !== undefined) failed.push({ instance: instance.name, reason });
      } catch (error) {
        failed.push(
          { instance: instance.name, reason: error instanceof Error ? error.message : String(error) },
          ...moving
            .slice(index + 1)
            .map(({ name }) => ({ instance: name, reason: 'the drain stopped before its turn' })),
        );
        break;
      }
      if (this.#running.has(host)) this.#running.set(host, { left: moving.length - index - 1, failed, ended: false });
    }
    if (this.#running.has(host)) this.#running.set(host, { left: 0, failed, ended: true });
  }
}

function planOf(cluster: Cluster, host: string, look: CloudLook): DrainPlan {
  machineOf(look, host);
  const { moving, staying, ...room } = compatibleMoves(cluster, host, look);
  return { host, move: moving.map(({ name }) => name), stay: staying.map(({ name }) => name), ...room };
}

function refused(message: string): HastackError {
  return new HastackError({ code: 'refused', message, hint: 'nothing was changed' });
}
