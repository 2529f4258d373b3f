// Writes inside of an instance, watched from here: a command there says a line for every block that has reached the
// disk. Asked on schedule, an answer is the next of these lines: while the disk stalls none comes, and all who asked
// meanwhile have waited in vain.
import type { Clock } from '../../model/clock.ts';
import { keepLines } from './kept-lines.ts';
import type { Outcome } from './keystone.ts';

export interface DiskWrites {
  /** Resolves with the next block that was written, or at the deadline. */
  ask(deadlineMs: number): Promise<Outcome>;
  close(): void;
}

/** `isWrite`: for commands that say other things too. */
export function diskWrites(
  command: readonly [string, ...string[]],
  clock: Clock,
  isWrite: (line: string) => boolean = () => true,
): DiskWrites {
  const waiting = new Set<() => void>();
  const onLine = (line: string): void => {
    if (isWrite(line)) for (const written of waiting) written();
  };
  const close = keepLines({ command, clock, onLine });
  return {
    ask: async (deadlineMs) => {
      const late = new AbortController();
      const next = new Promise<Outcome>((resolve) => {
        const written = (): void => resolve(undefined);
        waiting.add(written);
        late.signal.addEventListener('abort', () => waiting.delete(written), { once: true });
      });
      const deadline = clock.sleep(deadlineMs, late.signal).then(
        (): Outcome => 'timeout',
        (): Outcome => undefined,
      );
      try {
        return await Promise.race([next, deadline]);
      } finally {
        late.abort();
      }
    },
    close,
  };
}
