// Roles, users, groups, projects and domains whose name is nearly one that `cloud:` declares. These are warnings,
// because the name may be that of an object that was created by hand or is in a directory. Pure.
import { nearestAmong } from '../../lib/nearest.ts';
import { entriesOf } from '../lookup.ts';
import type { SpecPath } from '../positions.ts';
import type { Hit } from '../rules/rule.ts';
import type { CloudSpec } from '../schema/cloud.ts';
import type { ProjectSpec } from './courses.ts';
import { DEFAULT_DOMAIN } from './objects.ts';

type Kind = 'role' | 'user' | 'group' | 'project' | 'domain';
type Reference = readonly [kind: Kind, name: string | undefined, path: SpecPath];

/** Those that `keystone-manage bootstrap` creates. */
const ROLES = ['admin', 'manager', 'member', 'reader', 'service'];

/** `all`: every file, since one may use the names of another. */
export function misspeltNames(all: readonly CloudSpec[]): (spec: CloudSpec) => readonly Hit[] {
  const keys = (kind: 'users' | 'groups' | 'projects'): string[] =>
    all.flatMap((spec) => Object.keys(spec[kind] ?? {}));
  const students = all
    .flatMap(({ courses }) => Object.values(courses ?? {}))
    .flatMap((course) => (Array.isArray(course.students) ? course.students : []));
  // One edit only: the names of two people are often two edits apart.
  const nearest = {
    role: nearestAmong(ROLES, 2),
    user: nearestAmong(['admin', ...keys('users'), ...students], 1),
    group: nearestAmong(keys('groups'), 1),
    project: nearestAmong(['admin', ...keys('projects')], 1),
    domain: nearestAmong([DEFAULT_DOMAIN, ...all.flatMap(({ domains = [] }) => domains)], 1),
  };
  return (spec) =>
    referencesIn(spec).flatMap(([kind, name = '', path]): readonly Hit[] => {
      const meant = nearest[kind](name);
      if (meant === undefined || stem(meant) === stem(name)) return [];
      return [
        {
          path,
          severity: 'warning',
          message: `The spec has no ${kind} ${name}.`,
          impact: `apply stops at it, unless that ${kind} already exists in the cloud.`,
          remediation: `Did you mean ${meant}?`,
        },
      ];
    });
}

/** `lab2` beside `lab1` is another name, not a slip, and Keystone ignores case. */
function stem(name: string): string {
  return name.toLowerCase().replaceAll(/\d/g, '');
}

function referencesIn(spec: CloudSpec): readonly Reference[] {
  return [
    ...(['projects', 'courses', 'users', 'groups'] as const).flatMap((kind) =>
      entriesOf<Pick<ProjectSpec, 'domain'>>(spec[kind]).map(([name, { domain }]): Reference => [
        'domain',
        domain,
        [kind, name, 'domain'],
      ]),
    ),
    ...(['projects', 'courses'] as const).flatMap((kind) =>
      entriesOf<Pick<ProjectSpec, 'users' | 'groups'>>(spec[kind]).flatMap(([name, { users, groups }]) => [
        ...grants('user', users, [kind, name, 'users']),
        ...grants('group', groups, [kind, name, 'groups']),
      ]),
    ),
    ...entriesOf(spec.courses).map(([name, { role }]): Reference => ['role', role, ['courses', name, 'role']]),
    ...entriesOf(spec.groups).flatMap(([name, { users }]) => list('user', users, ['groups', name, 'users'])),
    ...entriesOf(spec.flavors).flatMap(([name, { projects }]) =>
      list('project', projects, ['flavors', name, 'projects']),
    ),
  ];
}

function grants(kind: Kind, people: ProjectSpec['users'], path: SpecPath): readonly Reference[] {
  return entriesOf(people).flatMap(([name, roles]): readonly Reference[] => [
    [kind, name, [...path, name]],
    ...list('role', [roles].flat(), [...path, name]),
  ]);
}

function list(kind: Kind, names: readonly string[] | undefined, path: SpecPath): readonly Reference[] {
  return (names ?? []).map((name, index) => [kind, name, [...path, index]]);
}
