// hastack backups restore: an instance, a volume, an image or a project, as new objects.
import { HastackError } from '../../model/error.ts';
import type { RestoreRequest } from '../../model/scheduled-backups.ts';
import { command } from '../command.ts';
import { word } from '../guest-image.ts';
import { specArgument } from '../spec-argument.ts';
import { runJob } from './jobs.ts';

const KINDS = ['instance', 'volume', 'image', 'project'] as const;
type RestoreFlags = Readonly<Partial<Record<(typeof KINDS)[number] | 'before' | 'into' | 'name', string>>>;

export const restoreCommand = command<RestoreFlags, [string]>({
  brief: 'Restore an instance, volume, image or a project beside the original',
  usage:
    '--instance NAME | --volume NAME | --image NAME | --project NAME [--before TIME] [--into PROJECT] [--name NAME] [--lab] [SPEC]',
  description: [
    'Creates new objects and overwrites nothing. It needs only the repository and its key, so it also works in a new',
    'cloud, where it creates the missing project, flavor, networks and security groups.',
    'While the original exists, the copy is named NAME-restored and stays stopped. An image is restored as private.',
    'Run again, it skips what it has restored. `hastack restore` restores the control plane.',
  ].join('\n'),
  examples: [
    { command: 'hastack backups restore --instance web', does: 'its newest backup' },
    { command: 'hastack backups restore --volume data --before 2027-03-01', does: 'the last one of February' },
    { command: 'hastack backups restore --image debian-13', does: 'also after it was deleted' },
    { command: 'hastack backups restore --project finance', does: 'all its instances and volumes' },
  ],
  uses: ['lab', 'state'],
  flags: {
    instance: word('NAME', 'Its name or id, or the id of one of its backups'),
    volume: word('NAME', 'Its name or id; it may have been attached to an instance'),
    image: word('NAME', 'Its name or id, or the id of one of its backups'),
    project: word('NAME', 'Its name or id'),
    before: word('TIME', 'The newest backup before this day (UTC) or moment'),
    into: word('PROJECT', 'An existing project instead of the original one'),
    name: word('NAME', 'The name of the new instance, volume or image'),
  },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: async (call, spec) => runJob(call, spec, { command: 'restore', request: requestOf(call.flags) }),
});

function requestOf(flags: RestoreFlags): RestoreRequest {
  const [kind, ...more] = KINDS.filter((each) => flags[each] !== undefined);
  if (kind === undefined || more.length > 0 || flags[kind] === '')
    throw mistake(
      'give one of --instance, --volume, --image and --project',
      '`hastack backups list` shows what there is.',
    );
  const { before, into, name } = flags;
  if (kind === 'project' && name !== undefined)
    throw mistake('--name does not apply to a project', 'Create the project, and name it with --into.');
  return { kind, wanted: flags[kind] ?? '', into, name, before: before === undefined ? undefined : secondsOf(before) };
}

export function secondsOf(text: string): number {
  const day = /^(\d{4}-\d\d-\d\d)(?:T[\d:.]+(?:Z|[+-]\d\d:\d\d))?$/.exec(text)?.[1];
  // Date.parse takes 30 February for a day in March.
  if (day !== undefined && !Number.isNaN(Date.parse(text)) && new Date(day).toISOString().startsWith(day))
    return Date.parse(text) / 1000;
  throw mistake(`--before \`${text}\` is not a time`, 'Write 2027-03-01, or 2027-03-01T08:00+09:00.');
}

function mistake(message: string, hint: string): HastackError {
  return new HastackError({ code: 'usage', message, hint });
}
