// Asks hosts the same again and again, over connections of its own, and only while somebody looks at the answers.
import { isBeingAsked, watchHosts } from '../operations/status/host-watch.ts';
import type { HostView, HostWatch, HostWatchOptions } from '../operations/status/host-watch.ts';
import type { RunInput } from '../run/run.ts';
import { transportTo } from '../run/transport.ts';

/** Who asks first waits so long at most: some hosts have answered by then. */
const FIRST_MS = 1000;
/** After so long without a question nobody looks any more. */
const FORGOTTEN_MS = 60_000;

type Question<T> = Pick<HostWatchOptions<T>, 'hosts' | 'look' | 'every'>;

export class HostLooks<T> {
  readonly #input: RunInput;
  readonly #question: Question<T>;
  #watch: HostWatch<T> | undefined;
  #asked = 0;

  constructor(input: RunInput, question: Question<T>) {
    this.#input = input;
    this.#question = question;
  }

  /** Hosts come as they answer. */
  async views(): Promise<readonly HostView<T>[]> {
    const { clock } = this.#input;
    this.#asked = clock.monotonic();
    if (this.#watch === undefined) {
      const watch = this.#begin();
      this.#watch = watch;
      while (watch.views().some(isBeingAsked) && clock.monotonic() - this.#asked < FIRST_MS) {
        // oxlint-disable-next-line no-await-in-loop
        await clock.sleep(50, this.#input.signal);
      }
    }
    return this.#watch?.views() ?? [];
  }

  async close(): Promise<void> {
    const watch = this.#watch;
    this.#watch = undefined;
    await watch?.close();
  }

  #begin(): HostWatch<T> {
    void this.#endWhenForgotten();
    const { clock, access } = this.#input;
    return watchHosts({ ...this.#question, transport: transportTo(this.#input), clock, atOnce: access?.hostsAtOnce });
  }

  async #endWhenForgotten(): Promise<void> {
    const { clock, signal } = this.#input;
    try {
      do await clock.sleep(FORGOTTEN_MS, signal);
      while (clock.monotonic() - this.#asked < FORGOTTEN_MS);
    } catch {
      // The console ends: so does this.
    }
    await this.close();
  }
}
