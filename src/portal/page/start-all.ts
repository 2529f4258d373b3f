// Starts a class a few desktops at a time, including those that the list has yet to read. Nova accepts every start at once and
// limits only builds, so the compute hosts would otherwise power on all guests together. Closing the page ends it.
import { CLASS_STARTS_AT_ONCE } from '../../model/portal.ts';
import { send } from './actions.ts';
import { jittered, now, pause } from './browser.ts';
import type { Problem } from './browser.ts';
import { classDesktops, sortedProjects, wasFreshAt } from './listing.ts';
import type { Listing, Reading } from './listing.ts';
import { AGAIN } from './refresh.ts';
import type { App } from './state.ts';

/** A start that takes longer is stuck, as on a dead host, and must not hold up the class. */
const STUCK_MS = 60_000;
/** After so many failures a project is left out. The list then says that it could not be read. */
const MOST_READS = 3;
/** Of a start that Nova or the portal did not answer. A refused one is not repeated. */
const MOST_STARTS = 3;
const UNANSWERED: ReadonlySet<Problem | undefined> = new Set(['offline', 'unavailable', 'busy']);
const TICK_MS = 250;

export async function startAll(app: App, course: string): Promise<void> {
  /** By desktop: when it was asked to start. */
  const asked = new Map<string, number>();
  const unanswered = new Map<string, number>();
  const [run, began] = [{ course }, now()];
  app.change({ problem: undefined });
  setStarting(app, run);
  for (let failures = 0; app.state.listing?.starting === run;) {
    const { listing } = app.state;
    const desktops = classDesktops(listing, course);
    const left = desktops.filter(({ id, state }) => state === 'off' && !asked.has(id));
    const isRead = sortedProjects(listing).every((each) => each.course !== course || isKnown(each.reading, began));
    if (left.length === 0 && isRead) return setStarting(app, undefined);
    const starting = desktops.filter(
      ({ id, state }) => state === 'starting' && now() - (asked.get(id) ?? -Infinity) < STUCK_MS,
    );
    const next = left.slice(0, Math.max(0, CLASS_STARTS_AT_ONCE - starting.length));
    for (const { id } of next) asked.set(id, now());
    const problems = next.length === 0 ? [] : await send(app, 'start', next);
    if (next.length > 0) failures = problems.some(Boolean) ? failures + 1 : 0;
    for (const { id } of next.filter((_, index) => UNANSWERED.has(problems[index]))) {
      const times = (unanswered.get(id) ?? 0) + 1;
      unanswered.set(id, times);
      if (times < MOST_STARTS) asked.delete(id);
    }
    await pause(failures === 0 ? TICK_MS : jittered(AGAIN, failures - 1));
  }
}

/** Undefined starts no more desktops. */
export function setStarting(app: App, starting: Listing['starting']): void {
  const { listing } = app.state;
  app.change({ listing: listing && { ...listing, starting } });
}

function isKnown(reading: Reading | undefined, since: number): boolean {
  return wasFreshAt(since, reading) && (reading.problem === undefined || reading.repeats >= MOST_READS);
}
