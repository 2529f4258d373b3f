// The plan of an import, for the terminal. Names come from foreign files, so control characters are replaced.
import { formatDuration, indent, table } from '../../lib/text.ts';
import type { PlannedImport } from '../../operations/import/import.ts';
import { printable } from '../../render/style.ts';

export function importPlanText({ source, plan, resumes }: PlannedImport, now: number): string {
  const { flavor, storage, volumeType } = plan;
  const { size } = source.vm;
  const had = size === undefined ? '' : `; the VM has ${size.vcpus} vCPU, ${size.memoryMiB} MiB`;
  const becomes = storage === 'image' ? 'image' : `volume${volumeType ? ` (${volumeType.name})` : ''}`;
  const groups = plan.securityGroups.map(({ name }) => name).join(', ');
  const rows = [
    ['flavor', `${flavor.name}: ${flavor.vcpus} vCPU, ${flavor.ram} MiB${had}`],
    ['firmware', plan.firmware.toUpperCase()],
    ['guest', plan.converted ? 'converted by virt-v2v' : 'copied unchanged'],
    ...plan.disks.map(({ key, file, format, gibibytes, bus }, index) => [
      key,
      `${file} (${format}) → ${index === 0 ? 'boot ' : ''}${becomes}, ${gibibytes} GiB, ${bus}`,
    ]),
    ...plan.nics.map(({ key, from, network, mac, ip }) => [
      key,
      `${from === undefined ? '' : `${from} → `}${network.name}, ${mac ?? 'a new MAC address'}, ${ip ?? 'a new IP by DHCP'}`,
    ]),
    ...(plan.nics.length === 0 ? [] : [['security groups', groups || 'default']]),
    ...plan.omitted.map((what) => ['not imported', what]),
    ...(resumes === undefined
      ? []
      : [['resumes', `the import that began ${formatDuration((now - resumes) / 1000)} ago`]]),
  ];
  return printable(`Import ${plan.name} into project ${plan.project.name}:\n${indent(table(rows))}\n\n`);
}
