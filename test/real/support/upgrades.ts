// Runs `hastack upgrade` on twins, and kills it.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { expect } from 'vitest';
import { say } from './lab-tools.ts';
import { HASTACK, SPEC } from './running-twins.ts';

export const UPGRADE = ['upgrade', '--to', '2026.1', '--lab', '--yes', '--skip-rehearsal'];

/** Kills the upgrade `ms` after it has begun that step. */
export async function killedAt(step: string, ms = 2000): Promise<void> {
  const child = spawn(HASTACK, [...UPGRADE, '--json', SPEC], { detached: true, stdio: ['ignore', 'pipe', 'inherit'] });
  const ended = once(child, 'close');
  let killing: NodeJS.Timeout | undefined;
  for await (const line of createInterface({ input: child.stdout })) {
    const { event, what = '' } = JSON.parse(line) as { event?: string; what?: string };
    if (event === 'step-finished' || event === 'failed' || event === undefined) say(line);
    if (what.startsWith(step)) killing ??= setTimeout(() => process.kill(-(child.pid as number), 'SIGKILL'), ms);
  }
  expect([step, ...(await ended)]).toEqual([step, null, 'SIGKILL']);
}
