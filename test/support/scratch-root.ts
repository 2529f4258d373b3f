// Runs the real scripts of resources on this machine, with their absolute paths moved into a temporary directory.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { Resource, ResourceKind } from '../../src/model/resource.ts';
import { host } from './run-shell.ts';

/** Programs that a test writes to /bin come first in the PATH. */
export function scratchRoot<D, S>(kind: ResourceKind<D, S>) {
  const root = mkdtempSync(join(tmpdir(), 'hastack-root-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const { uid, gid } = userInfo();
  const moved = (resource: Resource): Resource[] => {
    const text = JSON.stringify(resource.desired).replaceAll(/(?<![\w/])\/(?:etc|sys)\//g, `${root}$&`);
    const desired = { ...(JSON.parse(text) as object), owner: String(uid), group: String(gid) };
    return [{ ...resource, desired }];
  };
  const { plan, apply } = host(kind, ['env', `PATH=${root}/bin:/usr/bin:/bin`, 'sh']);
  return {
    root,
    plan: (resource: Resource) => plan(moved(resource))[0],
    apply: (resource: Resource) => apply(moved(resource))[0],
    read: (path: string) => readFileSync(join(root, path), 'utf8'),
    write: (path: string, text: string): void => {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), text, { mode: path.startsWith('/bin/') ? 0o755 : 0o644 });
    },
  };
}
