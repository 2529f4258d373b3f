// The value that `config:` of the spec, with its profiles, gives one option on one host.
import type { Cluster, OptionValue } from './cluster.ts';

/** Undefined when it is not set, null when it is removed. The host's own setting wins. */
export function hostOption(
  { overrides }: Pick<Cluster, 'overrides'>,
  host: string,
  [file, section, option]: readonly [file: string, section: string, option: string],
): OptionValue | null | undefined {
  const own = overrides.hosts[host]?.[file]?.[section]?.[option];
  return own === undefined ? overrides.all[file]?.[section]?.[option] : own;
}

/** As nova-compute reads it: overrides of nova-compute.conf win over those of nova.conf. */
export function computeOption(
  cluster: Pick<Cluster, 'overrides'>,
  host: string,
  at: readonly [section: string, option: string],
): OptionValue | undefined {
  const own = hostOption(cluster, host, ['nova-compute.conf', ...at]);
  return (own === undefined ? hostOption(cluster, host, ['nova.conf', ...at]) : own) ?? undefined;
}

/** MiB of a size as MariaDB and Ceph write it: bytes, `4G`, `4Gi`, `4GiB`. */
export function optionMiB(value: OptionValue | null | undefined): number | undefined {
  const [, digits, unit = ''] = /^(\d+)(?:([KMGT])i?)?B?$/i.exec(String(value)) ?? [];
  if (digits === undefined) return undefined;
  return Number(digits) * 1024 ** (['', 'K', 'M', 'G', 'T'].indexOf(unit.toUpperCase()) - 2);
}
