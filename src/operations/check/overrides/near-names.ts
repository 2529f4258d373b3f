// Typing errors that the audit cannot see in a file alone: an override adds a section or option whose name is one edit
// from one that hastack writes there, that the OpenStack service declares, or that is commonly set there.
import { OPTIONS } from '#knowledge/options';
import { vocabulariesOf } from '../../../audit/releases/openstack.ts';
import { isWithinEdits } from '../../../lib/nearest.ts';
import type { ConfigEntry } from '../../../spec/config-entries.ts';
import type { RenderedLine } from './trace.ts';

export interface NearName {
  readonly on: 'section' | 'option';
  readonly meant: string;
}

/** Shorter names are often one edit from another valid one. */
const SHORTEST = 4;
const COMMON = Object.entries(OPTIONS.maps['overrides.common'] ?? {});

export function nearName({ section, option }: ConfigEntry, { file, original }: RenderedLine): NearName | undefined {
  // MariaDB has groups such as mariadb and mariadbd, and the audit knows all of its names.
  if (file.path.endsWith('.cnf')) return undefined;
  const vocabularies = vocabulariesOf({ name: file.path });
  const lower = section.toLowerCase();
  const declared = vocabularies.flatMap((each) => each.entries(option));
  if (!vocabularies.some((each) => each.hasSection(lower))) {
    const written = Array.from(original.matchAll(/^\[?(\w[\w .-]*?)(?:\]| \{)?$/gm), ([, name = '']) => name);
    const known = [...written, ...declared.flatMap(({ sections }) => sections)];
    const meant = oneEditFrom(section, known);
    if (meant !== undefined && !isReferredTo(section, file.text)) return { on: 'section', meant };
  }
  if (declared.length > 0) return undefined;
  const meant = oneEditFrom(option, [
    ...(original.match(/^[\w.-]+(?= ?=)/gm) ?? []),
    ...COMMON.flatMap(([part, names]) => (file.path.includes(part) ? names : [])),
    ...vocabularies.flatMap((each) => each.words().filter((word) => each.has(lower, word))),
  ]);
  return meant === undefined ? undefined : { on: 'option', meant };
}

/** Names that differ in digits (ipv4 and ipv6, ceph and ceph2) or in their separators are distinct on purpose. */
function oneEditFrom(name: string, known: readonly string[]): string | undefined {
  if (name.length < SHORTEST || known.includes(name)) return undefined;
  return known.find((each) => isWithinEdits(name, each, 1) && lettersOf(each) !== lettersOf(name));
}

function lettersOf(name: string): string {
  return name.replaceAll(/[^a-z]/gi, '');
}

/** A storage or HAProxy backend may have any name, which then occurs outside its header too. */
function isReferredTo(section: string, text: string): boolean {
  const name = section.split(' ').at(-1);
  return text.split(/[^\w.-]+/).filter((word) => word === name).length > 1;
}
