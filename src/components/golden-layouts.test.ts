// What makes a layout, reviewed as files: who balances, who holds which address, who keeps the database.
import { describe, expect, it } from 'vitest';
import { fakeIdentity } from '../../test/support/fake-identity.ts';
import { clusterComponents, desiredState } from '../run/desired.ts';
import type { FileDesired } from '../resources/file.ts';
import { renderedFiles } from '../operations/check/rendered-files.ts';
import { checkSpec, requireCluster } from '../spec/check.ts';
import { initText } from '../spec/init.ts';
import type { PresetName } from '../spec/presets/names.ts';
import { layTwinProfile } from '../spec/twin-profile.ts';
import { COMPONENTS } from './registry.gen.ts';

interface Layout {
  readonly preset: PresetName;
  readonly hosts: readonly string[];
  /** Files that tell this shape from others, besides those of every one. */
  readonly shown?: RegExp;
  /** A line of `services` that is added, and what its files are called by. */
  readonly variant?: { readonly name: string; readonly line: string };
}

const ROUTERS = /\/neutron\.conf$|\/l3_agent\.ini$|\/ovn-central$|\/rabbitmq\.conf$/;
const LAYOUTS: readonly Layout[] = [
  { preset: 'load-balancer-pair', hosts: ['lb1', 'ctl1'] },
  { preset: 'three-plus-2n', hosts: ['ctl5'], shown: /\/etc\/rabbitmq\/(rabbitmq\.conf|advanced\.config)$/ },
  { preset: 'ceph', hosts: ['sto1', 'cmp1'], shown: /\/ceph\.conf$|\/nova-compute\.conf$/ },
  { preset: 'split-plane', hosts: ['ctl1', 'net1', 'net3'], shown: ROUTERS },
  {
    preset: 'split-plane',
    hosts: ['net1'],
    shown: ROUTERS,
    variant: { name: 'l3-ha', line: 'neutron: { backend: ovs }' },
  },
];
const SHOWN = /haproxy\.cfg$|keepalived\.conf$|99-hastack\.cnf$|\/check-galera$/;

describe.each(LAYOUTS)('rendered files of $preset', ({ preset, hosts, shown, variant }) => {
  const text = initText(preset, {});
  const spec = variant === undefined ? text : text.replace('\nservices:\n', `\nservices:\n  ${variant.line}\n`);
  const folder = [preset, variant?.name].filter((name) => name !== undefined).join('-');
  const cluster = requireCluster(checkSpec(spec, `${preset}.yaml`));
  const deployed = clusterComponents(cluster, COMPONENTS);
  const state = desiredState(cluster, deployed, fakeIdentity(cluster, deployed));

  it.each(hosts)('%s', async (host) => {
    const files = state.components
      .flatMap(({ steps }) => steps)
      .flatMap((step) => (step.on === 'each' ? (step.resources.get(host) ?? []) : []))
      .filter(({ kind }) => kind === 'file')
      .map(({ desired }) => desired as FileDesired)
      .filter(({ type, path }) => type === 'file' && (SHOWN.test(path) || shown?.test(path) === true));
    expect(files.length).toBeGreaterThan(0);
    for (const desired of files) {
      if (desired.type !== 'file') continue;
      await expect(desired.content).toMatchFileSnapshot(`./__golden__/layouts/${folder}/${host}${desired.path}`);
    }
  });

  it('can be laid out on twins, on which tunnels have a network of their own', () => {
    const { cluster: twins } = layTwinProfile(cluster, {});
    expect(renderedFiles(twins).files.length).toBeGreaterThan(100);
  });
});
