// Keeps looking at all hosts over connections that stay open, each host for itself: one that is slow, frozen or off holds up
// no other. A host that went is tried again until it is back. Read-only; ends only when it is closed.
//
// Whether a host is there is asked by a small question of its own: checks may take seconds, a silent host must not.
// It is asked at once, and waited for less, when a witness no longer gets its echoes.
import { interrupted } from '../../engine/connect.ts';
import { limiter } from '../../lib/limit.ts';
import type { Limiter } from '../../lib/limit.ts';
import type { Clock } from '../../model/clock.ts';
import { HastackError } from '../../model/error.ts';
import type { Session, Transport } from '../../remote/transport.ts';
import { untilSilent } from './host-echoes.ts';

/** A host that says nothing for so long is away. A busy one starts `ip` in well under a second. */
const SILENCE_MS = 4000;
/** The same, after a witness has missed its echoes for most of a second. */
const DOUBTED_MS = 400;
/** Between two questions whether it is there, and who holds the VIPs. */
const THERE_MS = 2000;
const RETRY_MS = 1000;
/**
 * A look costs a controller more than a second of its processors. So a host is left alone for so many times as long as its
 * quickest look took: a slow one is asked less often, and time-outs in an outage do not make the next look late.
 */
const REST = { times: 5, atMostMs: 30_000 };

export interface HostView<T> {
  readonly host: string;
  /** It does not answer, and since when (milliseconds since 1970). Absent: it does, or is being asked for the first time. */
  readonly away?: { readonly error: HastackError; readonly since: number };
  /** `ip -o address show`; absent until it answers. */
  readonly addresses?: string;
  /** The last whole look; absent: not finished since the host answers. */
  readonly seen?: T;
}

export interface HostWatchOptions<T> {
  readonly transport: Transport;
  readonly clock: Clock;
  readonly hosts: readonly string[];
  readonly look: (session: Session, signal: AbortSignal) => Promise<T>;
  /** Milliseconds between two looks at a host; absent: each is looked at once. */
  readonly every?: number;
  /** For hosts that share their CPUs: so many are connected to or looked at at a time, and more hosts are asked less often. */
  readonly atOnce?: number | undefined;
  /** Hosts that wait for the echoes of all others, and at which address each is asked for them. */
  readonly witnesses?: { readonly hosts: readonly string[]; readonly addresses: ReadonlyMap<string, string> };
}

export interface HostWatch<T> {
  /** What is known now. */
  views(): readonly HostView<T>[];
  close(): Promise<void>;
}

/** Nothing can be said about it yet. */
export function isBeingAsked({ away, addresses, seen }: HostView<unknown>): boolean {
  return away === undefined && (addresses === undefined || seen === undefined);
}

export function watchHosts<T>(options: HostWatchOptions<T>): HostWatch<T> {
  const missed = (addresses: readonly string[]): void => {
    for (const each of followed)
      if (addresses.some((address) => address === options.witnesses?.addresses.get(each.view.host))) each.doubt?.();
  };
  const { hosts, atOnce = Number.MAX_SAFE_INTEGER } = options;
  const shared = { ...options, inTurn: limiter(atOnce), slowdown: Math.max(1, hosts.length / atOnce) };
  const followed = hosts.map((host) => new FollowedHost(host, shared, missed));
  return {
    views: () => followed.map(({ view }) => view),
    close: async () => void (await Promise.all(followed.map((each) => each.close()))),
  };
}

interface Shared<T> extends HostWatchOptions<T> {
  readonly inTurn: Limiter;
  /** Multiplies the pauses between questions. */
  readonly slowdown: number;
}

class FollowedHost<T> {
  view: HostView<T>;
  /** Has it answer now, or be away. Absent while it is not connected. */
  doubt: (() => void) | undefined;
  private readonly options: Shared<T>;
  private readonly missed: (addresses: readonly string[]) => void;
  private readonly ended = new AbortController();
  private session: Session | undefined;

  constructor(host: string, options: Shared<T>, missed: (addresses: readonly string[]) => void) {
    this.view = { host };
    this.options = options;
    this.missed = missed;
    void this.follow();
  }

  async close(): Promise<void> {
    this.ended.abort(interrupted());
    await this.session?.close();
  }

  private async follow(): Promise<void> {
    const { transport, clock, every, inTurn } = this.options;
    const { signal } = this.ended;
    while (!signal.aborted) {
      try {
        this.session = await inTurn(async () => transport.connect(this.view.host, signal));
        await this.keepLooking(this.session);
        return;
      } catch (error) {
        if (signal.aborted) return;
        this.lost(error);
        if (every === undefined) return;
        await clock.sleep(RETRY_MS, signal).catch(() => undefined);
      }
    }
  }

  /** Ends when it was seen once, if once is enough; rejects when the host is lost. */
  private async keepLooking(session: Session): Promise<void> {
    const { look, inTurn, every = 0 } = this.options;
    let quickest = Number.POSITIVE_INFINITY;
    const rest = (took: number): number => {
      quickest = Math.min(quickest, took);
      return Math.max(every - took, Math.min(REST.times * quickest, REST.atMostMs));
    };
    const lost = new AbortController();
    const signal = AbortSignal.any([lost.signal, this.ended.signal]);
    try {
      await Promise.all([
        this.again(
          (took) => THERE_MS - took,
          signal,
          async () => ({ addresses: await this.addresses(session, signal) }),
        ),
        this.again(rest, signal, async () => ({ seen: await inTurn(async () => look(session, signal)) })),
        ...(this.options.witnesses === undefined ? [] : [this.doubted(session, signal), this.witness(session, signal)]),
      ]);
    } finally {
      this.doubt = undefined;
      lost.abort(interrupted());
    }
  }

  /** Rejects when it was doubted and does not answer. */
  private async doubted(session: Session, signal: AbortSignal): Promise<void> {
    for (;;) {
      await new Promise<void>((resolve) => (this.doubt = resolve));
      await this.addresses(session, signal, DOUBTED_MS);
      signal.throwIfAborted();
    }
  }

  private async witness(session: Session, signal: AbortSignal): Promise<void> {
    const { clock, witnesses } = this.options;
    if (witnesses?.hosts.includes(session.host) !== true) return;
    const others = [...witnesses.addresses].flatMap(([host, address]) => (host === session.host ? [] : [address]));
    for (;;) {
      const started = clock.monotonic();
      const { stdout } = await session.run(untilSilent(others), signal);
      this.missed(stdout.split('\n'));
      await clock.sleep(Math.max(0, THERE_MS - (clock.monotonic() - started)), signal);
    }
  }

  private async again(
    pauseMs: (tookMs: number) => number,
    signal: AbortSignal,
    ask: () => Promise<Pick<HostView<T>, 'addresses' | 'seen'>>,
  ): Promise<void> {
    const { clock, every, slowdown } = this.options;
    for (;;) {
      const started = clock.monotonic();
      const answer = await ask();
      // What comes when the host was given up already is from before.
      signal.throwIfAborted();
      const { away: _, ...view } = this.view;
      this.view = { ...view, ...answer };
      if (every === undefined) return;
      await clock.sleep(slowdown * Math.max(0, pauseMs(clock.monotonic() - started)), signal);
    }
  }

  private async addresses(session: Session, signal: AbortSignal, withinMs = SILENCE_MS): Promise<string> {
    const answered = new AbortController();
    const silence = this.options.clock.sleep(withinMs, answered.signal).then(
      () => Promise.reject(silent(session.host, withinMs)),
      () => '',
    );
    const answer = session.run({ text: 'ip -o address show', timeout: SILENCE_MS / 1000 }, signal);
    try {
      return await Promise.race([answer.then(({ stdout }) => stdout), silence]);
    } finally {
      answered.abort();
    }
  }

  private lost(error: unknown): void {
    if (!(error instanceof HastackError)) throw error;
    const { host, away } = this.view;
    this.view = { host, away: { error, since: away?.since ?? this.options.clock.now() } };
    // The connection to a dead host takes seconds to close: nobody waits for that.
    void this.session?.close();
    this.session = undefined;
  }
}

function silent(host: string, forMs: number): HastackError {
  return new HastackError({
    code: 'unreachable',
    host,
    message: `${host}: ${forMs === DOUBTED_MS ? 'it answers neither this machine nor another server' : `it has been silent for ${forMs / 1000} s`}`,
    hint: 'Is the host on and its network up?',
  });
}
