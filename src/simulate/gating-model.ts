// The failure model by which `apply` refuses a spec. A spec that a release deployed must stay deployable, so this model
// is no stricter than 79f3b233: a promise that depends on an advisory rule (Pacemaker, DRBD, NFS, LVM) is at most
// at risk, and every VLAN is a link of its own. Pure.
import type { Cluster } from '../model/cluster.ts';
import type { PlacedRule } from '../model/failure.ts';
import { uplinksOf } from '../model/host-links.ts';
import { failureModel } from './model.ts';
import type { FailureModel } from './model.ts';

export function gatingModel(cluster: Cluster, rules: readonly PlacedRule[]): FailureModel {
  const hosts = cluster.hosts.map((host) => {
    // No interface name contains a slash, so these cannot collide with another.
    const separate = Object.entries(uplinksOf(host)).map(([network, name]) => [network, `${name}/`] as const);
    return { ...host, interfaces: Object.fromEntries(separate) };
  });
  return failureModel(
    { ...cluster, hosts },
    rules.map((rule) => ({ ...rule, advisory: false })),
  );
}
