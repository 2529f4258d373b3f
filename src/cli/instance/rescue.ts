// hastack instance rescue: what a broken instance held, in a new one.
import { command } from '../command.ts';
import type { Call } from '../command.ts';
import { eventOutput } from '../event-output.ts';
import { word } from '../guest-image.ts';
import { report } from '../lab/twins.ts';
import { prepareRun } from '../run-input.ts';
import { specArgument } from '../spec-argument.ts';

interface RescueFlags {
  readonly flavor?: string;
}

const instanceArgument = {
  parse: (text: string) => text,
  placeholder: 'ID|NAME',
  brief: 'The instance, of any project',
} as const;

export const instanceRescueCommand = command<RescueFlags, [string, string]>({
  brief: 'Copy the disks of a broken instance into a new instance',
  usage: '[--lab] [--flavor NAME] ID|NAME [SPEC]',
  description: [
    'For an instance in ERROR that does not start any more, or whose host will not come back. Copies its disk and its volumes',
    'and starts a new instance from them, NAME-rescued, in the same project and networks, with new addresses. The old one and',
    'its disks stay as they are: delete them once you have checked the copy. If interrupted, run it again to resume.',
    'Refuses while the guest may still write to its disks: stop it first, or power off its host.',
  ].join('\n'),
  examples: [
    { command: 'hastack instance rescue web1', does: 'starts web1-rescued with the data of web1' },
    { command: 'hastack instance rescue --flavor m1.large web1', does: 'the same with another flavor' },
  ],
  uses: ['lab', 'state'],
  flags: { flavor: word('NAME', "Flavor of the new instance, by name or id; the old one's unless given") },
  positional: { kind: 'tuple', parameters: [instanceArgument, specArgument] },
  run: rescue,
});

async function rescue(call: Call<RescueFlags>, ...[wanted, spec]: readonly [string, string]): Promise<number> {
  const output = await eventOutput(call.flags.json ? { ...call, flags: { ...call.flags, json: false } } : call);
  try {
    // With --json there is one document, at the end.
    const notes: string[] = [];
    const emit: typeof output.emit = call.flags.json
      ? (event) => {
          if (event.event === 'note') notes.push(event.message);
        }
      : output.emit;
    const prepared = await prepareRun(call, { spec, command: 'instance rescue', emit, withoutFiles: true });
    if ('entered' in prepared) return prepared.entered;
    const { rescueInstanceFlow } = await import('../../operations/rescue/flow.ts');
    const rescued = await rescueInstanceFlow(prepared.input, wanted, call.flags.flavor);
    output.close();
    report(call, { ...rescued, notes }, `${rescued.name} runs: ${rescued.addresses.join(', ')}`);
    return 0;
  } finally {
    output.close();
  }
}
