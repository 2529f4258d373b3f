// What a component needs when `host remove` takes one of its hosts away. Stopping the host's units and deploying the smaller
// cluster are the same for all components, and not declared here.
import type { Cluster } from './cluster.ts';
import type { Objection } from './member-group.ts';
import type { Recovery } from './recovery.ts';
import type { ResourceId } from './resource.ts';

export interface Leaving {
  /** The host that is removed, or one that the smaller cluster no longer gives this component. */
  readonly host: string;
  /** It does not answer, and the operator says that it is off for good. */
  readonly isOff: boolean;
  /** The component's hosts that keep it; for an agent that no other host has, the control hosts. */
  readonly staying: readonly [string, ...string[]];
  readonly after: Cluster;
}

export interface Departure {
  /** Why the cluster cannot do without the host, whatever its state. */
  readonly objection?: Objection;
  readonly warning?: string;
  readonly tasks: readonly DepartureTask[];
}

export interface DepartureTask {
  /**
   * `drain`: while the host serves; it loses nothing, and may refuse. `leave`: once the component's units there are stopped.
   * `last`: once the smaller cluster is deployed.
   */
  readonly stage: 'drain' | 'leave' | 'last';
  /** For the operator, who is asked first. */
  readonly does: string;
  readonly destroys?: string;
  /** A resource that refuses the smaller cluster until this is done. */
  readonly unblocks?: ResourceId;
  /** Read and decided anew after every step, so a killed removal continues. */
  readonly work: Recovery;
}
