// Keys of `cloud:` that nothing reads beside the others. Pure.
import type { Cluster } from '../../model/cluster.ts';
import { entriesOf } from '../lookup.ts';
import type { SpecPath } from '../positions.ts';
import type { Hit } from '../rules/rule.ts';
import type { CloudSpec } from '../schema/cloud.ts';
import { unreadKeys } from '../unread-keys.ts';
import type { Unread } from '../unread-keys.ts';
import type { ProjectSpec } from './courses.ts';

type Network = Pick<NonNullable<ProjectSpec['networks']>[string], 'cidr' | 'physical' | 'vlan'>;

/** `networks`: those of the cluster; undefined for a cloud that hastack did not deploy. */
export function unreadCloudKeys(spec: CloudSpec, networks: Cluster['networks'] | undefined): readonly Hit[] {
  // The untagged network of an edge network gets its addresses from there.
  const lacksSubnet = ({ cidr, physical, vlan }: Network): boolean =>
    cidr === undefined && (physical === undefined || vlan !== undefined || networks === undefined);
  const ofNetworks = (path: SpecPath, all: Readonly<Record<string, Network>> | undefined): readonly Unread[] =>
    entriesOf(all)
      .filter(([, network]) => lacksSubnet(network))
      .flatMap(([name]) => subnetKeys([...path, 'networks', name]));
  const projects = (['projects', 'courses'] as const).flatMap((kind) =>
    entriesOf<Pick<ProjectSpec, 'networks' | 'routers'>>(spec[kind]).flatMap(([name, project]) => [
      ...ofNetworks([kind, name], project.networks),
      ...routerKeys([kind, name], project.routers),
    ]),
  );
  return unreadKeys(spec, [...imageKeys(spec), ...ofNetworks([], spec.networks), ...projects]);
}

function imageKeys({ images }: CloudSpec): readonly Unread[] {
  return entriesOf(images).map(([name, { known }]) => ({
    path: ['images', name, 'checksum'],
    when: known !== undefined,
    because: "a known image is the distribution's newest, and is verified against its list",
    fix: 'To pin one build, write its url instead of known',
  }));
}

function subnetKeys(path: SpecPath): readonly Unread[] {
  return ['gateway', 'pool', 'dns', 'dhcp'].map((key) => ({
    path: [...path, key],
    when: true,
    because: 'it belongs to the subnet of cidr, which is not given',
    fix: 'Add cidr beside it',
  }));
}

function routerKeys(path: SpecPath, routers: ProjectSpec['routers']): readonly Unread[] {
  return entriesOf(routers).flatMap(([name, { external }]) =>
    ['snat', 'address'].map((key) => ({
      path: [...path, 'routers', name, key],
      when: external === undefined,
      because: 'the router has no gateway',
      fix: 'Add external with the name of an external network',
    })),
  );
}
