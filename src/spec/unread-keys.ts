// Warnings about keys that are written, and that nothing reads under some condition. Pure.
import { own } from './lookup.ts';
import { pathText } from './positions.ts';
import type { SpecPath } from './positions.ts';
import type { Hit } from './rules/rule.ts';

export const UNREAD = 'Nothing uses its value.';

export interface Unread {
  readonly path: SpecPath;
  /** Whether the key would have no effect, written or not. */
  readonly when: boolean;
  /** Half a sentence. */
  readonly because: string;
  /** What gives it an effect; a sentence without its full stop. */
  readonly fix?: string;
}

export function unreadKeys(spec: object, keys: readonly Unread[]): readonly Hit[] {
  return keys
    .filter(({ when, path }) => when && isWritten(spec, path))
    .map(({ path, because, fix }) => ({
      path,
      on: 'key',
      severity: 'warning',
      impact: UNREAD,
      message: `${pathText(path)} has no effect: ${because}.`,
      remediation: fix === undefined ? 'Remove the key.' : `${fix}, or remove the key.`,
    }));
}

function isWritten(value: unknown, [key, ...rest]: SpecPath): boolean {
  if (key === undefined) return value !== undefined;
  return (
    typeof value === 'object' && value !== null && isWritten(own(value as Record<string, unknown>, String(key)), rest)
  );
}
