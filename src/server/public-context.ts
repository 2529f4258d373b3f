// What it takes to know where something listens: that is no secret, so none is needed.
import { COMPONENTS } from '../components/registry.gen.ts';
import type { Cluster } from '../model/cluster.ts';
import type { ContextInput } from '../run/context.ts';
import { clusterComponents } from '../run/desired.ts';

const NO_IDENTITY = { secrets: new Map(), certificates: new Map(), caCertificate: '' };

export function publicContext(cluster: Cluster): ContextInput {
  return { cluster, deployed: clusterComponents(cluster, COMPONENTS), identity: NO_IDENTITY };
}
