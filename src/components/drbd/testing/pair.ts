// The desired state of the two-node-drbd preset, optionally edited.
import { fakeIdentity } from '../../../../test/support/fake-identity.ts';
import { clusterContext } from '../../../run/context.ts';
import { clusterComponents, desiredState } from '../../../run/desired.ts';
import type { FileDesired } from '../../../resources/file.ts';
import { checkSpec } from '../../../spec/check.ts';
import { initText } from '../../../spec/init.ts';
import { COMPONENTS } from '../../registry.gen.ts';

export function desiredPair(edit: (spec: string) => string = (spec) => spec) {
  const { cluster } = checkSpec(edit(initText('two-node-drbd', {})), 'two-node-drbd.yaml');
  if (cluster === undefined) throw new Error('the spec is invalid');
  const deployed = clusterComponents(cluster, COMPONENTS);
  const boards = new Map(cluster.hosts.map(({ name }) => [name, `board-of-${name}`]));
  const identity = { ...fakeIdentity(cluster, deployed), boards };
  const state = desiredState(cluster, deployed, identity);
  const steps = state.components.flatMap((component) => component.steps);
  const fileOf = (host: string, path: string): string => {
    const found = steps
      .flatMap((step) => (step.on === 'each' ? (step.resources.get(host) ?? []) : []))
      .map(({ kind, desired }) => (kind === 'file' ? (desired as FileDesired) : undefined))
      .find((file) => file?.path === path);
    return found?.type === 'file' ? found.content : '';
  };
  return { state, steps, fileOf, ctx: clusterContext({ cluster, deployed, identity }) };
}
