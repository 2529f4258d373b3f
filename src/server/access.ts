// Who may look at the console, and who may act. A link lets one browser in, once; from then on that browser has a session.
// Links and sessions are 256 random bits; only their hashes are kept, in memory: when the console ends, all end.
// Where the console was told so, a name and password that Keystone knows let in too.
// Password attempts are rate-limited. A valid link always works: it cannot be guessed.
import { sha256Hex } from '../lib/hash.ts';
import type { Clock, RandomBytes } from '../model/clock.ts';

export const ACCESS_ROLES = ['look', 'act'] as const;
export type AccessRole = (typeof ACCESS_ROLES)[number];

export interface Visitor {
  readonly role: AccessRole;
  /** For the log: as Keystone knows him, or the first characters of the session's hash. */
  readonly name: string;
}

const HOUR_MS = 3_600_000;
/** A day of work, and not the next one. */
const SESSION_MS = 12 * HOUR_MS;
/** Wrong links and passwords from one address, and from all, before no password is checked for the rest of the minute. */
const WRONG = { from: 10, all: 100, forMs: 60_000 };

/** The log-in that made a link: whoever uses the link gets its name and its end. */
interface Inviter {
  readonly name: string;
  readonly until: number;
}

const INVITED = '+invited';

/** `name`: absent after a link that the console printed itself. */
export type Entry =
  | { readonly session: string; readonly role: AccessRole; readonly name?: string }
  | 'unknown'
  | 'too-many';

export interface Password {
  readonly user: string;
  readonly domain: string;
  readonly password: string;
}

/** `wrong`: or he has no role here. `silent`: Keystone does not answer. */
export type PasswordTrouble = 'wrong' | 'silent';

export class Access {
  readonly #clock: Clock;
  readonly #random: RandomBytes;
  readonly #links = new Map<string, { readonly role: AccessRole; readonly until: number; readonly by?: Inviter }>();
  readonly #sessions = new Map<string, { readonly visitor: Visitor; readonly until: number }>();
  #wrong = { since: 0, all: 0, from: new Map<string, number>() };

  constructor(clock: Clock, random: RandomBytes) {
    this.#clock = clock;
    this.#random = random;
  }

  /** The secret of a new link. */
  invite(role: AccessRole): string {
    const link = this.#secret();
    this.#links.set(sha256Hex(link), { role, until: Number.POSITIVE_INFINITY });
    return link;
  }

  /** A link that cannot extend the log-in of its maker, nor hide who that is. */
  inviteAs(maker: Visitor, role: AccessRole, forMs: number): string {
    const now = this.#clock.monotonic();
    const until = [...this.#sessions.values()].find(({ visitor }) => visitor === maker)?.until ?? now;
    const name = maker.name.endsWith(INVITED) ? maker.name : `${maker.name}${INVITED}`;
    const link = this.#secret();
    for (const [old, each] of this.#links) if (each.until <= now) this.#links.delete(old);
    this.#links.set(sha256Hex(link), { role, until: Math.min(until, now + forMs), by: { name, until } });
    return link;
  }

  /** Uses a link up. */
  enter(link: string, from: string): Entry {
    const key = sha256Hex(link);
    const found = this.#links.get(key);
    if (found === undefined || found.until <= this.#clock.monotonic())
      return this.#attempt(from) === undefined ? 'too-many' : 'unknown';
    this.#links.delete(key);
    return this.#open(found.role, found.by?.name, found.by?.until);
  }

  /** `check` is not asked for who has guessed too often. */
  async enterAs(from: string, check: () => Promise<Visitor | PasswordTrouble>): Promise<Entry | PasswordTrouble> {
    const wasRight = this.#attempt(from);
    if (wasRight === undefined) return 'too-many';
    const found = await check();
    if (found !== 'wrong') wasRight();
    return typeof found === 'string' ? found : this.#open(found.role, found.name);
  }

  visitor(session: string): Visitor | undefined {
    const found = this.#sessions.get(sha256Hex(session));
    return found === undefined || found.until <= this.#clock.monotonic() ? undefined : found.visitor;
  }

  leave(visitor: Visitor): void {
    for (const [hash, session] of this.#sessions) if (session.visitor === visitor) this.#sessions.delete(hash);
  }

  /** Counts as wrong until what it returns is called: many at once are no way round the limit. Undefined: too many. */
  #attempt(from: string): (() => void) | undefined {
    const now = this.#clock.monotonic();
    if (now - this.#wrong.since >= WRONG.forMs) this.#wrong = { since: now, all: 0, from: new Map() };
    const wrong = this.#wrong;
    if ((wrong.from.get(from) ?? 0) >= WRONG.from || wrong.all >= WRONG.all) return undefined;
    const count = (more: number): void => {
      wrong.from.set(from, (wrong.from.get(from) ?? 0) + more);
      wrong.all += more;
    };
    count(1);
    return () => count(-1);
  }

  #open(role: AccessRole, name?: string, end?: number): Entry {
    const now = this.#clock.monotonic();
    const session = this.#secret();
    const hash = sha256Hex(session);
    for (const [old, { until }] of this.#sessions) if (until <= now) this.#sessions.delete(old);
    this.#sessions.set(hash, { visitor: { role, name: name ?? hash.slice(0, 8) }, until: end ?? now + SESSION_MS });
    return { session, role, ...(name !== undefined && { name }) };
  }

  #secret(): string {
    return Buffer.from(this.#random(32)).toString('base64url');
  }
}

/** Who may act may also look. */
export function mayDo({ role }: Visitor, needed: AccessRole): boolean {
  return role === 'act' || needed === 'look';
}
