// What apply would deploy for a spec, with the files of its host srv1.
import { COMPONENTS } from '../../src/components/registry.gen.ts';
import type { Cluster } from '../../src/model/cluster.ts';
import { clusterContext } from '../../src/run/context.ts';
import { clusterComponents, desiredState } from '../../src/run/desired.ts';
import type { FileDesired } from '../../src/resources/file.ts';
import type { PacemakerDesired } from '../../src/resources/pacemaker.ts';
import { checkSpec, requireCluster } from '../../src/spec/check.ts';
import { fakeIdentity } from './fake-identity.ts';

export const clusterOf = (text: string): Cluster => requireCluster(checkSpec(text, 'cluster.yaml'));

export function deployment(cluster: Cluster) {
  const deployed = clusterComponents(cluster, COMPONENTS);
  const boards = new Map(cluster.hosts.map(({ name }) => [name, 'password']));
  const identity = { ...fakeIdentity(cluster, deployed), boards };
  const { components } = desiredState(cluster, deployed, identity);
  const steps = components.flatMap((each) => each.steps);
  const onSrv1 = steps.flatMap((step) => (step.on === 'each' ? (step.resources.get('srv1') ?? []) : []));
  const last = components.at(-1)?.steps.flatMap((step) => (step.on === 'one' ? step.resources : [])) ?? [];
  const files = onSrv1.flatMap(({ kind, desired }) => (kind === 'file' ? [desired as FileDesired] : []));
  return {
    components,
    deployed,
    onSrv1,
    last,
    ctx: clusterContext({ cluster, deployed, identity }),
    told: last.at(-1)?.desired as PacemakerDesired,
    text: (name: string): string =>
      files.flatMap((each) => (each.type === 'file' && each.path.endsWith(name) ? each.content : [])).join(''),
  };
}
