// hastack backups status, hastack backups list. Neither changes a backup.
import { needsAttention } from '../../model/scheduled-backups.ts';
import { command } from '../command.ts';
import type { NoFlags } from '../command.ts';
import { word } from '../guest-image.ts';
import { specArgument } from '../spec-argument.ts';
import { withBackups } from './jobs.ts';

export const statusCommand = command<NoFlags, [string]>({
  brief: "Show the age of each instance's last backup and restore test",
  usage: '[--lab] [SPEC]',
  description: [
    'Also lists what failed and what is not covered. It reads the database, not the repository.',
    'Exits 1 when something has failed or is old.',
  ].join('\n'),
  examples: [{ command: 'hastack backups status', does: 'a row for each instance and detached volume' }],
  uses: ['lab', 'state'],
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: async (call, spec) =>
    withBackups(call, spec, async (input, { backupStatusFlow, backupStatusText }) => {
      const status = await backupStatusFlow(input);
      const ok = status.errors.length === 0 && !status.subjects.some(needsAttention);
      return { ok, json: status, text: backupStatusText(status, input.clock.now()) };
    }),
});

export const listCommand = command<{ readonly name?: string }, [string]>({
  brief: 'List the backups in the repository',
  usage: '[--name NAME] [--lab] [SPEC]',
  description:
    'Oldest first, including those that other clouds have taken. The id of a backup begins with its time, in UTC.',
  examples: [{ command: 'hastack backups list --name web', does: 'those of an instance, volume or project' }],
  uses: ['lab', 'state'],
  flags: { name: word('NAME', 'Only the instance, volume, image or project with this name or id') },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: async (call, spec) =>
    withBackups(call, spec, async (input, { backupListFlow, backupListText }) => {
      const wanted = call.flags.name;
      const backups = (await backupListFlow(input)).backups.filter(
        (each) =>
          wanted === undefined ||
          wanted === each.project ||
          [each, ...each.volumes].some(({ id, name }) => wanted === id || wanted === name),
      );
      return { ok: true, json: { backups }, text: backupListText(backups) };
    }),
});
