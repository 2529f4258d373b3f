// Runs the live checks of `hastack doctor SPEC`. When they cannot run, the report says why and the logs are still read.
import type { Commands, LiveReport } from '../doctor/live/problem.ts';
import { doctorLiveFlow } from '../operations/diagnose/doctor-live.ts';
import { HastackError } from '../model/error.ts';
import type { Undecided } from '../model/finding.ts';
import type { RunInput } from '../run/run.ts';
import { quote } from '../remote/shell.ts';
import type { Call } from './command.ts';
import { withCephFiles } from './spec-files.ts';

export async function liveHealth(call: Call<object>, input: RunInput, spec: string): Promise<LiveReport | Undecided> {
  try {
    // Not the spec's other files: an expired public certificate must not prevent its own diagnosis.
    const ceph = await withCephFiles(input.cluster, call.world);
    return await doctorLiveFlow({ ...input, ...ceph }, commandsFor(call, spec));
  } catch (error) {
    if (!(error instanceof HastackError) || input.signal?.aborted === true) throw error;
    call.world.stderr.write(`live checks did not run: ${error.message}\n  hint: ${error.hint}\n`);
    return { rule: 'doctor.health', missing: `the live health checks, which did not run: ${error.message}` };
  }
}

function commandsFor({ flags, world }: Call<object>, spec: string): Commands {
  const program = world.env?.['HASTACK_CALLED'] ?? 'hastack';
  const options = `${flags.lab === true ? ' --lab' : ''}${flags.state === undefined ? '' : ` --state ${quote(flags.state)}`}`;
  const named = (prefix: string): string => (spec === 'cluster.yaml' ? '' : `${prefix}${quote(spec)}`);
  return {
    hastack: (words) => `${program} ${words}${options}${named(' ')}`,
    ssh: (host, command) => `${program} ssh${options}${named(' --spec ')} ${host} -- ${command}`,
  };
}
