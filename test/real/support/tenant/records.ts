// Starts writer.sh in a guest, and compares what it acknowledged with what its disks hold.
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Lab } from '../../../../src/lab/context.ts';
import { inLab } from '../../../../src/lab/namespace.ts';
import { systemClock } from '../../../../src/lib/system-clock.ts';
import { type GuestTarget, sshArguments } from '../../../../src/remote/guest-ssh.ts';
import { sh } from '../../../../src/remote/shell.ts';
import { MINUTES, run } from '../lab-tools.ts';
import { type Writer, tenantFile } from './state.ts';

export const SECTOR = 512;
const BLOCK = 65_536;
/** Past the guest image, which fills the start of a root disk. */
export const OFFSET = 64 * 2 ** 20;
export const BOOT_ID_FILE = '/proc/sys/kernel/random/boot_id';
const BOOT_ID = `cat ${BOOT_ID_FILE}`;
const COUNT = 'tail -n 1 /run/acknowledged';

/** Runs a script with the tenant's key; retries for as long as SSH cannot log in. */
export async function inGuest(lab: Lab, target: GuestTarget, script: string, minutes = 6): Promise<string> {
  const patient = ['-o', 'ConnectTimeout=60', '-o', 'ServerAliveInterval=30'];
  const [program, ...words] = inLab(lab.names, [
    'ssh',
    '-n',
    ...patient,
    ...sshArguments(tenantFile(lab, 'key'), target),
    script,
  ]);
  const deadline = Date.now() + minutes * MINUTES;
  for (;;) {
    try {
      return (await run(program, words, { encoding: 'latin1', maxBuffer: 2 ** 28, timeout: minutes * MINUTES })).stdout;
    } catch (cause) {
      const { code, stderr } = cause as { readonly code: number | null; readonly stderr: string };
      if (code !== 255 || Date.now() > deadline)
        throw new Error(`ssh ${target.address}: exit ${code}: ${stderr.trim()}`, { cause });
      await systemClock.sleep(5000);
    }
  }
}

/** Continues after the last acknowledged record, so a restart never rewrites one that was lost. */
export async function startWriter(lab: Lab, writer: Writer): Promise<void> {
  const { address, seed, acknowledged, disks } = writer;
  const program = await readFile(join(import.meta.dirname, 'writer.sh'), 'utf8');
  const script = `if [ ! -e /run/acknowledged ]; then
    echo ${acknowledged} >/run/acknowledged
    ${sh`setsid sh -c ${program} writer ${seed}`} ${acknowledged} ${OFFSET / SECTOR} ${disks.join(' ')} </dev/null >/dev/console 2>&1 &
  fi; sleep 1; ${BOOT_ID}`;
  writer.bootId = (await inGuest(lab, { address, user: 'root' }, script)).trim();
}

/** Returns the problems found, and advances `writer.acknowledged`. */
export async function checkWriter(lab: Lab, writer: Writer, mayReboot: boolean): Promise<readonly string[]> {
  const ask = async (script: string): Promise<string> =>
    inGuest(lab, { address: writer.address, user: 'root' }, script);
  const problems: string[] = [];
  const rebooted = (await ask(BOOT_ID)).trim() !== writer.bootId;
  if (rebooted && !mayReboot) problems.push('the guest rebooted');
  else {
    if (rebooted) await startWriter(lab, writer);
    const next = `n=$(${COUNT}); for _ in $(seq 120); do [ "$n" = "$(${COUNT})" ] || break; sleep 1; done`;
    const [before = 0, after = 0] = (await ask(`${next}; echo "$n" "$(${COUNT})"`)).split(' ').map(Number);
    if (!(after > before)) problems.push(`the guest stopped writing after ${before} records`);
    if (after > writer.acknowledged) writer.acknowledged = after;
  }
  const blocks = Math.ceil((writer.acknowledged * SECTOR) / BLOCK);
  for (const disk of writer.disks) {
    const held = await ask(`dd if=${disk} iflag=direct bs=${BLOCK} skip=${OFFSET / BLOCK} count=${blocks}`);
    const lost = Array.from({ length: writer.acknowledged }, (_, number) => number).filter(
      (number) => !held.startsWith(record(writer.seed, number), number * SECTOR),
    );
    if (lost.length > 0)
      problems.push(
        `${disk} lost ${lost.length} of ${writer.acknowledged} acknowledged records, first record ${lost[0]}`,
      );
  }
  return problems;
}

function record(seed: string, number: number): string {
  const sum = createHash('sha256').update(`${seed} ${number}\n`).digest('hex');
  return `${`${number} ${sum}`.padEnd(SECTOR - 1)}\n`;
}
