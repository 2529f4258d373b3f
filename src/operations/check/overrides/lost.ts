// Overrides that do not reach their file, with the cause. Values are never quoted: they may be passwords.
import { nearest } from '../../../lib/nearest.ts';
import type { Finding } from '../../../model/finding.ts';
import type { ConfigEntry } from '../../../spec/config-entries.ts';
import type { SpecPath } from '../../../spec/positions.ts';
import { SERVICES, SERVICE_NAMES } from '../../../spec/services.ts';
import type { Trace } from './trace.ts';

export interface OverrideProblem extends Omit<Finding, 'at'> {
  readonly path: SpecPath;
}

export function lostOverride(trace: Trace): OverrideProblem | undefined {
  const { entry, outcomes } = trace;
  if (outcomes.length === 0) return withoutFile(trace);
  const refused = outcomes.find((outcome) => outcome.kind === 'unwritable');
  if (refused !== undefined) return unwritable(entry, refused.error);
  const replaced = outcomes.find((outcome) => outcome.kind === 'section-replaced');
  if (replaced !== undefined) {
    const what = entry.section === '' ? 'options' : `section ${entry.section}`;
    const message = `The override of ${replaced.by} replaces the ${what} given for ${entry.file}.`;
    return ignored(entry.paths.section, message, 'Use one name for the file in all of its overrides.');
  }
  if (outcomes.some(({ kind }) => kind === 'written')) return undefined;
  if (outcomes.every(({ kind }) => kind === 'dropped')) return dropped(entry);
  const message = `Another override sets this option of ${entry.file} on every host that it applies to.`;
  return ignored(entry.paths.option, message, 'Remove one of them.');
}

function withoutFile({ entry: { file, host, paths }, names }: Trace): OverrideProblem {
  const subject = host === undefined ? 'No host has a' : `${host} has no`;
  const message = `${subject} file ${file} that config can override.`;
  if (!file.startsWith('/')) {
    const advice = host === undefined ? 'enable its service' : 'move it to a host that runs its service';
    return ignored(paths.file, message, `Remove the override, or ${advice}. hastack plan shows each host's files.`);
  }
  const base = file.slice(file.lastIndexOf('/') + 1);
  const meant = names.has(base) ? base : nearest(file, names, 2);
  const advice = 'Remove the override: config changes the files of deployed services and adds no others.';
  return ignored(paths.file, message, meant === undefined ? advice : `Did you mean ${meant}?`);
}

function unwritable({ file, paths, twinsOnly }: ConfigEntry, error: Error): OverrideProblem {
  const remediation =
    'Correct it. Write FILE: { SECTION: { OPTION: value } }, or FILE: { OPTION: value } for a file without sections.';
  return {
    ...ignored(paths.option, `This override of ${file} cannot be written: ${error.message}.`, remediation),
    rule: 'spec.config-unwritable',
    severity: twinsOnly ? 'warning' : 'critical',
    impact: twinsOnly ? 'The twins cannot be deployed.' : 'plan and apply stop at it.',
  };
}

function dropped(entry: ConfigEntry): OverrideProblem | undefined {
  const { file, section, option, value, paths } = entry;
  if (value === null) {
    if (isProfileOption(entry)) return undefined;
    const message = `An empty value removes an option, but ${file} has no such option that can be removed.`;
    return ignored(paths.option, message, 'Give the option a value, or remove the line.');
  }
  const limit = SERVICE_NAMES.map((name) => SERVICES[name]).find(({ files }) => files?.includes(file))?.overrideLimit;
  const message = `${section === '' ? option : `${section}.${option}`} is not written to ${file}.`;
  return ignored(paths.option, message, limit ?? 'Remove the override.');
}

/** null also keeps a tuning profile from setting an option. */
function isProfileOption({ file, section, option }: ConfigEntry): boolean {
  return SERVICE_NAMES.flatMap((name) => SERVICES[name].profiles ?? []).some(
    (setting) => setting.in?.[0] === file && (setting.in[1] ?? '') === section && Object.hasOwn(setting.set, option),
  );
}

function ignored(path: SpecPath, message: string, remediation: string): OverrideProblem {
  return {
    rule: 'spec.config-ignored',
    severity: 'warning',
    impact: 'The override has no effect.',
    source: 'hastack plan shows the files that are written',
    path,
    message,
    remediation,
  };
}
