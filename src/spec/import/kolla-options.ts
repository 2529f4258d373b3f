// Options of the services that Kolla-Ansible merges in from its folder of own configuration: how far hosts are overbooked is
// taken over, the rest is named by its keys only, since values may be passwords.
// Manual: https://docs.openstack.org/kolla-ansible/latest/admin/advanced-configuration.html
import { join } from 'node:path';
import { parseIni } from '../../formats/oslo-ini-read.ts';
import type { Lost, Said } from './found.ts';
import type { CustomConfig } from './kolla-ceph.ts';
import type { Settings } from './kolla-settings.ts';

/** What all compute hosts read; the later file counts. */
const OF_COMPUTE = ['global.conf', 'nova.conf', 'nova/nova-compute.conf'];
const RATIO = /^(?:initial_)?(?:cpu|ram|disk)_allocation_ratio$/;

export interface KeptOptions {
  /** Below `config`. */
  readonly lines: readonly Said[];
  readonly lost: readonly Lost[];
}

/** `imported`: files of the folder that the spec already accounts for. */
export function keptOptions(
  settings: Settings,
  { folder, paths, texts }: CustomConfig,
  imported: readonly string[],
): KeptOptions {
  const files = new Map(
    [...texts]
      .filter(([name]) => /\.(?:conf|ini|cnf)$/.test(name) && !/(?:^|\/)ceph[^/]*$/.test(name))
      .map(([name, text]) => [name, optionsIn(text, join(folder, name))]),
  );
  const ratios = OF_COMPUTE.flatMap((name) => files.get(name) ?? []).filter(
    ({ section, key, value }) => section === 'DEFAULT' && RATIO.test(key) && /^\d+(?:\.\d+)?$/.test(value),
  );
  const counting = [...new Map(ratios.map(({ key, value }) => [key, `${key}: ${value}`])).values()];
  const mode = settings.take('nova_libvirt_cpu_mode');
  const sections = [
    ...(counting.length === 0 ? [] : [`DEFAULT: { ${counting.join(', ')} }`]),
    ...(mode === undefined ? [] : [`libvirt: { cpu_mode: ${JSON.stringify(mode.value)} }`]),
  ];
  const from = [...new Set(ratios.map(({ at }) => at.file)), ...(mode === undefined ? [] : [mode.from])].join(', ');
  const lost = [...files].flatMap(([name, options]) => {
    const left = options.filter((option) => !ratios.includes(option));
    const keys = [...new Set(left.map(({ key }) => key))].join(', ');
    const place = name.startsWith('keystone/domains/') ? 'services.keystone.ldap' : 'config';
    return left.slice(0, 1).map(({ at }) => ({ at, message: `write below ${place} what you still need of: ${keys}` }));
  });
  const unread = [...paths.keys()]
    .filter((name) => !imported.includes(name) && (files.get(name) ?? []).length === 0)
    .map((name) => ({ at: { file: join(folder, name) }, message: 'this file is not imported' }));
  return {
    lines: sections.length === 0 ? [] : [{ value: `nova.conf: { ${sections.join(', ')} }`, from }],
    lost: [...lost, ...unread],
  };
}

function optionsIn(text: string, file: string) {
  return parseIni(text, file).document.sections.flatMap(({ name: section, options }) =>
    options.map(({ key, value, line, column }) => ({ section, key, value: value.trim(), at: { file, line, column } })),
  );
}
