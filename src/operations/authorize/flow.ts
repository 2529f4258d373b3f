// `hastack host authorize`: host by host, installs the operator's key where hastack cannot log in yet, then logs in as
// `apply` will. A host that fails does not stop the others.
import { HastackError } from '../../model/error.ts';
import type { RunInput } from '../../run/run.ts';
import { transportTo, writtenSshConfig } from '../../run/transport.ts';
import { authorizeCommand } from '../../remote/authorize.ts';
import type { Transport } from '../../remote/transport.ts';

export interface Authorizing {
  /** Who can log in with a password. */
  readonly user: string;
  readonly key: string;
  /** Runs ssh on the terminal; resolves with its exit status. */
  readonly attach: (host: string, argv: readonly string[]) => Promise<number>;
}

export type Authorized =
  | { readonly host: string; readonly outcome: 'accepted already' | 'installed' }
  | { readonly host: string; readonly outcome: 'failed'; readonly why: string };

type Input = Pick<RunInput, 'cluster' | 'stateRoot' | 'access' | 'clock' | 'transport' | 'limit' | 'signal'>;

export async function authorizeFlow(input: Input, wish: Authorizing): Promise<readonly Authorized[]> {
  const outcomes: Authorized[] = [];
  for (const host of input.limit ?? input.cluster.hosts.map(({ name }) => name)) {
    if (input.signal?.aborted === true) break;
    outcomes.push(await authorize(input, wish, host));
  }
  return outcomes;
}

async function authorize(input: Input, { user, key, attach }: Authorizing, host: string): Promise<Authorized> {
  const transport = transportTo(input);
  if ((await obstacle(transport, host)) === undefined) return { host, outcome: 'accepted already' };
  // ssh shows the fingerprint of a new host and asks; a changed key is still refused.
  const asking = ['-t', '-o', 'BatchMode=no', '-o', 'StrictHostKeyChecking=ask', '-l', user];
  const command = authorizeCommand(key, input.cluster.ssh);
  const code = await attach(host, ['ssh', '-F', writtenSshConfig(input), ...asking, host, command]);
  const why = code === 0 ? await obstacle(transport, host) : `ssh ended with status ${code}; see its message above`;
  return why === undefined ? { host, outcome: 'installed' } : { host, outcome: 'failed', why };
}

async function obstacle(transport: Transport, host: string): Promise<string | undefined> {
  try {
    await (await transport.connect(host)).close();
    return undefined;
  } catch (error) {
    if (!(error instanceof HastackError)) throw error;
    return `${error.message}. ${error.hint}`;
  }
}
