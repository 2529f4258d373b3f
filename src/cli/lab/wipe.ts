// hastack lab wipe: a server that is lost for good. The next `lab up` puts a new one in its place.
import { command } from '../command.ts';
import { hostArgument, openTwins, report, specFlag } from './twins.ts';
import type { SpecFlag } from './twins.ts';

export const labWipeCommand = command<SpecFlag, [string]>({
  brief: 'Delete a twin and its disk, to simulate a permanently lost server',
  usage: '[--spec SPEC] HOST',
  description: 'Its power is cut and its disk is deleted. `hastack lab up` then boots a blank machine of that name.',
  examples: [
    { command: 'hastack lab wipe ctl3 && hastack lab up', does: 'ctl3 is a new machine with an empty disk' },
    { command: 'hastack host replace --lab ctl3', does: 'rehearses how it takes the place of the old one' },
  ],
  uses: ['state'],
  flags: { spec: specFlag },
  positional: { kind: 'tuple', parameters: [hostArgument] },
  async run(call, host) {
    const { wipeTwin } = await import('../../lab/wipe.ts');
    const { lab } = await openTwins(call, call.flags.spec);
    await wipeTwin(lab, host);
    report(call, { host, power: 'gone' }, `${host} is gone; \`hastack lab up\` boots a blank one`);
  },
});
