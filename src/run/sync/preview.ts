// For `plan`: the secrets that an apply would use after fetching, and a warning where it would stop. Writes nothing.
import { HastackError } from '../../model/error.ts';
import type { Session } from '../../remote/transport.ts';
import { identityText, recipientOf, valuesOf } from '../../store/secrets.ts';
import type { ListedSecrets, SecretReader } from '../../store/secrets.ts';
import { stateLayout } from '../../store/state-directory.ts';
import type { RunInput } from '../run.ts';
import { compare } from './compare.ts';
import { askControllers, askSessions } from './newest-state.ts';
import { goingBack, unreadableError, unseenError, warningOf } from './report.ts';

const WILL_STOP = 'apply will stop: ';

/** Returns `secrets` itself if none is newer. Without `sessions` it connects to the controllers. */
export async function previewSecrets(
  input: RunInput,
  secrets: ListedSecrets,
  sessions?: ReadonlyMap<string, Session>,
): Promise<SecretReader> {
  const identity = identityText(stateLayout(input.stateRoot).identity);
  const { newest } = await (sessions ? askSessions(input, sessions, identity) : askControllers(input, identity));
  if (newest === undefined) return secrets;
  const { copy, content } = newest;
  if (content instanceof HastackError) {
    input.emit(warningOf(unreadableError(copy, await recipientOf(identity)), WILL_STOP));
    return secrets;
  }
  const comparison = compare(input, { copy, content, mine: valuesOf(secrets) });
  const error = unseenError(input, comparison);
  for (const event of error ? [warningOf(error, WILL_STOP)] : goingBack(input, comparison)) input.emit(event);
  const { fetched } = comparison;
  if (fetched.size === 0) return secrets;
  return {
    has: (name) => (fetched.has(name) ? fetched.get(name) !== undefined : secrets.has(name)),
    get: (name) => fetched.get(name) ?? secrets.get(name),
  };
}
