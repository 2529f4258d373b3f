// Refuses when the operator's state of a running cluster is missing here: a run would make new secrets, which the
// cluster does not have.
import { join } from 'node:path';
import { HastackError } from '../model/error.ts';
import type { RunInput } from '../run/run.ts';
import type { Call } from './command.ts';

export async function requireState({ world }: Pick<Call<object>, 'world'>, { stateRoot }: RunInput): Promise<void> {
  const path = join(stateRoot, 'secrets.yaml');
  if ((await world.files.readIfThere(path)) !== undefined) return;
  throw new HastackError({
    code: 'refused',
    message: `there is no state of this cluster: ${path} is missing`,
    hint: 'First `hastack state pull`, or `hastack restore --only state --from DIR --identity FILE`.',
  });
}
