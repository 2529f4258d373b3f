// `hastack verify`: leftovers of earlier runs go, then every step as a user of the cloud, then everything that was made.
import { verify } from './engine.ts';
import type { VerifyReport } from './report.ts';
import { VERIFY_STEPS } from './steps.ts';
import { withCloudUser } from './cloud-user.ts';
import type { CloudUser, UserOptions } from './cloud-user.ts';
import { withRun } from '../../run/run.ts';
import type { Run, RunInput } from '../../run/run.ts';

export async function verifyFlow(input: RunInput, options: UserOptions): Promise<VerifyReport> {
  return withRun(input, async (run) => {
    const report = await withCloudUser(run, options, (user) => (options.clean ? cleaned(run, user) : used(run, user)));
    const seconds = (run.engine.clock.monotonic() - run.started) / 1000;
    run.engine.emit({ event: 'run-finished', runId: run.id, ok: report.ok, changed: 0, seconds });
    return report;
  });
}

async function used({ engine }: Run, { bench, sweep }: CloudUser): Promise<VerifyReport> {
  return verify({ bench, steps: VERIFY_STEPS, sweep, emit: engine.emit, signal: engine.signal });
}

async function cleaned(run: Run, { before }: CloudUser): Promise<VerifyReport> {
  const seconds = Math.round(run.engine.clock.monotonic() - run.started) / 1000;
  const ok = before.stuck.length === 0;
  const detail = `${before.removed.length} runs had left something`;
  const steps = [{ name: 'clean-up', ok, seconds, detail }];
  return { runId: run.id, ok, steps, skipped: [], leftBehind: [...before.stuck] };
}
