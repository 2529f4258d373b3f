// hastack instance adopt: a record for a guest or volume that has none.
import type { Adopted } from '../../operations/adopt/plan.ts';
import { command } from '../command.ts';
import type { Call } from '../command.ts';
import { word } from '../guest-image.ts';
import { report } from '../lab/twins.ts';
import { requireState } from '../require-state.ts';
import { prepareRun } from '../run-input.ts';
import { specArgument } from '../spec-argument.ts';

interface AdoptFlags {
  readonly project?: string;
}

const idArgument = {
  parse: (text: string) => text,
  placeholder: 'ID',
  brief: 'The guest or volume, as `hastack status` lists it',
} as const;

export const instanceAdoptCommand = command<AdoptFlags, [string, string]>({
  brief: 'Adopt an instance or volume that is newer than a restored backup',
  usage: '[--lab] [--project NAME] ID [SPEC]',
  description: [
    'After `hastack restore`, instances and volumes that were created since the backup have no record, and `hastack status`',
    'lists them. This gives one of them a record again. An instance keeps running, with its id, disks, volumes and addresses.',
    'It returns to its own project. A volume, or an instance whose project is newer than the backup, needs --project.',
  ].join('\n'),
  examples: [
    { command: 'hastack instance adopt 4827f5fb-8825-4458-bcbe-dada13c8f3d7', does: 'an instance' },
    { command: 'hastack instance adopt --project finance e4392b95-e933-492d-ae0e-738bc244ac20', does: 'a volume' },
  ],
  uses: ['lab', 'state'],
  flags: { project: word('NAME', 'The project that gets it, by name or id') },
  positional: { kind: 'tuple', parameters: [idArgument, specArgument] },
  run: adopt,
});

async function adopt(call: Call<AdoptFlags>, ...[id, spec]: readonly [string, string]): Promise<number> {
  const prepared = await prepareRun(call, {
    spec,
    command: 'instance adopt',
    emit: () => undefined,
    withoutFiles: true,
  });
  if ('entered' in prepared) return prepared.entered;
  await requireState(call, prepared.input);
  const { adoptFlow } = await import('../../operations/adopt/flow.ts');
  const adopted = await adoptFlow(prepared.input, { id, project: call.flags.project });
  report(call, adopted, adoptedText(adopted));
  return 0;
}

function adoptedText({ kind, id, project, lostPorts }: Adopted): string {
  return [
    `${kind} ${id} is now in the project ${JSON.stringify(project.name)}`,
    ...lostPorts.map((mac) => `its interface ${mac} has no port: hard-reboot it, then attach a network`),
  ].join('\n');
}
