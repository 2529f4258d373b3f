// Logs in to every BMC of the spec from here and asks whether the host is on, and on demand whether the user may switch
// its power. Reads only; without a password nothing is tried.
import type { BmcFact } from '../../checks/check.ts';
import { HastackError } from '../../model/error.ts';
import type { Board } from '../../net/board.ts';
import type { StateDirectory } from '../../store/state-directory.ts';
import { hasBoard } from './bmc-access.ts';
import { bmcClients } from './bmc-clients.ts';
import type { RunInput } from '../run.ts';

export async function bmcFacts(
  input: RunInput,
  state: StateDirectory,
  wanted: 'power' | 'power and right',
): Promise<ReadonlyMap<string, BmcFact>> {
  const boards = await bmcClients(input, state);
  const hosts = input.cluster.hosts.filter(hasBoard);
  const facts = hosts.map(async ({ name }): Promise<readonly [string, BmcFact]> => {
    const board = boards.get(name);
    if (board === undefined)
      return [name, { state: 'untried', missing: `the password of the BMC of ${name} (hastack state bmc)` }];
    return [name, await ask(board, wanted === 'power and right', input.signal)];
  });
  return new Map(await Promise.all(facts));
}

async function ask(board: Board, right: boolean, signal?: AbortSignal): Promise<BmcFact> {
  try {
    const power = await board.powerState(signal);
    return { state: 'answers', power, ...(right && { right: await board.powerRight(signal) }) };
  } catch (error) {
    if (!(error instanceof HastackError)) throw error;
    return { state: 'fails', message: error.message, remediation: error.hint };
  } finally {
    await board.close();
  }
}
