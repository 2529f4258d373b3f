// A class at the portal, from one address, without browsers. Runs inside the lab, until its standard input ends.
// Each student begins to log in within the first minute and repeats it if the portal does not answer. Then she keeps her screen open with the pauses and deadlines of the page.
// It prints a `ClassState` every second.
import { readFileSync } from 'node:fs';
import { setPriority } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { parse } from 'yaml';
import { backoffMs } from '../../src/lib/backoff.ts';
import { systemClock as clock } from '../../src/lib/system-clock.ts';
import { SCREEN_TIMES } from '../../src/model/portal.ts';
import type { Desktop } from '../../src/model/portal.ts';
import { DeadlineError } from '../../src/net/deadline.ts';
import { httpClient } from '../../src/net/http.ts';
import { logInToPortal } from '../../src/net/portal.ts';
import type { PortalVisit } from '../../src/net/portal.ts';
import type { Screen } from '../../src/net/rfb.ts';

export interface ClassState {
  readonly loggedIn: number;
  readonly refused: readonly string[];
  readonly slowestLogInSeconds: number;
  readonly repeatedLogIns: number;
  /** Screens with a picture and the portal's heartbeat. */
  readonly open: number;
  readonly opened: number;
  readonly attempts: number;
}

const LOG_IN_WITHIN_MS = 60_000;
const SILENT_PORTAL_MS = 3000;

const [origin = '', credentials = '', ...users] = process.argv.slice(2);
const passwords = parse(readFileSync(join(credentials, 'users.yaml'), 'utf8')) as Record<string, string>;
const trust = { ca: readFileSync(join(credentials, 'ca.crt'), 'utf8') };
const state = {
  loggedIn: 0,
  refused: [] as string[],
  slowestLogInSeconds: 0,
  repeatedLogIns: 0,
  open: 0,
  opened: 0,
  attempts: 0,
};

async function attend(user: string, index: number): Promise<void> {
  await clock.sleep((index * LOG_IN_WITHIN_MS) / users.length);
  const began = clock.monotonic();
  const visit = await logIn(user);
  state.loggedIn++;
  state.slowestLogInSeconds = Math.max(state.slowestLogInSeconds, (clock.monotonic() - began) / 1000);
  await keepOpen(visit);
}

async function logIn(user: string): Promise<PortalVisit> {
  const client = httpClient({ clock, connection: 'keep-alive', trust });
  const password = passwords[`Default/${user}`] ?? '';
  return logInToPortal({ origin, trust, client, user, password }, clock).catch(async (error: unknown) => {
    if (!(error instanceof DeadlineError) && !/answered 50[234]$/.test(String(error))) throw error;
    state.repeatedLogIns++;
    await clock.sleep(SCREEN_TIMES.retry.mostMs * Math.random());
    return logIn(user);
  });
}

/** As src/portal/page/connection.ts. */
async function keepOpen(visit: PortalVisit): Promise<never> {
  let desktop: Desktop | undefined;
  /* oxlint-disable no-await-in-loop */
  for (let [failures, wasShown] = [0, false]; ; failures++) {
    const before = desktop;
    const isKnown = wasShown;
    wasShown = false;
    try {
      if (!isKnown) desktop = before === undefined ? (await visit.desktops())[0] : await visit.desktop(before);
      if (desktop?.state === 'running') wasShown = await watch(visit.screen(desktop));
    } catch {
      // The next attempt asks again.
    }
    if (wasShown || desktop?.state !== before?.state) failures = 0;
    await clock.sleep(backoffMs(SCREEN_TIMES.retry, failures, Math.random()));
  }
  /* oxlint-enable no-await-in-loop */
}

/** Resolves when the connection has ended, with whether it showed a picture. */
async function watch(screen: Screen): Promise<boolean> {
  state.attempts++;
  let heard = { messages: 0, at: clock.monotonic() };
  const timer = setInterval(() => {
    if (screen.messages() > heard.messages) heard = { messages: screen.messages(), at: clock.monotonic() };
    if (clock.monotonic() - heard.at > (heard.messages === 0 ? SCREEN_TIMES.opening : SILENT_PORTAL_MS)) screen.close();
  }, 500);
  const changes = async (): Promise<boolean> => screen.changed().then(Boolean, () => false);
  const isShown = await changes();
  if (isShown) {
    [state.open, state.opened] = [state.open + 1, state.opened + 1];
    // oxlint-disable-next-line no-await-in-loop
    while (await changes());
    state.open--;
  }
  clearInterval(timer);
  return isShown;
}

// Real students have computers of their own.
setPriority(-15);
for (const [index, user] of users.entries())
  attend(user, index).catch((error: unknown) => state.refused.push(`${user}: ${String(error)}`));
setInterval(() => console.log(JSON.stringify(state)), 1000);
process.stdin.on('end', () => process.exit(0)).resume();
