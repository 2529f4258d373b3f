// Reads the identity of hosts and of their BMCs, and compares them. Read-only; what does not answer is `unknown`.
import { compareIdentity } from '../../model/bmc-identity.ts';
import type { HostIdentity, IdentityVerdict } from '../../model/bmc-identity.ts';
import { hostNamed } from '../../model/cluster.ts';
import { HastackError } from '../../model/error.ts';
import type { Board } from '../../net/board.ts';
import type { Session } from '../../remote/transport.ts';
import type { RunInput } from '../run.ts';

const READ_IDENTITY = `for file in /etc/machine-id /sys/class/dmi/id/product_uuid /sys/class/dmi/id/product_serial /sys/class/dmi/id/board_serial; do
  printf '%s\\n' "$(head -n 1 "$file" 2>/dev/null)"
done`;

export async function hostIdentity(session: Pick<Session, 'run'>, signal?: AbortSignal): Promise<HostIdentity> {
  const { stdout } = await session.run({ text: READ_IDENTITY, timeout: 30 }, signal);
  const [machineId = '', uuid = '', ...serials] = stdout.split('\n');
  return { machineId, uuids: [uuid], serials };
}

/** For those of the hosts that have a client. Closes the clients. */
export async function bmcIdentities(
  { cluster, signal }: Pick<RunInput, 'cluster' | 'signal'>,
  clients: ReadonlyMap<string, Board>,
  hosts: ReadonlyMap<string, HostIdentity>,
): Promise<ReadonlyMap<string, IdentityVerdict>> {
  const verdict = async (host: string, client: Board): Promise<IdentityVerdict> => {
    try {
      if ((await client.powerState(signal)) === 'Off')
        return { result: 'mismatch', reason: 'it reports power off while the host is running' };
      return compareIdentity(host, await client.identity(signal), hosts);
    } catch (error) {
      if (!(error instanceof HastackError)) throw error;
      return { result: 'unknown', reason: error.message };
    }
  };
  const asked = [...clients].filter(
    ([host]) => hosts.has(host) && hostNamed(cluster, host)?.bmc?.verifyIdentity !== false,
  );
  try {
    return new Map(
      await Promise.all(asked.map(async ([host, client]) => [host, await verdict(host, client)] as const)),
    );
  } finally {
    await Promise.all([...clients.values()].map(async (client) => client.close()));
  }
}
