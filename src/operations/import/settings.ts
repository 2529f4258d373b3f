// Configuration files with one setting a line, as Proxmox VE and VMware write them.
import type { Position } from '../../model/error.ts';
import { badSource, positiveInteger } from '../../model/source-vm.ts';

export interface Setting {
  readonly value: string;
  readonly at: Position;
}

/** By key in lower case. */
export type Settings = ReadonlyMap<string, Setting>;

interface Syntax {
  /** Captures key and value. */
  readonly line: RegExp;
  readonly example: string;
}

export function readSettings(text: string, file: string, syntax: Syntax): Settings {
  const settings = new Map<string, Setting>();
  for (const [index, written] of text.split(/\r\n?|\n/).entries()) {
    const line = written.trim();
    if (line === '' || line.startsWith('#')) continue;
    const at = { file, line: index + 1 };
    const [, key, value = ''] = syntax.line.exec(line) ?? [];
    if (key === undefined) throw badSource(at, 'this line is not a setting', `write it like ${syntax.example}`);
    const earlier = settings.get(key.toLowerCase());
    if (earlier !== undefined && earlier.value !== value)
      throw badSource(at, `${key} is already set on line ${earlier.at.line}`, 'remove one of the two lines');
    settings.set(key.toLowerCase(), { value, at });
  }
  return settings;
}

export function countIn(settings: Settings, key: string): number | undefined {
  const setting = settings.get(key);
  return setting && positiveInteger(setting.value, key, setting.at);
}

/** The value in lower case; the first of `allowed` unless it is set. */
export function choiceIn(settings: Settings, key: string, allowed: readonly [string, ...string[]]): string {
  const setting = settings.get(key);
  if (setting === undefined) return allowed[0];
  const value = setting.value.toLowerCase();
  if (allowed.includes(value)) return value;
  throw badSource(setting.at, `${key} is "${setting.value}"`, `hastack can import ${allowed.join(', ')}`);
}

/** The keys that match, with numbers in numerical order: `scsi2` before `scsi10`. */
export function matching(settings: Settings, pattern: RegExp): readonly (readonly [string, Setting])[] {
  return [...settings]
    .filter(([key]) => pattern.test(key))
    .toSorted(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }));
}
