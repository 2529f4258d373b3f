// Releases of OpenStack in their order, which release a file is for, and what options its service has there.
import type { AuditFile, Estate } from '../estate.ts';
import {
  BARBICAN,
  CINDER,
  GLANCE,
  HEAT,
  KEYSTONE,
  MASAKARI,
  NEUTRON,
  NOVA,
  OCTAVIA,
  OSLO,
  PLACEMENT,
} from './tables.ts';
import type { Entry, Vocabulary } from './vocabulary.ts';

const RELEASES = (
  'grizzly havana icehouse juno kilo liberty mitaka newton ocata pike queens rocky stein train ussuri victoria wallaby ' +
  'xena yoga zed 2023.1 2023.2 2024.1 2024.2 2025.1 2025.2 2026.1'
).split(' ');
/** Their other names, from 2023.1 on. */
const NAMES = 'antelope bobcat caracal dalmatian epoxy flamingo gazpacho'.split(' ');
/** The first version of Nova whose number counts releases. */
const LIBERTY = 12;

const SERVICES: readonly (readonly [RegExp, Vocabulary])[] = [
  [/^nova/, NOVA],
  [
    /^(?:neutron|ml2_conf|l3_agent|dhcp_agent|metadata_agent|openvswitch_agent|linuxbridge_agent|sriov_agent|ovs_)/,
    NEUTRON,
  ],
  [/^cinder/, CINDER],
  [/^glance/, GLANCE],
  [/^keystone/, KEYSTONE],
  [/^heat/, HEAT],
  [/^octavia/, OCTAVIA],
  [/^placement/, PLACEMENT],
  [/^masakari/, MASAKARI],
  [/^barbican/, BARBICAN],
  // A paste that does not tell its service.
  [/^some-service/, OSLO],
];

/** What the service of a file reads: its own options, and those of the libraries that all share. */
export function vocabulariesOf({ name }: Pick<AuditFile, 'name'>): readonly Vocabulary[] {
  const own = SERVICES.find(([pattern]) => pattern.test(name.slice(name.lastIndexOf('/') + 1)))?.[1];
  return own === undefined ? [] : [own, OSLO];
}

export function isBefore(one: string, other: string): boolean {
  return RELEASES.indexOf(one) < RELEASES.indexOf(other);
}

/** '' before the first one. */
export function releaseBefore(release: string): string {
  return RELEASES[RELEASES.indexOf(release) - 1] ?? '';
}

/** `2025.1`, `epoxy` or `31.0.0` of Nova; undefined when nothing tells. */
export function installedRelease(estate: Estate): string | undefined {
  return estate.view(findRelease);
}

function findRelease(estate: Estate): string | undefined {
  const kolla = estate.of('globals').flatMap(({ document }) => document.options).find(({ key }) => key === 'openstack_release')?.value; // prettier-ignore
  const written = (estate.assumed('openstack') ?? kolla ?? '').toLowerCase();
  if (RELEASES.includes(written)) return written;
  if (NAMES.includes(written)) return RELEASES[RELEASES.indexOf('2023.1') + NAMES.indexOf(written)];
  const version = estate.packageVersion('nova-common') ?? estate.packageVersion('python3-nova');
  return version === undefined ? undefined : RELEASES[RELEASES.indexOf('liberty') + Number.parseInt(version, 10) - LIBERTY]; // prettier-ignore
}

/** Of several entries the one that lives longest. */
export function latest(entries: readonly Entry[]): Entry | undefined {
  return entries.find(({ gone }) => gone === undefined) ?? entries.toSorted((a, b) => (isBefore(a.gone ?? '', b.gone ?? '') ? 1 : -1))[0]; // prettier-ignore
}
