// The connections to consoles that pass through this portal, and when each desktop was last in use.
import type { Clock } from '../model/clock.ts';
import type { Protocol } from './metrics.ts';
import { Refusal } from './refusal.ts';

export interface OpenScreen {
  readonly desktop: string;
  readonly userId: string;
  readonly userName: string;
}

export interface Connection extends OpenScreen {
  readonly protocol: Protocol;
  readonly session: string;
  readonly close: (why: string) => void;
  /** Called each second once the console has answered. A SPICE viewer has several connections, and only its main one has this. */
  beat?: () => void;
  readonly expires: number;
}

/** Nova's proxy forks for each connection. A SPICE viewer opens four to eight. */
const MOST_PER_USER = 32;

export class Screens {
  readonly #clock: Clock;
  readonly #started: number;
  readonly #connections = new Set<Connection>();
  readonly #lastUsed = new Map<string, number>();

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#started = clock.monotonic();
  }

  add(connection: Connection): void {
    if (this.all().filter(({ userId }) => userId === connection.userId).length >= MOST_PER_USER)
      throw new Refusal('too-many-screens');
    this.#connections.add(connection);
  }

  remove(connection: Connection): void {
    this.#connections.delete(connection);
    if (connection.beat !== undefined) this.touch(connection.desktop);
  }

  /** Counts as use: someone who may see the desktop has just had its screen, or is waiting for it. */
  touch(desktop: string): void {
    this.#lastUsed.set(desktop, this.#clock.monotonic());
  }

  all(): readonly Connection[] {
    return [...this.#connections];
  }

  open(protocol?: Protocol): readonly OpenScreen[] {
    return this.all()
      .filter((each) => each.beat !== undefined && (protocol ?? each.protocol) === each.protocol)
      .map(({ desktop, userId, userName }) => ({ desktop, userId, userName }));
  }

  of(desktop: string): readonly OpenScreen[] {
    return this.all().filter((each) => each.desktop === desktop && each.beat !== undefined);
  }

  /** What happened before this portal started is unknown, and counts as use. */
  idleSeconds(desktop: string): number {
    if (this.of(desktop).length > 0) return 0;
    return (this.#clock.monotonic() - (this.#lastUsed.get(desktop) ?? this.#started)) / 1000;
  }
}
