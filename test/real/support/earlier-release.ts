// Builds an earlier release from Git history, for tests in which this checkout takes over what that release deployed.
import { existsSync } from 'node:fs';
import { mkdir, readFile, realpath, symlink } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { run } from './lab-tools.ts';
import { ROOT } from './test-cloud.ts';

/** 0.2.0. Update it with every release. */
const LAST_RELEASE = '5437aca7';

/**
 * The launcher of `release`: `last`, a commit, or the path of a launcher that already exists.
 * The build goes below `parent`, and must stay while its twins run: the lab's supervisor is part of it.
 */
export async function earlierRelease(release: string, parent: string): Promise<string> {
  if (release.includes('/')) return resolve(release);
  const commit = release === 'last' ? LAST_RELEASE : release;
  const directory = join(parent, `release-${commit}`);
  const launcher = join(directory, 'hastack');
  if (existsSync(launcher)) return launcher;
  await mkdir(directory);
  const archive = join(directory, 'source.tar');
  await run('git', ['archive', `--output=${archive}`, commit], { cwd: ROOT }).catch((cause: unknown) => {
    throw new Error(`cannot read commit ${commit}; in a shallow clone, run git fetch --unshallow`, { cause });
  });
  await run('tar', ['-xf', archive], { cwd: directory });
  // Without the link, the launcher installs the release's own packages.
  if ((await lockedPackages(directory)) === (await lockedPackages(ROOT)))
    await symlink(await realpath(join(ROOT, 'node_modules')), join(directory, 'node_modules'));
  await run(launcher, ['--version']);
  return launcher;
}

/** Without the project's own entry, which holds its version. */
async function lockedPackages(checkout: string): Promise<string> {
  const { packages } = JSON.parse(await readFile(join(checkout, 'package-lock.json'), 'utf8')) as { packages: object };
  return JSON.stringify({ ...packages, '': undefined });
}
