// Linux can give each session a group of its own that gets an equal share of the processors. With the hundreds of
// services of a lab that kept single processes waiting for up to 20 s while a twin booted (measured on Linux 6.18, without
// it less than 0.25 s). It is switched off while there are labs, and on again with the last one.
// Manual: sched(7), "The autogroup feature".
import { existsSync } from 'node:fs';
import { mkdir, readFile, readdir, rm, writeFile } from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import type { Lab } from './context.ts';

const SWITCH = '/proc/sys/kernel/sched_autogroup_enabled';
const NAMESPACES = '/run/netns';

/** Left where it was on: only then it is switched on again. */
const markOf = (lab: Lab): string => join(lab.cacheDir, 'autogroup-was-on');

export async function switchAutogroupOff(lab: Lab): Promise<void> {
  if (!existsSync(SWITCH) || (await readFile(SWITCH, 'utf8')).trim() !== '1') return;
  await mkdir(lab.cacheDir, { recursive: true });
  await writeFile(markOf(lab), '');
  // Where it may not be changed the lab is only slower.
  await writeFile(SWITCH, '0').catch(async () => rm(markOf(lab), { force: true }));
}

/** After the lab's namespace is gone. */
export async function restoreAutogroup(lab: Lab): Promise<void> {
  if (!existsSync(markOf(lab))) return;
  const others = await readdir(NAMESPACES).catch((): readonly string[] => []);
  if (others.some((name) => name.startsWith('hastack-'))) return;
  await writeFile(SWITCH, '1');
  await rm(markOf(lab), { force: true });
}

/** The health checks of 34 twins at once on two cores time out, and starve the services that they check. */
export function twinsAtOnce(): number {
  return 4 * availableParallelism();
}
