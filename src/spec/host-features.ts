// Objects under `cloud:` that the APIs accept but that the hosts, as the spec configures them, cannot serve.
// Only `tpm` and `devices` are refused: a spec with the same as `properties` has always deployed.
import type { Cluster } from '../model/cluster.ts';
import type { Finding } from '../model/finding.ts';
import { uplinksOf } from '../model/host-links.ts';
import type { CloudFile } from './cloud/objects.ts';
import type { ConfigEntry } from './config-entries.ts';
import { entriesOf, own } from './lookup.ts';
import { pciCards } from '../model/pci.ts';
import { PCI_ALIAS, hasTpms } from '../model/pinned.ts';
import { extraSpecsOf, hasTpm } from './cloud/pins.ts';

const VLAN_INTERFACE = /\.\d+$|^vlan\d+$/;

export function hostFeatureFindings(
  files: readonly CloudFile[],
  cluster: Cluster,
  config: readonly ConfigEntry[],
): readonly Finding[] {
  return files.flatMap((file) => [
    ...doubleTags(file, cluster),
    ...undefinedAliases(file, cluster, config),
    ...tpmImages(file, cluster),
  ]);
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

function undefinedAliases(
  { spec, locate }: CloudFile,
  cluster: Cluster,
  config: readonly ConfigEntry[],
): readonly Finding[] {
  const overridden = config
    .filter(({ file, section, option }) => file.endsWith('nova.conf') && section === 'pci' && option === 'alias')
    .flatMap(({ value }) => Array.from(String(value).matchAll(/"name"\s*:\s*"([^"]*)"/g), ([, name]) => name));
  const defined = overridden.length > 0 ? overridden : pciCards(cluster).map(({ name }) => name);
  return entriesOf(spec.flavors).flatMap(([name, flavor]) =>
    (own(extraSpecsOf(flavor), PCI_ALIAS) ?? '')
      .split(',')
      .map((request) => request.replace(/:.*/, '').trim())
      .filter((alias) => alias !== '' && !defined.includes(alias))
      .map((alias): Finding => {
        const isDevice = own(flavor.devices, alias) !== undefined;
        return {
          rule: 'spec.pci-alias',
          severity: isDevice ? 'critical' : 'warning',
          impact: 'Nova refuses to create instances of this flavor.',
          message: `The flavor ${name} requests the PCI alias ${alias}, which nova.conf does not define.`,
          at: locate(['flavors', name, ...(isDevice ? ['devices', alias] : ['properties', PCI_ALIAS])]),
          remediation: `Add services: { nova: { pci: { ${alias}: { id: "VENDOR:PRODUCT", hosts: [...] } } } }, and no alias under config.`,
          source: 'Nova option [pci] alias',
        };
      }),
  );
}

function tpmImages({ spec, locate }: CloudFile, cluster: Cluster): readonly Finding[] {
  return entriesOf(spec.images)
    .filter(([, image]) => hasTpm(image))
    .map(([name, { tpm, firmware }]): Finding => {
      const common = {
        rule: 'spec.tpm',
        at: locate(['images', name, tpm === true ? 'tpm' : 'properties']),
        source: 'https://docs.openstack.org/nova/2025.1/admin/emulated-tpm.html',
      };
      const broken = {
        ...common,
        severity: tpm === true ? 'critical' : 'warning',
        impact: 'Its instances do not start.',
      } as const;
      if (!hasTpms(cluster))
        return {
          ...broken,
          message: `The image ${name} has a TPM, whose key needs Barbican.`,
          remediation: 'Add services: { barbican: true }.',
        };
      if (tpm === true && firmware === 'bios')
        return {
          ...broken,
          message: `The image ${name} has Secure Boot, which needs UEFI.`,
          remediation: 'Remove firmware: bios.',
        };
      return {
        ...common,
        severity: 'info',
        impact: 'They stay down while their host is down, and `maintenance` needs --stop-instances.',
        message: `Instances of the image ${name} have a TPM, so Nova cannot live-migrate, evacuate or rebuild them.`,
        remediation: 'Use it only for guests that need a TPM, and back them up.',
      };
    });
}
