// What the others have to be told before a host is switched off on purpose, by the member groups it is in: balancers send it
// no requests, Ceph waits until all data has its copies and copies nothing elsewhere meanwhile. Marks on the host let the
// next run, `apply` too, put right what one that was cut off had begun.
import { lastWords } from '../../engine/apply-batch.ts';
import { memberGroups } from '../../engine/desired.ts';
import type { DesiredState } from '../../engine/desired.ts';
import { clearMark, markName, parseMarks, readMarks, setMark } from '../../engine/marks.ts';
import { HastackError } from '../../model/error.ts';
import { stepsFor } from '../../model/member-group.ts';
import type { MemberGroup, MemberStep } from '../../model/member-group.ts';
import type { Script } from '../../model/resource.ts';
import type { Session } from '../../remote/transport.ts';

export interface GroupWork {
  readonly desired: DesiredState;
  readonly sessions: ReadonlyMap<string, Session>;
  readonly signal?: AbortSignal | undefined;
}

/** Other hosts that are out of use: somebody may switch them off at any moment. */
export async function othersOut({ sessions, signal }: GroupWork, host: string): Promise<readonly string[]> {
  const others = [...sessions.values()].filter((session) => session.host !== host);
  const found = await Promise.all(
    others.map(async (session) => {
      const { stdout } = await session.run({ text: readMarks(), timeout: 20 }, signal);
      const isOut = [...parseMarks(stdout)].some((name) => name.startsWith(markName('drained', '')));
      return isOut ? [session.host] : [];
    }),
  );
  return found.flat();
}

/** Resolves when the others can do without the host. */
export async function leaveGroups(work: GroupWork, host: string): Promise<void> {
  const leaving = async (group: MemberGroup): Promise<void> => {
    await runOn(work, host, { does: 'marking the drain', script: { text: setMark('drained', group.id) } });
    await runSteps(work, group.drain?.(host) ?? []);
  };
  await Promise.all(groupsOf(work.desired, host).map(leaving));
}

/** Resolves when the others use it again. */
export async function rejoinGroups(work: GroupWork, host: string): Promise<void> {
  const rejoining = async (group: MemberGroup): Promise<void> => {
    await runSteps(work, group.undrain?.(host) ?? []);
    await runOn(work, host, { does: 'ending the drain', script: { text: clearMark('drained', group.id) } });
  };
  await Promise.all(groupsOf(work.desired, host).map(rejoining));
}

function groupsOf(desired: DesiredState, host: string): readonly MemberGroup[] {
  return memberGroups(desired).filter(
    (group) => group.drain !== undefined && group.hosts.length > 1 && group.hosts.includes(host),
  );
}

async function runSteps(work: GroupWork, steps: readonly MemberStep[]): Promise<void> {
  for (const step of stepsFor(steps, (host) => work.sessions.has(host))) {
    // oxlint-disable-next-line no-await-in-loop
    await runOn(work, step.host, step);
  }
}

async function runOn(
  { sessions, signal }: GroupWork,
  host: string,
  { does, script }: { readonly does: string; readonly script: Script },
): Promise<void> {
  const result = await sessions.get(host)?.run(script, signal);
  if (result?.code === 0) return;
  throw new HastackError({
    code: 'apply-failed',
    host,
    message: `${host}: ${does} failed: ${result === undefined ? 'it does not answer' : lastWords(result)}`,
    hint: 'look at `hastack status`, then run the same command again',
  });
}
