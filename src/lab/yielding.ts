// A twin that has just booted comes last for the processors (start-script.ts). That ends when another one loses its power: it may
// have to do the work of that one. Instances that it starts would come last too.
import { readdir } from 'node:fs/promises';
import { getPriority, setPriority } from 'node:os';
import { cgroupProcesses } from './cgroup.ts';
import type { Lab } from './context.ts';
import { YIELDING_NICENESS } from './start-script.ts';

export async function endYielding(lab: Lab): Promise<void> {
  const processes = await cgroupProcesses(lab.names.cgroup);
  const threads = await Promise.all(processes.map(async (id) => readdir(`/proc/${id}/task`).catch(() => [])));
  for (const thread of threads.flat().map(Number)) {
    try {
      if (getPriority(thread) === YIELDING_NICENESS) setPriority(thread, 0);
    } catch {
      // It has ended.
    }
  }
}
