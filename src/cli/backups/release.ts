// hastack backups release: ends the hold that a restore of the control plane puts on retention.
import { command } from '../command.ts';
import type { NoFlags } from '../command.ts';
import { specArgument } from '../spec-argument.ts';
import { withBackups } from './jobs.ts';

export const releaseCommand = command<NoFlags, [string]>({
  brief: 'Let retention run again after a restore of the control plane',
  usage: '[--lab] [SPEC]',
  description: [
    'After `hastack restore`, backups are still taken, but none expires until you run this command.',
    'It removes nothing itself: the next run, or `hastack backups expire`, applies `backups.keep`.',
  ].join('\n'),
  examples: [{ command: 'hastack backups release', does: 'once you have checked the instances and volumes' }],
  uses: ['lab', 'state'],
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: async (call, spec) =>
    withBackups(call, spec, async (input, { backupReleaseFlow }) => {
      const result = await backupReleaseFlow(input);
      const next = input.cluster.backups?.appendOnly ? '`hastack backups expire`' : 'The next run';
      const text = result.released ? `${next} applies retention again.\n` : 'Retention was not on hold.\n';
      return { ok: true, json: result, text };
    }),
});
