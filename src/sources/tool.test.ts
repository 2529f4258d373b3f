import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runTool } from './tool.ts';

const PARENT_OF_SLEEP = ['sh', '-c', 'sleep 60 & echo $!; wait'];
const runs = (pid: string): boolean =>
  existsSync(`/proc/${pid}`) && !readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z ');

it('passes on lines that end in a carriage return, and the exit status', async () => {
  const lines: string[] = [];
  const onLine = (line: string): void => void lines.push(line);
  const { status } = await runTool(['sh', '-c', String.raw`printf '1\r2\r'; exit 3`], { from: 'dash', onLine });
  expect([lines, status]).toEqual([['1', '2'], 3]);
});

it('names the package of a missing program', async () => {
  await expect(runTool(['no-such-program'], { from: 'its-package' })).rejects.toMatchObject({
    hint: 'apt-get install its-package',
  });
});

it('ends the program and its children when hastack is killed', { timeout: 60_000 }, async () => {
  const script = `const { runTool } = await import(${JSON.stringify(join(import.meta.dirname, 'tool.ts'))});
    await runTool(${JSON.stringify(PARENT_OF_SLEEP)}, { onLine: console.log });`;
  const child = spawn(process.execPath, ['--input-type=module', '-e', script]);
  const pid = String(await once(child.stdout, 'data')).trim();
  expect(runs(pid)).toBe(true);
  child.kill('SIGKILL');
  await expect.poll(() => runs(pid), { timeout: 20_000 }).toBe(false);
});
