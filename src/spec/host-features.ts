// Objects under `cloud:` that the APIs accept but that the hosts, as the spec configures them, cannot serve.
// Warnings: such a spec deploys.
import type { Cluster } from '../model/cluster.ts';
import type { Finding } from '../model/finding.ts';
import { uplinksOf } from '../model/host-links.ts';
import type { CloudFile } from './cloud/objects.ts';
import type { ConfigEntry } from './config-entries.ts';
import { entriesOf, own } from './lookup.ts';

const PCI_ALIAS = 'pci_passthrough:alias';
const VLAN_INTERFACE = /\.\d+$|^vlan\d+$/;

export function hostFeatureFindings(
  files: readonly CloudFile[],
  cluster: Cluster,
  config: readonly ConfigEntry[],
): readonly Finding[] {
  return files.flatMap((file) => [...doubleTags(file, cluster), ...undefinedAliases(file, config)]);
}

function doubleTags({ spec, locate }: CloudFile, { hosts }: Cluster): readonly Finding[] {
  const networks = [
    ...entriesOf(spec.networks).map(([name, network]) => ({ name, network, above: [] })),
    ...entriesOf(spec.projects).flatMap(([project, contents]) =>
      entriesOf(contents.networks).map(([name, network]) => ({ name, network, above: ['projects', project] })),
    ),
  ];
  return networks.flatMap(({ name, network: { physical, vlan }, above }): readonly Finding[] => {
    if (physical === undefined || vlan === undefined) return [];
    const tagged = hosts.map((host) => own(uplinksOf(host), physical) ?? '').find((each) => VLAN_INTERFACE.test(each));
    if (tagged === undefined) return [];
    return [
      {
        rule: 'spec.double-vlan-tag',
        severity: 'warning',
        impact: 'Frames get two VLAN tags. Unless the switches do QinQ, instances on this network are unreachable.',
        message: `The network ${name} uses VLAN ${vlan} on ${physical}, whose interface ${tagged} is already a VLAN.`,
        at: locate([...above, 'networks', name, 'vlan']),
        remediation: `Add an edge network on an interface for VLAN ${vlan} and use it without vlan, or put ${physical} on a trunk.`,
        source: 'IEEE 802.1ad',
      },
    ];
  });
}

function undefinedAliases({ spec, locate }: CloudFile, config: readonly ConfigEntry[]): readonly Finding[] {
  const defined = new Set(
    config
      .filter(({ file, section, option }) => file.endsWith('nova.conf') && section === 'pci' && option === 'alias')
      .flatMap(({ value }) => Array.from(String(value).matchAll(/"name"\s*:\s*"([^"]*)"/g), ([, name]) => name)),
  );
  return entriesOf(spec.flavors).flatMap(([flavor, { properties }]) =>
    (own(properties, PCI_ALIAS) ?? '')
      .split(',')
      .map((request) => request.replace(/:.*/, '').trim())
      .filter((alias) => alias !== '' && !defined.has(alias))
      .map((alias): Finding => ({
        rule: 'spec.pci-alias',
        severity: 'warning',
        impact: 'Nova refuses to create instances of this flavor.',
        message: `The flavor ${flavor} requests the PCI alias ${alias}, which nova.conf does not define.`,
        at: locate(['flavors', flavor, 'properties', PCI_ALIAS]),
        remediation:
          'hastack does not set up PCI passthrough. Remove the property, or prepare the hosts yourself and set alias and device_spec under config: { nova.conf: { pci: ... } }.',
        source: 'Nova option [pci] alias',
      })),
  );
}
