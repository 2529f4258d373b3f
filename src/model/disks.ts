// Which disks of a host Ceph may take: by name, or by a rule over what they are, since names by id differ on every host.
// The words are those of Ceph's own rules. Only empty disks are ever taken.
// Source: https://docs.ceph.com/en/reef/cephadm/services/osd/#advanced-osd-service-specifications
import { hostNamed, serviceHosts } from './cluster.ts';
import type { Cluster, ServiceOptions, Host } from './cluster.ts';

export interface DiskRule {
  /** A part of the model's name. */
  readonly model?: string;
  readonly size?: SizeRange;
  /** true: hard disks; false: SSDs and NVMe. */
  readonly rotational?: boolean;
  /** Paths of disks that are never taken. */
  readonly except?: readonly string[];
}

/** Bytes, both ends included. */
export interface SizeRange {
  readonly from?: number;
  readonly to?: number;
}

/** Paths of disks or files, or a rule. */
export type DiskChoice = readonly string[] | DiskRule;

export function isRule(choice: DiskChoice): choice is DiskRule {
  return !Array.isArray(choice);
}

/** The host's own choice, else the one for all hosts. */
export function disksFor(host: Host | undefined, ceph: ServiceOptions | undefined): DiskChoice {
  return host?.devices ?? (ceph?.['devices'] as DiskChoice | undefined) ?? [];
}

export interface DiskClaim {
  readonly by: 'Ceph' | 'DRBD';
  readonly choice: DiskChoice;
}

/** The disks that Ceph and DRBD may take on a host. */
export function diskClaims(cluster: Cluster, host: string): readonly DiskClaim[] {
  const claim = (service: 'ceph' | 'drbd', by: DiskClaim['by']): readonly DiskClaim[] =>
    serviceHosts(cluster, service).includes(host)
      ? [{ by, choice: disksFor(hostNamed(cluster, host), cluster.services[service]) }]
      : [];
  return [...claim('ceph', 'Ceph'), ...claim('drbd', 'DRBD')];
}
