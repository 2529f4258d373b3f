// Declared instances that will not boot: a misspelt reference, or more than the quota allows. These are warnings, because
// the object may have been created by hand, and a quota may have been lowered after the instances booted. Pure.
import { nearest } from '../../lib/nearest.ts';
import { entriesOf, own } from '../lookup.ts';
import type { SpecPath } from '../positions.ts';
import type { Hit } from '../rules/rule.ts';
import type { CloudSpec } from '../schema/cloud.ts';
import type { ProjectSpec } from './courses.ts';

/** `project.quota` includes the defaults of its file. */
export function instanceMistakes(path: SpecPath, project: ProjectSpec, all: readonly CloudSpec[]): readonly Hit[] {
  if (project.instances === undefined) return [];
  return [
    ...misspeltReferences(path, project, all),
    ...exceededQuotas(path, project, all),
    ...hastyStops(path, project),
  ];
}

/** Seconds. Idle desktops are looked for about once a minute. */
const SHORTEST_STOP_AFTER = 60;

function hastyStops(path: SpecPath, { instances }: ProjectSpec): readonly Hit[] {
  return entriesOf(instances)
    .filter(([, { desktop }]) => typeof desktop === 'object' && (desktop.stopAfter ?? Infinity) < SHORTEST_STOP_AFTER)
    .map(([name]) => ({
      path: [...path, 'instances', name, 'desktop', 'stopAfter'],
      message: 'stopAfter is less than a minute.',
      impact: 'A desktop would be shut down while it boots, or while its page reconnects.',
      remediation: 'Write 1min or more, such as 30min.',
    }));
}

function misspeltReferences(path: SpecPath, project: ProjectSpec, all: readonly CloudSpec[]): readonly Hit[] {
  const shared = (kind: 'images' | 'flavors' | 'networks'): string[] =>
    all.flatMap((spec) => Object.keys(spec[kind] ?? {}));
  const references = [
    ['image', 'image', shared('images')],
    ['flavor', 'flavor', shared('flavors')],
    ['networks', 'network', [...Object.keys(project.networks ?? {}), ...shared('networks')]],
    ['securityGroups', 'security group', ['default', ...Object.keys(project.securityGroups ?? {})]],
  ] as const;
  return entriesOf(project.instances).flatMap(([instance, fields]) =>
    references.flatMap(([key, kind, declared]) =>
      [fields[key] ?? []].flat().flatMap((name, index): readonly Hit[] => {
        const meant = nearest(name, declared);
        if (meant === undefined || meant === name) return [];
        return [
          {
            path: [...path, 'instances', instance, key, index],
            severity: 'warning',
            message: `The spec has no ${kind} ${name}.`,
            impact: `The instance ${instance} boots only if that ${kind} already exists in the cloud.`,
            remediation: `Did you mean ${meant}?`,
          },
        ];
      }),
    ),
  );
}

function exceededQuotas(path: SpecPath, { instances, quota }: ProjectSpec, all: readonly CloudSpec[]): readonly Hit[] {
  const usage = entriesOf(instances).map(([, { flavor, volume = 0 }]) => {
    const [size] = all.flatMap(({ flavors }) => own(flavors, flavor) ?? []);
    return { cores: size?.vcpus ?? 0, ram: size?.ram ?? 0, volumes: Math.sign(volume), gigabytes: volume };
  });
  return (['cores', 'ram', 'volumes', 'gigabytes'] as const).flatMap((key): readonly Hit[] => {
    const needed = usage.reduce((sum, each) => sum + each[key], 0);
    const limit = quota?.[key] ?? -1;
    if (limit < 0 || needed <= limit) return [];
    const unit = key === 'ram' ? 'M' : '';
    return [
      {
        path: [...path, 'instances'],
        severity: 'warning',
        message: `These instances need ${key}: ${needed}${unit}, and the quota allows ${limit}${unit}.`,
        impact: 'Instances beyond the quota do not boot.',
        remediation: `Write ${key}: ${needed}${unit} or more in the quota, or use fewer or smaller instances.`,
      },
    ];
  });
}
