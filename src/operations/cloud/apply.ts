// Carries out a plan: removals first, then kind by kind, several objects at a time. A removal that fails stops nothing else.
// A creation or update that fails stops the later kinds, which may refer to it. The next run continues from there.
import { timeLeft } from '../../lib/estimate.ts';
import { grouped } from '../../lib/grouped.ts';
import { limiter } from '../../lib/limit.ts';
import { OBJECT_KINDS, REMOVED_IN_ORDER, changeName, isRemoval, kindOf } from '../../model/cloud-objects.ts';
import type { FoundObject, ObjectChange, ObjectKind } from '../../model/cloud-objects.ts';
import { HastackError, formatPosition } from '../../model/error.ts';
import type { Emit } from '../../model/event.ts';
import { ApiError } from '../../openstack/api-error.ts';
import { errorText } from '../verify/error-text.ts';
import { MAKERS } from './makers.ts';
import type { Making } from './maker.ts';
import { isMarkChange } from './plan.ts';
import { reinstate, retire, whileEnabled } from './write-mark.ts';

/** Services answer each request in a thread of their own, and have few. */
const AT_ONCE = 6;
const TELL_EVERY_MS = 5000;

export interface Application {
  readonly making: Making;
  readonly changes: readonly ObjectChange[];
  /** With all that is in it. */
  readonly removeProject: (found: FoundObject) => Promise<void>;
  readonly emit: Emit;
}

export interface Failure {
  readonly change: ObjectChange;
  readonly error: HastackError;
}

export async function applyObjects(application: Application): Promise<readonly Failure[]> {
  const { changes } = application;
  const failures: Failure[] = [];
  for (const gone of [true, false]) {
    const kinds = gone ? REMOVED_IN_ORDER : OBJECT_KINDS;
    for (const kind of kinds) {
      const own = changes.filter((change) => kindOf(change) === kind && isRemoval(change) === gone);
      // oxlint-disable-next-line no-await-in-loop
      if (own.length > 0) failures.push(...(await applyKind(application, own, kind)));
      if (failures.some(({ change }) => stopsTheRest(change))) return failures;
    }
  }
  return failures;
}

/** One error that names them all; undefined if there are none. */
export function combined(errors: readonly HastackError[]): HastackError | undefined {
  const [first] = errors;
  if (first === undefined) return undefined;
  return new HastackError({
    code: 'apply-failed',
    message: errors
      .map(({ message, at }, index) =>
        index === 0 || at === undefined ? message : `${formatPosition(at)}: ${message}`,
      )
      .join('\n'),
    hint: `${first.hint}; then run the same command again: it goes on where it stopped`,
    ...(first.at === undefined ? {} : { at: first.at }),
  });
}

function stopsTheRest(change: ObjectChange): boolean {
  return change.action === 'create' || (change.action === 'update' && !change.fields.every(isMarkChange));
}

const DONE = { create: 'made or changed', update: 'made or changed', delete: 'removed', disable: 'disabled' } as const;

async function applyKind(
  application: Application,
  changes: readonly ObjectChange[],
  kind: ObjectKind,
): Promise<readonly Failure[]> {
  const { making, emit } = application;
  const started = making.clock.monotonic();
  const limit = limiter(AT_ONCE);
  let [done, told] = [0, started];
  const counted = async (change: ObjectChange) => {
    const error = await attempt(application, change);
    const now = making.clock.monotonic();
    if (++done < changes.length && now - told >= TELL_EVERY_MS) {
      told = now;
      const seconds = Math.round((now - started) / 1000);
      const what = `cloud: ${kind}: ${done} of ${changes.length} done${timeLeft(done, changes.length, seconds)}`;
      emit({ event: 'waiting', what, seconds });
    }
    return { change, error };
  };
  const results = await Promise.all(changes.map(async (change) => limit(async () => counted(change))));
  making.signal?.throwIfAborted();
  const failures = results.flatMap(({ change, error }) => (error === undefined ? [] : [{ change, error }]));
  const detail = [...grouped(results, ({ change }) => DONE[change.action])]
    .map(([word, all]) => `${all.filter(({ error }) => error === undefined).length} ${word}`)
    .join(', ');
  const seconds = (making.clock.monotonic() - started) / 1000;
  emit({ event: 'step-finished', name: `cloud: ${kind}`, ok: failures.length === 0, seconds, detail });
  return failures;
}

async function attempt(application: Application, change: ObjectChange): Promise<HastackError | undefined> {
  const { making } = application;
  try {
    await carryOut(application, change);
    return undefined;
  } catch (error) {
    if (making.signal?.aborted === true) return undefined;
    if (error instanceof HastackError) return error;
    return new HastackError({
      code: 'apply-failed',
      message: `${changeName(change)}: ${errorText(error)}`,
      hint: hintFor(change, error),
      ...(isRemoval(change) ? {} : { at: change.object.at }),
      cause: error,
    });
  }
}

function hintFor(change: ObjectChange, error: unknown): string {
  if (error instanceof ApiError)
    return [429, 502, 503, 504].includes(error.status)
      ? 'wait until the service has time'
      : 'correct what the service says';
  if (errorText(error).includes('no answer')) return 'wait until it answers';
  return kindOf(change) === 'image' && !isRemoval(change)
    ? 'correct where the image comes from'
    : 'correct what the service says';
}

async function carryOut({ making, removeProject }: Application, change: ObjectChange): Promise<void> {
  if (isRemoval(change)) {
    const { found } = change;
    if (change.action === 'disable') return retire(making, found);
    if (found.kind === 'project') return whileEnabled(making, found, async () => removeProject(found));
    return MAKERS[found.kind].remove?.(making, found);
  }
  const { object } = change;
  const maker = MAKERS[object.kind];
  if (change.action === 'create') return making.ids.add(object.kind, object.key, await maker.create(making, object));
  const fields = change.fields.filter((field) => !isMarkChange(field));
  if (fields.length < change.fields.length) await reinstate(making, object, change.found);
  if (fields.length > 0) await maker.update?.(making, { ...change, fields });
}
