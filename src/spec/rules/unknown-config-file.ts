// Overrides for files that nothing renders have no effect. Paths (/etc/...) are checked in operations/check/overrides.
import { nearest } from '../../lib/nearest.ts';
import { entriesOf } from '../lookup.ts';
import type { SpecPath } from '../positions.ts';
import { knownConfigFiles } from '../services.ts';
import type { ClusterSpec } from '../schema.ts';
import { specRule } from './rule.ts';

export default specRule({
  id: 'spec.unknown-config-file',
  severity: 'warning',
  impact: 'The options have no effect.',
  source: 'hastack plan shows the files that are written',
  reads: ['config', 'lab'],
  check: ({ spec }) => {
    const known = [...new Set(knownConfigFiles())];
    return files(spec)
      .filter(({ name }) => !name.startsWith('/') && !known.includes(name))
      .map(({ name, path }) => ({
        path,
        on: 'key',
        message: `There is no file named ${name} that config can override.`,
        remediation: suggest(name, known),
      }));
  },
});

function suggest(name: string, known: readonly string[]): string {
  if (/^keystone\..+\.conf$/.test(name)) return 'Remove it, and configure LDAP under services.keystone.ldap.';
  // Further apart are the files of other programs: chrony.conf is no slip for corosync.conf.
  const meant = nearest(name, known, 2);
  return meant !== undefined
    ? `Did you mean ${meant}?`
    : 'Write the base name (keystone.conf) or the path of a file that takes overrides; see docs/guide/overrides.md.';
}

function files(spec: ClusterSpec): readonly { readonly name: string; readonly path: SpecPath }[] {
  const { hosts, ...all } = spec.config ?? {};
  return [
    ...Object.keys(all).map((name) => ({ name, path: ['config', name] })),
    ...entriesOf(hosts).flatMap(([host, own]) =>
      Object.keys(own).map((name) => ({ name, path: ['config', 'hosts', host, name] })),
    ),
    ...Object.keys(spec.lab?.config ?? {}).map((name) => ({ name, path: ['lab', 'config', name] })),
  ];
}
