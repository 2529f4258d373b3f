// Runs a program of this machine that may work for hours, and passes on its output line by line.
// It has a process group of its own, which ends when the pipe from this process closes: so it stops after `kill -9` too.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { HastackError } from '../model/error.ts';

export interface ToolOptions {
  /** The Debian package that has the program. */
  readonly from: string;
  readonly onLine?: (line: string) => void;
  readonly signal?: AbortSignal | undefined;
}

export interface ToolResult {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

const GUARDED = 'exec 3<&0; (read -r _ <&3; kill -s TERM 0) >/dev/null 2>&1 & exec "$@" </dev/null 3<&-';
const NOT_FOUND = 127;
const KEPT_LINES = 2000;

export async function runTool(argv: readonly string[], { from, onLine, signal }: ToolOptions): Promise<ToolResult> {
  signal?.throwIfAborted();
  const child = spawn('/bin/sh', ['-c', GUARDED, 'sh', ...argv], { detached: true });
  const stop = (): void => void child.stdin.destroy();
  signal?.addEventListener('abort', stop);
  const [stdout, stderr] = [child.stdout, child.stderr].map((input) => {
    const lines: string[] = [];
    createInterface({ input }).on('line', (line) => {
      if (lines.push(line) > KEPT_LINES) lines.shift();
      onLine?.(line);
    });
    return lines;
  });
  const [status] = (await once(child, 'close')) as [number | null];
  signal?.removeEventListener('abort', stop);
  signal?.throwIfAborted();
  if (status === NOT_FOUND)
    throw new HastackError({
      code: 'environment',
      message: `${argv[0]} is not installed on this machine`,
      hint: `apt-get install ${from}`,
    });
  return { status, stdout: stdout?.join('\n') ?? '', stderr: stderr?.join('\n').trim() ?? '' };
}
