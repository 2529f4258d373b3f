// What the engine is given: the desired state of the whole cluster, ordered by component and step.
// Built by run/desired.ts from the components; the engine knows no component.
import type { MemberGroup } from '../model/member-group.ts';
import type { Resource } from '../model/resource.ts';
import { UNIT_KIND } from '../model/unit.ts';
import type { UnitDesired } from '../model/unit.ts';

export type DesiredStep =
  /** `inTurn`: one host after the other, as long as all goes well. */
  | {
      readonly on: 'each';
      readonly inTurn?: boolean;
      readonly resources: ReadonlyMap<string, readonly Resource[]>;
    }
  /** Done on one host: the first candidate whose group member serves, else the first reachable one. */
  | {
      readonly on: 'one';
      readonly candidates: readonly string[];
      readonly group?: string;
      readonly resources: readonly Resource[];
    }
  | { readonly on: 'members'; readonly group: MemberGroup };

export interface DesiredComponent {
  readonly id: string;
  readonly title: string;
  /** Ids of components in this list that must be finished before. The list is in a valid order already. */
  readonly after: readonly string[];
  readonly steps: readonly DesiredStep[];
  /** It takes away what the others have replaced, so it is left out while a host is unreachable or a restart waits. */
  readonly onlyWhenComplete?: true;
}

export interface DesiredState {
  readonly hosts: readonly string[];
  /** Hosts the lock is held on (a majority of them). */
  readonly lockHosts: readonly string[];
  readonly components: readonly DesiredComponent[];
  /**
   * Hash of all that is desired, with names in the place of secrets: a plan that was made before there were secrets
   * still holds when they have been made. Absent: the resources themselves count.
   */
  readonly fingerprint?: string;
  /** Only these hosts are changed (limit.ts); absent: all. */
  readonly limit?: readonly string[];
}

export function memberGroups({ components }: Pick<DesiredState, 'components'>): readonly MemberGroup[] {
  return components.flatMap(({ steps }) => steps.flatMap((step) => (step.on === 'members' ? [step.group] : [])));
}

/** The units that these components give a host, in any state. */
export function unitsOn(components: readonly DesiredComponent[], host: string): readonly UnitDesired[] {
  return components
    .flatMap(({ steps }) => steps.flatMap((step) => (step.on === 'each' ? (step.resources.get(host) ?? []) : [])))
    .flatMap(({ kind, desired }) => (kind === UNIT_KIND ? [desired as UnitDesired] : []));
}
