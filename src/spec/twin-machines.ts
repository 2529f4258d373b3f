// The twin profile for hosts in `lab.machines`. They have a kernel and disks, so they keep the spec's settings where
// a setting can differ between hosts, or where no container shares it.
import type { Cluster, FileOverrides, Host, Role, TwinDifference } from '../model/cluster.ts';

export function isMachine({ lab }: Cluster, { name }: Host): boolean {
  return lab?.machines?.includes(name) === true;
}

/** Of the hosts with one of these roles, or of all. False without machines. */
export function onlyMachines(cluster: Cluster, roles?: readonly Role[]): boolean {
  const hosts = cluster.hosts.filter((host) => roles?.some((role) => host.roles.includes(role)) ?? true);
  return hosts.length > 0 && hosts.every((host) => isMachine(cluster, host));
}

/** Takes the profile's options for files (`laid`) back on machines, by giving them to each container instead of to all. */
export function sparingMachines(real: Cluster, laid: Cluster['overrides']): Cluster['overrides'] {
  if (!real.hosts.some((host) => isMachine(real, host))) return laid;
  const containers = real.hosts
    .filter((host) => !isMachine(real, host))
    .map(({ name }) => [name, merged(laid.all, laid.hosts[name] ?? {})] as const);
  return { all: real.overrides.all, hosts: { ...real.overrides.hosts, ...Object.fromEntries(containers) } };
}

export function machineDifferences({ lab }: Cluster): readonly TwinDifference[] {
  if (lab?.machines === undefined || lab.machines.length === 0) return [];
  return [
    {
      option: 'lab.machines',
      real: 'servers',
      twin: `QEMU machines for ${lab.machines.join(', ')}`,
      reason:
        'they have two CPUs (one without KVM), virtual NICs and disks, BIOS, and no CPU mitigations. Differences under `config` apply only to containers, except those of lab.config',
    },
  ];
}

function merged(all: FileOverrides, own: FileOverrides): FileOverrides {
  const files = Object.keys({ ...all, ...own }).map((file) => {
    const sections = Object.keys({ ...all[file], ...own[file] });
    return [file, Object.fromEntries(sections.map((name) => [name, { ...all[file]?.[name], ...own[file]?.[name] }]))];
  });
  return Object.fromEntries(files) as FileOverrides;
}
