// Reboots a host and returns when it has booted anew and answers. Told apart from a host that is still going down by its
// boot id; in a container, which shares that with its machine, by when its first process began.
// Manual: proc_sys_kernel(5) random/boot_id
import { notYet, ready, waitUntil } from '../lib/poll.ts';
import type { Clock } from '../model/clock.ts';
import { HastackError } from '../model/error.ts';

export interface Rebooting {
  readonly host: string;
  readonly clock: Clock;
  readonly signal?: AbortSignal | undefined;
  /** Runs a script there, over a new connection when the last one broke; undefined: it did not answer, or it failed. */
  readonly ask: (text: string, signal?: AbortSignal) => Promise<string | undefined>;
}

const BOOT_DEADLINE_MS = 900_000;
const BOOT_ID = 'cat /proc/sys/kernel/random/boot_id; stat -c %Y /proc/1';
/** From a unit of its own: the connection this came by is gone before the command could answer. Timers may be a minute late unless told. */
const ORDER = 'systemd-run --quiet --collect --on-active=1 --timer-property=AccuracySec=100ms systemctl reboot';

export async function reboot({ host, clock, signal, ask }: Rebooting): Promise<void> {
  const before = await ask(BOOT_ID, signal);
  if (before === undefined || (await ask(ORDER, signal)) === undefined) {
    throw new HastackError({
      code: 'unreachable',
      host,
      message: `${host} could not be told to reboot`,
      hint: `look at it with \`hastack ssh ${host}\`, then run the same command again`,
    });
  }
  await waitUntil({
    clock,
    deadlineMs: BOOT_DEADLINE_MS,
    periodMs: 1000,
    what: `${host} to come back from its reboot`,
    hint: 'check its console through the BMC; see `hastack host power`',
    host,
    ...(signal && { signal }),
    probe: async (stop) => {
      const answer = await ask(BOOT_ID, stop);
      if (answer === undefined) return notYet('no answer');
      return answer === before ? notYet('still running') : ready(undefined);
    },
  });
}
