// Carries out what the plan says: what goes first, then kind by kind, several objects at a time. What fails keeps its kind
// from being followed by the next one, and is said with its place in the spec; the next run goes on there.
import { limiter } from '../../lib/limit.ts';
import { OBJECT_KINDS, REMOVED_IN_ORDER, changeName, kindOf } from '../../model/cloud-objects.ts';
import type { FoundObject, ObjectChange, ObjectKind } from '../../model/cloud-objects.ts';
import { HastackError, formatPosition } from '../../model/error.ts';
import type { Emit } from '../../model/event.ts';
import { ApiError } from '../../openstack/api-error.ts';
import { errorText } from '../verify/error-text.ts';
import { MAKERS } from './makers.ts';
import type { Making } from './maker.ts';

/** Services answer each request in a thread of their own, and have few. */
const AT_ONCE = 6;

export interface Application {
  readonly making: Making;
  readonly changes: readonly ObjectChange[];
  /** With all that is in it. */
  readonly removeProject: (found: FoundObject) => Promise<void>;
  readonly emit: Emit;
}

export async function applyObjects(application: Application): Promise<void> {
  const { changes } = application;
  for (const gone of [true, false]) {
    const kinds = gone ? REMOVED_IN_ORDER : OBJECT_KINDS;
    for (const kind of kinds) {
      const own = changes.filter((change) => kindOf(change) === kind && (change.action === 'delete') === gone);
      // oxlint-disable-next-line no-await-in-loop
      if (own.length > 0) await applyKind(application, own, { kind, gone });
    }
  }
}

async function applyKind(
  application: Application,
  changes: readonly ObjectChange[],
  { kind, gone }: { readonly kind: ObjectKind; readonly gone: boolean },
): Promise<void> {
  const { making, emit } = application;
  const started = making.clock.monotonic();
  const limit = limiter(AT_ONCE);
  const results = await Promise.all(changes.map(async (change) => limit(async () => attempt(application, change))));
  making.signal?.throwIfAborted();
  const failures = results.flatMap((failure) => failure ?? []);
  const done = changes.length - failures.length;
  const detail = gone ? `${done} removed` : `${done} made or changed`;
  const seconds = (making.clock.monotonic() - started) / 1000;
  emit({ event: 'step-finished', name: `cloud: ${kind}`, ok: failures.length === 0, seconds, detail });
  const [first] = failures;
  if (first === undefined) return;
  throw new HastackError({
    code: 'apply-failed',
    message: failures
      .map(({ message, at }, index) =>
        index === 0 || at === undefined ? message : `${formatPosition(at)}: ${message}`,
      )
      .join('\n'),
    hint: `${first.hint}; then run the same command again: it goes on where it stopped`,
    ...(first.at === undefined ? {} : { at: first.at }),
  });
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
      ...(change.action === 'delete' ? {} : { at: change.object.at }),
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
  return kindOf(change) === 'image' ? 'correct where the image comes from' : 'correct what the service says';
}

async function carryOut({ making, removeProject }: Application, change: ObjectChange): Promise<void> {
  if (change.action === 'delete') {
    const { found } = change;
    await (found.kind === 'project' ? removeProject(found) : MAKERS[found.kind].remove?.(making, found));
    return;
  }
  const { object } = change;
  const maker = MAKERS[object.kind];
  if (change.action === 'create') making.ids.add(object.kind, object.key, await maker.create(making, object));
  else await maker.update?.(making, change);
}
