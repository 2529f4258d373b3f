// For tests on twins that somebody has deployed before, which HASTACK_TWINS names by their spec: the commands, as a user types them.
import { resolve } from 'node:path';
import type { Status } from '../../../src/operations/status/flow.ts';
import { run, until } from './lab-tools.ts';

export const TWINS = process.env['HASTACK_TWINS'];
export const SPEC = resolve(TWINS ?? '');
export const HASTACK = resolve(import.meta.dirname, '..', '..', '..', 'hastack');

export async function hastack(...words: readonly string[]): Promise<string> {
  return (await run(HASTACK, words, { maxBuffer: 64 * 1024 * 1024 })).stdout;
}

/** The spec comes last unless it is among the words. Exit status 1 is a verdict, and comes with its document. */
export async function json<T>(...words: readonly string[]): Promise<T> {
  const text = await hastack(...words, '--lab', '--json', ...(words.includes(SPEC) ? [] : [SPEC])).catch(
    (error: Error & { readonly code: number; readonly stdout: string }) => {
      if (error.code === 1) return error.stdout;
      throw error;
    },
  );
  return JSON.parse(text) as T;
}

export async function on(host: string, script: string): Promise<string> {
  return hastack('lab', 'shell', '--spec', SPEC, host, '--', 'sh', '-ec', script);
}

export async function healthy(): Promise<void> {
  await until('all is healthy', 240, async () => (await json<Status>('status')).healthy);
}
