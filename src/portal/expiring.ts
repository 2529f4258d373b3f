// A map whose entries expire. `sweep` frees their memory.
import type { Clock } from '../model/clock.ts';

export class Expiring<V> {
  readonly #clock: Clock;
  readonly #entries = new Map<string, { readonly value: V; readonly expires: number }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get(key: string): V | undefined {
    const entry = this.#entries.get(key);
    return entry !== undefined && this.#clock.now() < entry.expires ? entry.value : undefined;
  }

  set(key: string, value: V, expires: number): void {
    this.#entries.set(key, { value, expires });
  }

  forget(key: string): void {
    this.#entries.delete(key);
  }

  sweep(): void {
    const now = this.#clock.now();
    for (const [key, { expires }] of this.#entries) if (expires <= now) this.#entries.delete(key);
  }
}
