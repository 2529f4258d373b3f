// What a running portal consists of. All of it is in memory and can be lost: a user's session is in her cookie.
import { limiter } from '../lib/limit.ts';
import type { Limiter } from '../lib/limit.ts';
import type { Clock, RandomBytes } from '../model/clock.ts';
import type { PortalSettings } from '../model/portal.ts';
import type { HttpClient } from '../net/http.ts';
import { ConsoleGate } from './console-gate.ts';
import { Expiring } from './expiring.ts';
import { Guesses } from './guesses.ts';
import type { Journal } from './journal.ts';
import { Metrics } from './metrics.ts';
import { LISTS_AT_ONCE, SCREEN_READS, listReads, stateReads } from './reads.ts';
import type { Read } from './reads.ts';
import { Screens } from './screens.ts';
import type { OpenScreen } from './screens.ts';
import { sealer } from './seal.ts';
import type { Sealer } from './seal.ts';
import { Setups } from './setups.ts';
import { shares } from './shares.ts';
import type { Shares } from './shares.ts';

/** A class of 200 behind one address fits. At 0.1 s for a check, the last one waits 10 s. */
export const MOST_QUEUED_LOGINS = 200;

export interface World {
  readonly clock: Clock;
  readonly random: RandomBytes;
  readonly client: HttpClient;
  readonly journal: Journal;
}

export interface User {
  readonly id: string;
  readonly name: string;
  /** Identifies this log-in. */
  readonly session: string;
  /** When the token expires, in milliseconds since the epoch. */
  readonly expires: number;
}

/** The content of the session cookie. */
export interface Login {
  readonly user: User;
  /** Unscoped. */
  readonly token: string;
}

export interface ProjectToken {
  readonly token: string;
  readonly projectName: string;
}

export interface Portal extends World {
  readonly settings: PortalSettings;
  readonly sealer: Sealer;
  readonly metrics: Metrics;
  readonly screens: Screens;
  readonly guesses: Guesses;
  readonly gate: ConsoleGate;
  readonly setups: Setups;
  /** Password checks are slow, and must leave Keystone's threads to the cloud. */
  readonly passwordChecks: Limiter;
  /** By client address, or by account for a browser that it has used before: its part of `passwordChecks`. */
  readonly loginShares: Shares;
  /** By user: calls to the cloud. */
  readonly userShares: Shares;
  readonly listReads: Readonly<Record<keyof typeof LISTS_AT_ONCE, Read>>;
  readonly stateReads: Read;
  readonly screenReads: Read;
  /** By session and project. */
  readonly projectTokens: Expiring<ProjectToken>;
  /** Sessions that were logged out. */
  readonly ended: Expiring<true>;
  /** By peer: the screens that it reported last. */
  readonly elsewhere: Expiring<readonly OpenScreen[]>;
}

export function portalOf(settings: PortalSettings, world: World): Portal {
  const { clock } = world;
  return {
    ...world,
    settings,
    sealer: sealer(settings.secret, world),
    metrics: new Metrics(),
    screens: new Screens(clock),
    guesses: new Guesses(clock),
    gate: new ConsoleGate(clock, settings.computeHosts),
    setups: new Setups(clock),
    passwordChecks: limiter(4),
    loginShares: shares(2, { length: MOST_QUEUED_LOGINS, refusal: 'too-many-logins' }),
    userShares: shares(4),
    listReads: { own: listReads(LISTS_AT_ONCE.own), others: listReads(LISTS_AT_ONCE.others) },
    stateReads: stateReads(clock),
    screenReads: stateReads(clock, SCREEN_READS),
    projectTokens: new Expiring(clock),
    ended: new Expiring(clock),
    elsewhere: new Expiring(clock),
  };
}

export function secondsLeft({ clock }: World, user: User): number {
  return Math.floor((user.expires - clock.now()) / 1000);
}
