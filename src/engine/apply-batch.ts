// Makes a list of changes on one host: one script, stops at the first that fails, then reads again what was changed.
//
// The stamps of all units that these changes notify go first, in the same script: a run killed after the first file
// still restarts the units next time. A change counts only when reading again shows no difference. What may cut the way
// into the host is made as undo.ts says.
import { HastackError } from '../model/error.ts';
import type { Change, Script } from '../model/resource.ts';
import type { ApplyRun } from './apply-run.ts';
import { asUnit } from './config-hash.ts';
import { kindOf } from './context.ts';
import { interrupted } from './connect.ts';
import { removeStamps } from './marks.ts';
import { readResources } from './read.ts';
import { assess, fullDesired, undoNote } from './readings.ts';
import type { Assessment } from './readings.ts';
import { batchSections } from './sections.ts';
import type { SectionResult } from './sections.ts';
import { keepingTheWayIn } from './undo.ts';

export const RESUME_HINT = 'Correct what is named here and run the same command again: it continues where it stopped.';

const TELL_EVERY_MS = 60_000;

export interface BatchPlace {
  readonly host: string;
  readonly component: string;
}

export async function applyBatch(run: ApplyRun, place: BatchPlace, changes: readonly Assessment[]): Promise<void> {
  for (const { host, resource, reading } of changes) {
    const note = undoNote(reading);
    if (note !== undefined) run.context.emit({ event: 'warning', host, message: `${host}: ${resource.id}: ${note}` });
  }
  const resources = changes.map(({ resource }) => resource);
  const results = await keepingTheWayIn(run, { host: place.host, resources }, () => makeChanges(run, place, changes));
  if (results === undefined) return;
  const finished = results.findIndex((result) => result.code !== 0);
  const made = finished < 0 ? changes : changes.slice(0, finished);
  const failed = finished < 0 ? undefined : changes[finished];
  const failure = failed === undefined ? undefined : failedChange(run, place, { failed, result: results[finished] });
  try {
    await verify(run, place, made);
  } catch (error) {
    // The change that failed comes first: what follows from it may well be its doing.
    throw failure ?? error;
  }
  if (failure !== undefined) throw failure;
}

/** What became of each. */
async function makeChanges(
  run: ApplyRun,
  { host, component }: BatchPlace,
  changes: readonly Assessment[],
): Promise<readonly SectionResult[]> {
  const { context } = run;
  context.emit({ event: 'batch-started', host, component, resources: changes.map(({ resource }) => resource.id) });
  run.touched.add(host);
  const scripts = [{ text: removeStampsOf(run, host, changes), timeout: 10 }, ...applyScripts(run, changes)];
  const batch = batchSections(scripts, context.random);
  const what = `${host}: ${changes.map(({ resource }) => resource.id).join(', ')}`;
  const running = run.session(host).run(batch.script, context.signal);
  const [, ...results] = batch.parse(await telling(run, what, running));
  if (context.signal?.aborted === true) throw interrupted();
  return results;
}

/** Work that takes minutes says so: nobody should wonder whether it hangs. `what`: for people. */
async function telling<T>({ context }: ApplyRun, what: string, work: Promise<T>): Promise<T> {
  const { clock } = context;
  const started = clock.monotonic();
  const done = new AbortController();
  const tell = async (): Promise<void> => {
    while (!done.signal.aborted) {
      // oxlint-disable-next-line no-await-in-loop
      await clock.sleep(TELL_EVERY_MS, done.signal);
      context.emit({ event: 'waiting', what, seconds: Math.round((clock.monotonic() - started) / 1000) });
    }
  };
  tell().catch(() => undefined);
  try {
    return await work;
  } finally {
    done.abort();
  }
}

export function changeOf(place: BatchPlace, assessment: Assessment): Change {
  const { resource, difference } = assessment;
  return {
    host: place.host,
    component: place.component,
    resource: resource.id,
    action: difference?.action ?? 'update',
    reason: difference?.reason ?? '',
    ...(difference?.diff === undefined ? {} : { diff: difference.diff }),
  };
}

/** The last lines of what a script said, for people. */
export function lastWords(result: { readonly stdout: string; readonly stderr: string }): string {
  const text = result.stderr.trim() === '' ? result.stdout : result.stderr;
  return text.trim().split('\n').slice(-5).join('\n').slice(-1000);
}

/** What a kind does once for all stands before the first of them. */
function applyScripts(run: ApplyRun, changes: readonly Assessment[]): readonly Script[] {
  return changes.map((change) => {
    const script = applyScript(run, change);
    const same = changes.filter(({ resource }) => resource.kind === change.resource.kind);
    if (same.length < 2 || same[0] !== change) return script;
    const kind = kindOf(run.context.kinds, change.resource.kind);
    const first = kind.prepare?.(same.map(({ resource }) => resource.desired)) ?? '';
    return { ...script, text: `${first}${script.text}` };
  });
}

function applyScript(run: ApplyRun, change: Assessment): Script {
  const { resource, reading, difference } = change;
  if (difference === undefined) throw new Error(`${resource.id} has nothing to change`);
  return kindOf(run.context.kinds, resource.kind).apply(fullDesired(resource), reading, difference);
}

function removeStampsOf(run: ApplyRun, host: string, changes: readonly Assessment[]): string {
  const notified = new Set(changes.flatMap(({ resource }) => resource.notifies ?? []));
  if (notified.size === 0) return ':';
  const names = run.planned.desired.components.flatMap(({ steps }) =>
    steps.flatMap((step) =>
      step.on === 'each' ? (step.resources.get(host) ?? []).filter(({ id }) => notified.has(id)).map(asUnit) : [],
    ),
  );
  const units = names.flatMap((unit) => (unit === undefined ? [] : [unit.name]));
  return units.length === 0 ? ':' : removeStamps(units);
}

async function verify(run: ApplyRun, place: BatchPlace, made: readonly Assessment[]): Promise<void> {
  if (made.length === 0) return;
  const { context } = run;
  const { host } = place;
  const readings = await readResources(
    context,
    run.session(host),
    made.map(({ resource }) => resource),
  );
  if (context.signal?.aborted === true) throw interrupted();
  const wrong: string[] = [];
  for (const one of made) {
    const again = assess(context.kinds, one, readings);
    const ok = again.difference === undefined;
    const detail = ok ? undefined : `still differs after the change: ${again.difference?.reason}`;
    const change = changeOf(place, one);
    context.emit({ event: 'change-finished', host, change, ok, ...(detail === undefined ? {} : { detail }) });
    if (ok) run.changed += 1;
    else
      wrong.push(
        `${one.resource.id} ${detail}${again.difference?.diff === undefined ? '' : `\n${again.difference.diff}`}`,
      );
  }
  if (wrong.length === 0) return;
  throw new HastackError({ code: 'apply-failed', host, message: `${host}: ${wrong.join('; ')}`, hint: RESUME_HINT });
}

function failedChange(
  run: ApplyRun,
  place: BatchPlace,
  what: { readonly failed: Assessment; readonly result: SectionResult | undefined },
): HastackError {
  const { failed, result } = what;
  const { host } = place;
  const said = result === undefined ? '' : lastWords(result);
  const how = result?.code === undefined ? 'did not finish in time' : `failed (exit status ${result.code})`;
  const detail = `${how}${said === '' ? '' : `: ${said}`}`;
  run.context.emit({ event: 'change-finished', host, change: changeOf(place, failed), ok: false, detail });
  return new HastackError({
    code: 'apply-failed',
    host,
    message: `${host}: ${failed.resource.id} ${detail}`,
    hint: RESUME_HINT,
  });
}
