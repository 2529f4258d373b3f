// The power of one server through its baseboard controller (BMC), whatever that speaks: redfish.ts, ipmi.ts.
//
// Boards have hiccups: they restart, are not ready for minutes, or refuse "on" because the host is on already. What is
// not final is tried again until the deadline: the state is read anew, and after a while the order is given again.
// Every action ends in the state it names, as the board tells it, or throws.
import { notYet, ready, waitUntil } from '../lib/poll.ts';
import type { Probed } from '../lib/poll.ts';
import type { SystemIdentity } from '../model/bmc-identity.ts';
import type { Clock } from '../model/clock.ts';
import { HastackError } from '../model/error.ts';

export type PowerState = 'On' | 'Off' | 'PoweringOn' | 'PoweringOff' | 'Unknown';
export type PowerOrder = 'on' | 'off' | 'shut down';

/** Whether the user may switch the power, as far as the board tells it without being switched. */
export interface PowerRight {
  readonly granted: 'yes' | 'no' | 'unproved';
  /** `its role is ReadOnly` */
  readonly why: string;
}

export interface Board {
  powerState(signal?: AbortSignal): Promise<PowerState>;
  powerRight(signal?: AbortSignal): Promise<PowerRight>;
  identity(signal?: AbortSignal): Promise<SystemIdentity>;
  /** As if the cable was pulled. */
  powerOff(deadlineMs: number, signal?: AbortSignal): Promise<void>;
  /** Asks the system of the host to shut down. */
  shutDown(deadlineMs: number, signal?: AbortSignal): Promise<void>;
  /** Also when an earlier order to go off was not followed yet: then it waits for that first. */
  powerOn(deadlineMs: number, signal?: AbortSignal): Promise<void>;
  close(): Promise<void>;
}

/** One protocol. Each call is one try, and throws BoardError. */
export interface BoardDriver {
  /** Asked before the first order. */
  powerState(signal?: AbortSignal): Promise<PowerState>;
  powerRight(signal?: AbortSignal): Promise<PowerRight>;
  identity(signal?: AbortSignal): Promise<SystemIdentity>;
  /** Resolves when the board has accepted. */
  order(order: PowerOrder, signal?: AbortSignal): Promise<void>;
  close(): Promise<void>;
}

export interface BoardName {
  /** The host behind the board. */
  readonly host: string;
  /** `https://10.10.9.21:443` */
  readonly url: string;
}

/** `not-yet`: worth another try. `log-in`: user or password are wrong; trying on may lock the account. */
type BoardTrouble = 'not-yet' | 'log-in' | 'final';

export const WRONG_LOG_IN = 'Correct bmc.user, or keep the right password with: hastack state bmc.';

export class BoardError extends HastackError {
  readonly trouble: BoardTrouble;
  /** The message without the name of the board. */
  readonly says: string;

  constructor(trouble: BoardTrouble, board: BoardName, what: { message: string; hint?: string; cause?: unknown }) {
    super({
      code: 'environment',
      host: board.host,
      message: `the BMC of ${board.host} (${board.url}) ${what.message}`,
      hint: what.hint ?? wayThere(board),
      cause: what.cause,
    });
    this.trouble = trouble;
    this.says = what.message;
  }
}

function wayThere({ host }: BoardName): string {
  return `Look at the pages of the board itself. If they do not open from here, correct hosts.${host}.bmc or the way there.`;
}

/** How long each may take until the board shows it. */
export const POWER_DEADLINES_MS = {
  /** Boards that were not ready for a minute, and states that followed after 46 s, are known. */
  on: 120_000,
  off: 60_000,
  /** A database that writes back its memory takes minutes. */
  shutDown: 300_000,
} as const;

/** Drills measure from when the board says that the host is off. */
const POLL_MS = 200;
/** Boards are slow: one that takes longer than this, or is not ready, gets a rest between the questions. */
const AT_ONCE_MS = 5000;
const REST_MS = 2000;
/** Longest that somebody who only wants to know the state waits for a board that is not ready. */
const READ_MS = 10_000;
/** fence-agents gives the state 20 s to follow an order (`power_timeout`). */
const AGAIN_MS = 20_000;

const ORDERS = {
  on: { wanted: 'On', againMs: AGAIN_MS, does: 'switch it on' },
  off: { wanted: 'Off', againMs: AGAIN_MS, does: 'switch it off' },
  // Once accepted, never again: some systems take a second press of the button for something else.
  'shut down': { wanted: 'Off', againMs: Infinity, does: 'shut it down' },
} as const;

interface Asked {
  readonly driver: BoardDriver;
  readonly name: BoardName;
  readonly clock: Clock;
  /** Until then an order to go off, which nobody has seen followed, may still be. */
  mayGoOffUntil: number;
}

export function boardWith(driver: BoardDriver, name: BoardName, clock: Clock): Board {
  const asked: Asked = { driver, name, clock, mayGoOffUntil: -Infinity };
  let right: PowerRight | undefined;
  return {
    powerState: (signal) =>
      insist(asked, { does: 'say whether it is on', deadlineMs: READ_MS, signal }, async (until) =>
        ready(await driver.powerState(until)),
      ),
    powerRight: async (signal) => (right ??= await driver.powerRight(signal)),
    identity: (signal) =>
      insist(asked, { does: 'report its identity', deadlineMs: READ_MS, signal }, async (until) =>
        ready(await driver.identity(until)),
      ),
    powerOff: (deadlineMs, signal) => reach(asked, 'off', { deadlineMs, signal }),
    shutDown: (deadlineMs, signal) => reach(asked, 'shut down', { deadlineMs, signal }),
    powerOn: (deadlineMs, signal) => reach(asked, 'on', { deadlineMs, signal }),
    close: () => driver.close(),
  };
}

interface Limits {
  readonly deadlineMs: number;
  readonly signal: AbortSignal | undefined;
}

async function reach(asked: Asked, order: PowerOrder, { deadlineMs, signal }: Limits): Promise<void> {
  const { driver, clock } = asked;
  const { wanted, againMs, does } = ORDERS[order];
  const pendingMs = order === 'on' ? Math.max(0, asked.mayGoOffUntil - clock.monotonic()) : 0;
  let orderedAt = -Infinity;
  let failed = false;
  await insist(asked, { does, deadlineMs: pendingMs + deadlineMs, signal }, async (until) => {
    // After a failed order, once the order alone: some boards have no time for a second request right after the first.
    const atOnce = failed;
    failed = false;
    const state = atOnce ? undefined : await driver.powerState(until);
    if (state === 'Off') asked.mayGoOffUntil = -Infinity;
    if (state === wanted) {
      if (order !== 'on' || clock.monotonic() >= asked.mayGoOffUntil) return ready(undefined);
      return notYet('it was told to go off before, and may still do so');
    }
    if (clock.monotonic() - orderedAt >= againMs) {
      failed = !atOnce;
      await give(asked, order, { deadlineMs, signal: until });
      failed = false;
      orderedAt = clock.monotonic();
    }
    return notYet(state === undefined ? 'it has taken the order' : `it still says ${state}`);
  });
}

async function give(asked: Asked, order: PowerOrder, { deadlineMs, signal }: Limits): Promise<void> {
  const before = asked.mayGoOffUntil;
  // Noted first: an answer that is lost says nothing about the order.
  if (order !== 'on') asked.mayGoOffUntil = asked.clock.monotonic() + deadlineMs;
  try {
    await asked.driver.order(order, signal);
  } catch (error) {
    if (error instanceof BoardError && error.trouble !== 'not-yet') asked.mayGoOffUntil = before;
    throw error;
  }
}

/** Tries until it works, the deadline is over, or the board says something final. */
async function insist<T>(
  { name, clock }: Asked,
  { does, deadlineMs, signal }: Limits & { readonly does: string },
  attempt: (signal: AbortSignal) => Promise<Probed<T>>,
): Promise<T> {
  const began = clock.monotonic();
  let needsRest = false;
  return waitUntil({
    clock,
    deadlineMs,
    periodMs: POLL_MS,
    ...(signal && { signal }),
    what: `the BMC of ${name.host} (${name.url}) to ${does}`,
    hint: wayThere(name),
    code: 'environment',
    host: name.host,
    probe: async (until) => {
      if (needsRest || clock.monotonic() - began > AT_ONCE_MS) await clock.sleep(REST_MS, until);
      needsRest = false;
      try {
        return await attempt(until);
      } catch (error) {
        if (!(error instanceof BoardError) || error.trouble !== 'not-yet') throw error;
        needsRest = true;
        return notYet(error.says);
      }
    },
  });
}
