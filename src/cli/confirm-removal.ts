// Before projects, networks and the like go that the spec no longer has: on a terminal the question says what is in them.
// In scripts they stay unless --yes is given; on twins they go.
import { plural } from '../lib/text.ts';
import { removalText } from '../model/cloud-objects.ts';
import type { Removal } from '../model/cloud-objects.ts';
import type { MayRemove } from '../operations/cloud/cloud-objects.ts';
import { printable } from '../render/style.ts';
import type { Call } from './command.ts';
import type { Question } from './confirm-plan.ts';

export function mayRemoveObjects(
  { flags, world }: Pick<Call<object>, 'flags' | 'world'>,
  question: Question,
): MayRemove {
  return async (removals) => {
    if (flags.yes || flags.lab) return 'yes';
    if (!world.interactive || flags.json) return 'not-asked';
    const yes = await question.around(async () => {
      world.stdout.write(
        `No longer in the spec:\n${removals.map((each) => `  - ${printable(removalText(each))}\n`).join('')}`,
      );
      return question.ask(questionFor(removals));
    });
    return yes ? 'yes' : 'no';
  };
}

function questionFor(removals: readonly Removal[]): string {
  const deleted = removals.filter(({ action }) => action === 'delete').length;
  const disable = `Disable ${plural(removals.length - deleted, 'object')}`;
  if (deleted === 0) return `${disable} of the cloud?`;
  return `${deleted === removals.length ? 'Remove' : `${disable} and remove`} ${plural(deleted, 'object')} of the cloud, permanently?`;
}
