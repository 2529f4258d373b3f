import { expect, it } from 'vitest';
import type { RunEvent } from '../model/event.ts';
import { asOneRun } from './upgrade-text.ts';

const EVENTS = ['run-started', 'note', 'run-finished', 'run-started', 'failed', 'run-finished'];

it.each([
  [{}, ['run-started', 'note', 'failed']],
  [{ json: true }, EVENTS],
  [{ verbose: true }, EVENTS],
])('shows the runs of an upgrade with %j', (flags, expected) => {
  const shown: string[] = [];
  const emit = asOneRun(({ event }) => shown.push(event), flags);
  for (const event of EVENTS) emit({ event } as RunEvent);
  expect(shown).toEqual(expected);
});
