// Reports every setting that an importer did not write into the spec, unless knowledge/options/DEPLOYER-import.yaml
// declares it harmless. Messages contain keys only, because any value may be a password.
import { OPTIONS } from '#knowledge/options';
import type { Variable } from '../../formats/ansible-variables-read.ts';
import type { Problem } from '../../formats/document.ts';
import type { Lost } from './found.ts';

export interface Setting extends Variable {
  readonly taken: boolean;
}

export function leftovers(deployer: 'kolla' | 'packstack', settings: readonly Setting[]): readonly Lost[] {
  const table = `${deployer}-import`;
  const inactive = Object.entries(OPTIONS.maps[`${table}.inactive`] ?? {}).flatMap(([when, keys]) =>
    settings.some(matcher(...when.split('='))) ? keys : [],
  );
  const silent = (patterns: readonly string[] = []): readonly Rule[] =>
    patterns.map((pattern) => ({ matches: matcher(...pattern.split('=')) }));
  const notes = (name: string): readonly Rule[] =>
    (OPTIONS.rows[`${table}.${name}`] ?? []).map(([key, value, note]) => ({ matches: matcher(key, value), note }));
  const rules = [
    ...silent(inactive),
    ...notes('notes'),
    ...silent(OPTIONS.lists[`${table}.harmless`]),
    ...notes('otherwise'),
  ];
  return settings.flatMap((setting) => {
    const { key, value, at, taken } = setting;
    if (taken || value === '' || value === '[]') return [];
    const rule = rules.find(({ matches }) => matches(setting));
    if (rule !== undefined && rule.note === undefined) return [];
    if (isExpression(value ?? ''))
      return [{ at, message: `${key}: cannot evaluate this expression; write its value and import again` }];
    return [{ at, message: rule?.note === undefined ? `not taken over: ${key}` : `${key}: ${rule.note}` }];
  });
}

export function problemsIn(file: string, problems: readonly Problem[]): readonly Lost[] {
  return problems.map(({ message, ...place }) => ({ at: { ...place, file }, message }));
}

export function isExpression(value: string): boolean {
  return /\{[{%]/.test(value);
}

/** Undefined: not a boolean. */
export function booleanOf(value = ''): boolean | undefined {
  if (/^(?:yes|true|on|y|1)$/i.test(value)) return true;
  return /^(?:no|false|off|n|0)$/i.test(value) ? false : undefined;
}

interface Rule {
  readonly matches: (setting: Variable) => boolean;
  /** Absent: harmless. */
  readonly note?: string;
}

function matcher(keys = '', values = '.*'): Rule['matches'] {
  const keyPattern = new RegExp(`^(?:CONFIG_)?(?:${keys})$`);
  const valuePattern = new RegExp(`^(?:${values})$`, 'is');
  return ({ key, value = '' }) => {
    if (!keyPattern.test(key)) return false;
    const on = booleanOf(value);
    return valuePattern.test(value) || (on !== undefined && valuePattern.test(on ? 'yes' : 'no'));
  };
}
