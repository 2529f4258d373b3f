// `hastack init --from-hosts`: logs in to servers that no spec describes yet, looks, and changes nothing. All have to answer.
import { join } from 'node:path';
import { SEEN_SERVER, parseSeenServer } from '../../facts/seen-server.ts';
import type { Clock } from '../../model/clock.ts';
import type { SshOptions } from '../../model/cluster.ts';
import { opensshTransport } from '../../remote/openssh.ts';
import type { Transport } from '../../remote/transport.ts';
import type { SeenServer } from '../../spec/wizard/seen-servers.ts';

export interface SeenServersInput {
  readonly addresses: readonly string[];
  readonly ssh: SshOptions;
  /** For the ssh configuration. */
  readonly scratch: string;
  readonly clock: Clock;
  readonly signal?: AbortSignal;
  readonly transport?: Transport;
}

export async function seenServersFlow(input: SeenServersInput): Promise<readonly SeenServer[]> {
  const { addresses, ssh, scratch, clock, signal } = input;
  const transport =
    input.transport ??
    opensshTransport({
      hosts: addresses.map((address) => ({ name: address, address })),
      ssh,
      configFile: join(scratch, 'config'),
      knownHosts: join(scratch, 'known_hosts'),
      clock,
    });
  return Promise.all(
    addresses.map(async (address) => {
      const session = await transport.connect(address, signal);
      try {
        const { stdout } = await session.run(SEEN_SERVER, signal);
        return parseSeenServer(stdout, address);
      } finally {
        await session.close();
      }
    }),
  );
}
