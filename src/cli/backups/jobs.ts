// hastack backups run, prove and check, and what all commands of the group share.
import type * as flows from '../../operations/scheduled-backups/flow.ts';
import type { RunInput } from '../../run/run.ts';
import type * as texts from '../../render/backups.ts';
import { command, toggle } from '../command.ts';
import type { Call, NoFlags } from '../command.ts';
import { word } from '../guest-image.ts';
import { prepareRun } from '../run-input.ts';
import { specArgument } from '../spec-argument.ts';

export const runCommand = command<NoFlags, [string]>({
  brief: 'Back up everything now',
  usage: '[--lab] [SPEC]',
  description: [
    'Does what a scheduled run does, including retention, but no restore tests or check. Guests are frozen or paused for a moment.',
    'Exits 1 when anything failed, and 5 while another run is under way.',
  ].join('\n'),
  examples: [{ command: 'hastack backups run', does: 'after the first apply, or before a risky change' }],
  uses: ['lab', 'state'],
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: async (call, spec) => runJob(call, spec, { command: 'run', request: {} }),
});

export const proveCommand = command<{ readonly instance?: string }, [string]>({
  brief: 'Restore a backup on an isolated network and boot it',
  usage: '[--instance NAME] [--lab] [SPEC]',
  description: [
    'Waits up to ten minutes for the guest agent, a login prompt or an open port, then deletes the copy.',
    'Exits 1 when the backup is damaged or the guest does not respond.',
  ].join('\n'),
  examples: [{ command: 'hastack backups prove --instance web', does: 'its newest backup' }],
  uses: ['lab', 'state'],
  flags: { instance: word('NAME', 'Its name or id; the one that has waited longest unless given') },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: async (call, spec) => runJob(call, spec, { command: 'prove', request: { instance: call.flags.instance } }),
});

export const checkCommand = command<{ readonly all?: boolean }, [string]>({
  brief: 'Check the repository for damage',
  usage: '[--all] [--lab] [SPEC]',
  description: [
    "Checks the repository's structure and reads the next part of its data, as a scheduled run does once a day.",
    'After damage was found, it reads that part again; when it passes, the error ends and retention resumes.',
    'Exits 1 when the repository is damaged, and 5 while a run is under way.',
  ].join('\n'),
  examples: [{ command: 'hastack backups check --all', does: 'after a repair; no backup starts meanwhile' }],
  uses: ['lab', 'state'],
  flags: { all: toggle('Read all data') },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: async (call, spec) => runJob(call, spec, { command: 'check', request: { all: call.flags.all } }),
});

export async function runJob(call: Call<object>, spec: string, job: Omit<flows.BackupJob, 'say'>): Promise<number> {
  return withBackups(call, spec, async (input, { backupJobFlow, jobText }) => {
    const result = await backupJobFlow(input, { ...job, say: (line) => call.world.stderr.write(`${line}\n`) });
    return { ok: result.errors.length === 0, json: result, text: jobText(result) };
  });
}

interface Outcome {
  readonly ok: boolean;
  readonly json: object;
  readonly text: string;
}

export async function withBackups(
  call: Call<object>,
  spec: string,
  act: (input: RunInput, modules: typeof flows & typeof texts) => Promise<Outcome>,
): Promise<number> {
  const prepared = await prepareRun(call, { spec, command: 'backups', emit: () => undefined, withoutFiles: true });
  if ('entered' in prepared) return prepared.entered;
  const modules = {
    ...(await import('../../operations/scheduled-backups/flow.ts')),
    ...(await import('../../render/backups.ts')),
  };
  const { ok, json, text } = await act(prepared.input, modules);
  call.world.stdout.write(call.flags.json ? `${JSON.stringify(json)}\n` : text);
  return ok ? 0 : 1;
}
