// Counts password attempts by account, not by address, because a classroom shares one address.
// An attempt counts from its start, so parallel guesses cannot pass the limit; it is withdrawn unless the password was wrong.
import { sha256Hex } from '../lib/hash.ts';
import type { Clock } from '../model/clock.ts';
import { Expiring } from './expiring.ts';

export const MOST_GUESSES = 10;
export const GUESS_WINDOW_MS = 15 * 60_000;

/** MariaDB and LDAP ignore case, accents, width and some spaces in names, so all such spellings share one count. */
export function accountKey(domain: string, user: string): string {
  const folded = user.normalize('NFKD').toLowerCase().replaceAll('ß', 'ss').toUpperCase();
  const letters = folded.replaceAll(/[^\p{L}\p{N}]/gu, '').replaceAll(/S+/g, 'S');
  return sha256Hex(`${domain}/${letters}`).slice(0, 32);
}

export class Guesses {
  readonly #clock: Clock;
  readonly #attempts: Expiring<readonly { readonly at: number }[]>;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#attempts = new Expiring(clock);
  }

  count(key: string): number {
    return this.#recent(key).length;
  }

  /** Returns the function that withdraws the attempt. */
  begin(key: string): () => void {
    const attempt = { at: this.#clock.now() };
    this.#keep(key, [...this.#recent(key), attempt]);
    return () =>
      this.#keep(
        key,
        this.#recent(key).filter((each) => each !== attempt),
      );
  }

  sweep(): void {
    this.#attempts.sweep();
  }

  #recent(key: string): readonly { readonly at: number }[] {
    const since = this.#clock.now() - GUESS_WINDOW_MS;
    return (this.#attempts.get(key) ?? []).filter(({ at }) => at > since);
  }

  #keep(key: string, attempts: readonly { readonly at: number }[]): void {
    if (attempts.length === 0) this.#attempts.forget(key);
    else this.#attempts.set(key, attempts, this.#clock.now() + GUESS_WINDOW_MS);
  }
}
