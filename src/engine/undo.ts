// Changes that may cut the way into a host: rules, bridges, addresses, settings of the network.
//
// Before such a change the host is told how to take it back, and does so by itself within a minute (undo-scripts.ts).
// Only a connection that is opened after the change, from where the operator sits, keeps it. One host comes first.
// Killed in between, the host goes back alone; the next run sees that the change was never confirmed and makes it anew.
import { HastackError } from '../model/error.ts';
import type { Resource } from '../model/resource.ts';
import type { CommandResult } from '../remote/transport.ts';
import type { ApplyRun } from './apply-run.ts';
import { resourceHash } from './config-hash.ts';
import { kindOf } from './context.ts';
import type { Kinds } from './context.ts';
import { fullDesired } from './readings.ts';
import {
  armScript,
  confirmScript,
  GIVEN_UP,
  startTimer,
  TAKEN_BACK,
  UNDO_SECONDS,
  waitScript,
} from './undo-scripts.ts';
import type { UndoStep } from './undo-scripts.ts';

/** Until the host must have taken the change back; it may have to boot before. */
const PATIENCE_MS = (UNDO_SECONDS + 60) * 1000;

export function undoOf(kinds: Kinds, resource: Resource): UndoStep | undefined {
  const text = kindOf(kinds, resource.kind).undo?.(fullDesired(resource));
  return text === undefined ? undefined : { id: resource.id, text };
}

interface Guarded {
  readonly host: string;
  readonly steps: readonly UndoStep[];
  /** No other host has this change yet. */
  readonly first: boolean;
}

/** Calls `make`, and throws when the host cannot be reached anew. Undefined: not called, another host was cut off so. */
export async function keepingTheWayIn<T>(
  run: ApplyRun,
  { host, resources }: { readonly host: string; readonly resources: readonly Resource[] },
  make: () => Promise<T>,
): Promise<T | undefined> {
  const { kinds } = run.context;
  const guarded = resources.filter((resource) => undoOf(kinds, resource) !== undefined);
  if (guarded.length === 0) return make();
  const keys = guarded.map((resource) => `${resource.id} ${resourceHash(resource, kinds)}`);
  return run.oneFirst.change(host, keys, async () => {
    const steps = guarded.flatMap((resource) => undoOf(kinds, resource) ?? []);
    const change = { host, steps, first: run.oneFirst.isNew(keys) };
    await arm(run, change);
    let made: T;
    try {
      made = await make();
      await run.session(host).run({ text: startTimer() }, run.context.signal);
    } catch (error) {
      // What is left of the script may still run there: nothing of it is kept.
      if (isUnreachable(error)) await askAnew(run, change, waitScript());
      throw error;
    }
    await askAnew(run, change, confirmScript());
    return made;
  });
}

async function arm(run: ApplyRun, { host, steps }: Guarded): Promise<void> {
  const { code, stderr } = await run.session(host).run({ text: armScript(steps), timeout: 60 }, run.context.signal);
  if (code === 0) return;
  throw new HastackError({
    code: 'apply-failed',
    host,
    message: `${host}: nothing was changed, the present state could not be kept: ${stderr.trim()}`,
    hint: 'Correct what is named here and run the same command again: it continues where it stopped.',
  });
}

/** Asks the host over new connections until it has kept the change; throws when it took it back, or stays away. */
async function askAnew(run: ApplyRun, change: Guarded, script: string): Promise<void> {
  const { clock, emit, signal } = run.context;
  const { host } = change;
  const end = clock.monotonic() + PATIENCE_MS;
  let why: string | undefined;
  for (;;) {
    const { code, stderr } = await askOnce(run, host, script);
    if (code === 0) return;
    if (code === GIVEN_UP) throw givenUp(change);
    if (code === TAKEN_BACK || clock.monotonic() >= end) throw cutOff(change, why ?? stderr, code === TAKEN_BACK);
    if (why === undefined) {
      why = stderr.trim();
      const message = `${host} does not answer since the change of ${namesOf(change)}: it rolls the change back within a minute`;
      emit({ event: 'warning', host, message });
    }
    await clock.sleep(1000, signal);
  }
}

async function askOnce(
  { context }: ApplyRun,
  host: string,
  text: string,
): Promise<Pick<CommandResult, 'stderr'> & { readonly code?: number }> {
  try {
    const session = await context.transport.connect(host, context.signal);
    try {
      return await session.run({ text, timeout: 40 }, context.signal);
    } finally {
      await session.close();
    }
  } catch (error) {
    if (!isUnreachable(error)) throw error;
    return { stderr: error.message };
  }
}

function cutOff(change: Guarded, why: string, back: boolean): HastackError {
  const { host, first } = change;
  return new HastackError({
    code: 'apply-failed',
    host,
    message: [
      `${host}: no new ssh connection came through after the change of ${namesOf(change)} (${why}).`,
      back
        ? 'The host has rolled the change back and is reachable again.'
        : 'The host rolls the change back automatically, but is still unreachable: check its console.',
      ...(first ? ['No other host received this change.'] : []),
    ].join(' '),
    hint: `Compare the change (\`hastack plan\`) with the network path of SSH to ${host}, correct the spec, and run the same command again.`,
  });
}

function givenUp(change: Guarded): HastackError {
  const { host } = change;
  return new HastackError({
    code: 'apply-failed',
    host,
    message: `${host}: the change of ${namesOf(change)} was not confirmed in time. Its rollback failed and was given up.`,
    hint: `\`hastack plan\` shows why. Repair ${host} or correct the spec, and run the same command again.`,
  });
}

function namesOf({ steps }: Guarded): string {
  return steps.map(({ id }) => id).join(', ');
}

function isUnreachable(error: unknown): error is HastackError {
  return error instanceof HastackError && error.code === 'unreachable';
}
