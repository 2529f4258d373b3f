// The Keystone domains other than Default that `cloud:` names, and the directory's. Horizon's log-in form offers them.
// Ended courses count too, so that Horizon's settings do not depend on the date.
import type { CloudFile } from './objects.ts';

export function loginDomains(files: readonly Pick<CloudFile, 'spec'>[], ofDirectory?: string): readonly string[] {
  const named = files.flatMap(({ spec }) => [
    ...(spec.domains ?? []),
    ...[spec.users, spec.groups, spec.projects, spec.courses].flatMap((table) =>
      Object.values<{ readonly domain?: string | undefined }>(table ?? {}).flatMap(({ domain }) => domain ?? []),
    ),
  ]);
  return [...new Set([...named, ofDirectory ?? 'Default'])].filter((name) => name !== 'Default').toSorted();
}
