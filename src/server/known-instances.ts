// The instances of all projects. Nova needs seconds for a list of a thousand, so between two whole lists it is asked only
// for those that changed. The whole lists catch what that misses: new floating IPs, and a clock that is far off.
import type { Clock } from '../model/clock.ts';
import { listChangedInstances, listInstances } from '../openstack/instances.ts';
import type { CloudInstance } from '../openstack/instances.ts';
import type { Session } from '../openstack/session.ts';

/** Of the time, at most this part is spent on whole lists. A small cloud gets only those. */
const SHARE = 0.05;
/** For clocks that differ, and for transactions that commit late. */
const OVERLAP_MS = 30_000;

interface Known {
  readonly instances: readonly CloudInstance[];
  readonly askedAt: number;
  /** Monotonic. */
  readonly wholeDue: number;
}

export class KnownInstances {
  readonly #clock: Pick<Clock, 'now' | 'monotonic'>;
  readonly #signal: AbortSignal | undefined;
  #known: Known | undefined;

  constructor(clock: Pick<Clock, 'now' | 'monotonic'>, signal?: AbortSignal) {
    this.#clock = clock;
    this.#signal = signal;
  }

  async refreshed(session: Session): Promise<readonly CloudInstance[]> {
    const [before, askedAt, began] = [this.#known, this.#clock.now(), this.#clock.monotonic()];
    if (before === undefined || began >= before.wholeDue) {
      const instances = await listInstances(session, this.#signal);
      this.#known = { instances, askedAt, wholeDue: began + (this.#clock.monotonic() - began) / SHARE };
      return instances;
    }
    const changed = await listChangedInstances(session, before.askedAt - OVERLAP_MS, this.#signal);
    const byId = new Map([...before.instances, ...changed].map((each) => [each.id, each]));
    const instances = [...byId.values()].filter(({ status }) => !status.endsWith('DELETED'));
    this.#known = { ...before, instances, askedAt };
    return instances;
  }
}
