// The plan, the progress and the report of `hastack upgrade`, for people.
import { formatDuration, plural, table } from '../lib/text.ts';
import type { Emit } from '../model/event.ts';
import { releaseNamed } from '../model/release.ts';
import { wayBack } from '../operations/upgrade/flow.ts';
import type { UpgradePlan, UpgradeResult } from '../operations/upgrade/flow.ts';

export function planText({ from, to, hosts, packages, backup }: UpgradePlan): string {
  const [old, next] = [releaseNamed(from), releaseNamed(to)];
  const own = Object.keys(next.majors).flatMap((name) => {
    const version = packages[`python3-${name}`];
    return version === undefined ? [] : `${name} ${version}`;
  });
  return [
    `OpenStack ${old.version} → ${next.version}: ${plural(Object.keys(packages).length, 'package')}, among them ${own.join(', ')}.`,
    'After a verified backup, these hosts are upgraded one at a time. Instances keep running.',
    ...hosts.map(({ name, services }) => `  ${name}: ${services.join(', ')}`),
    `! The first host changes the database schemas: ${wayBack(from, backup ?? 'that backup')}.`,
    '! After the last host, data migrations run. From then on there is no way back.',
    '',
  ].join('\n');
}

/** An upgrade consists of several runs, whose "Done" lines would read as its end. --json and --verbose keep them. */
export function asOneRun(emit: Emit, { json, verbose }: { readonly json?: boolean; readonly verbose?: boolean }): Emit {
  if (json === true || verbose === true) return emit;
  let headers = 0;
  return (event) => {
    if (event.event === 'run-finished' || (event.event === 'run-started' && ++headers > 1)) return;
    emit(event);
  };
}

export function reportText({ migrations, apiGaps }: Pick<UpgradeResult, 'migrations' | 'apiGaps'>): string {
  const rows = [
    ...migrations.map(({ name, seconds }) => [`migration of ${name}`, formatDuration(seconds)]),
    ...Object.entries(apiGaps).map(([api, seconds]) => [`longest gap of the ${api} API`, formatDuration(seconds)]),
  ];
  return rows.length === 0 ? '' : `${table(rows).trimEnd()}\n`;
}
