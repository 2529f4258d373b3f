// Reads a twin's QEMU processes and free memory without using its network or its services, so that it works during faults.
// Manuals: proc_pid_cmdline(5), pgrep(1).
import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { freemem } from 'node:os';
import { cgroupProcesses, memoryOf } from './cgroup.ts';
import { consoleRun } from './console.ts';
import { type Lab, requireUp, twinOf } from './context.ts';
import { hasOwnKernel } from './prepare.ts';

const QEMU = /^(qemu-system|qemu-kvm|kvm$)/;
/** Stays free on this machine when a twin's memory is filled. */
const MACHINE_RESERVE_MIB = 1536;
/** For the filling process itself and its page tables. */
const TWIN_RESERVE_MIB = 64;

/** One line per process: its id, then its arguments. Undefined if the twin does not answer. */
export async function qemuProcesses(lab: Lab, host: string): Promise<readonly string[] | undefined> {
  if (await hasOwnKernel(twinOf(lab, host))) {
    const text = `pgrep --list-full '${QEMU.source}' || [ $? = 1 ]`;
    const answer = await consoleRun(lab, host, { text, timeout: 10 }).catch(() => undefined);
    return answer?.code === 0 ? answer.stdout.split('\n').filter((line) => line !== '') : undefined;
  }
  const ids = (await cgroupProcesses(lab.names.cgroup, host)).filter((id) => QEMU.test(nameOf(id)));
  return Promise.all(
    ids.map(async (id) => {
      const words = await readFile(`/proc/${id}/cmdline`, 'utf8').catch(() => '');
      return `${id} ${words.replaceAll('\0', ' ')}`;
    }),
  );
}

/** MiB up to a container twin's memory limit. Undefined if it has no limit, or this machine would run out first. */
export async function fillableMemory(lab: Lab, host: string): Promise<number | undefined> {
  const used = await memoryOf(lab.names.cgroup, host);
  const free = Math.max(1, requireUp(lab).memoryMiB - used - TWIN_RESERVE_MIB);
  return used > 0 && free + MACHINE_RESERVE_MIB <= freemem() / 2 ** 20 ? free : undefined;
}

/** Synchronous, because hundreds are read every few seconds and none blocks. */
function nameOf(id: number): string {
  try {
    return readFileSync(`/proc/${id}/comm`, 'utf8').trim();
  } catch {
    return ''; // it has exited
  }
}
