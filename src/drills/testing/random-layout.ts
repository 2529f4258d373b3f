// The layout of a spec for random drills, without a deployed cluster.
import { readFileSync } from 'node:fs';
import { COMPONENTS } from '../../components/registry.gen.ts';
import type { Cluster } from '../../model/cluster.ts';
import { clusterComponents } from '../../run/desired.ts';
import { checkSpec, requireResolved } from '../../spec/check.ts';
import { layoutOf, type Layout } from '../random/layout.ts';

export function specLayout(spec: string): { readonly cluster: Cluster; readonly layout: Layout } {
  const cluster = requireResolved(checkSpec(readFileSync(spec, 'utf8'), spec));
  const deployed = clusterComponents(cluster, COMPONENTS);
  const members = (id: string) =>
    deployed.find(({ component }) => component.id === id)?.hosts.map(({ name }) => name) ?? [];
  return { cluster, layout: layoutOf({ cluster, members }) };
}
