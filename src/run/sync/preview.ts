// For `plan`: the secrets that an apply would use after fetching, and a warning where it would stop. Writes nothing.
import { HastackError } from '../../model/error.ts';
import type { Session } from '../../remote/transport.ts';
import { identityText, recipientOf, valuesOf } from '../../store/secrets.ts';
import type { ListedSecrets, SecretReader } from '../../store/secrets.ts';
import { stateLayout } from '../../store/state-directory.ts';
import type { RunInput } from '../run.ts';
import { compare } from './compare.ts';
import { askControllers, askSessions } from './newest-state.ts';
import { UNSEEN, unreadableError, unseenLines } from './report.ts';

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
  const warn = (lines: readonly string[]): void => input.emit({ event: 'warning', message: lines.join('\n  ') });
  if (content instanceof HastackError) {
    warn([`apply will stop: ${unreadableError(copy, await recipientOf(identity)).message}`]);
    return secrets;
  }
  const comparison = compare(input, { copy, content, mine: valuesOf(secrets) });
  const { fetched, unseen } = comparison;
  if (unseen.length > 0) warn([`apply will stop: ${UNSEEN}:`, ...unseenLines(input, comparison)]);
  if (fetched.size === 0) return secrets;
  return {
    has: (name) => (fetched.has(name) ? fetched.get(name) !== undefined : secrets.has(name)),
    get: (name) => fetched.get(name) ?? secrets.get(name),
  };
}
