// Clients for the boards of the hosts, with whatever password there is for each (bmc-access.ts).
import type { Clock } from '../../model/clock.ts';
import type { Board } from '../../net/board.ts';
import { ipmiBoard } from '../../net/ipmi.ts';
import { redfishBoard } from '../../net/redfish.ts';
import { secretsIfThere } from '../../store/secrets.ts';
import type { StateDirectory } from '../../store/state-directory.ts';
import { hasBoard, keptAccess } from './bmc-access.ts';
import type { BoardAccess, HostWithBoard } from './bmc-access.ts';
import type { RunInput } from '../run.ts';

/** By host, without those that have no board or no password; whoever asks closes them. */
export async function bmcClients(
  { access, cluster, clock, random }: RunInput,
  { secrets: file, identity }: StateDirectory,
): Promise<ReadonlyMap<string, Board>> {
  const hosts = cluster.hosts.filter(hasBoard);
  const secrets =
    access?.bmc === undefined && hosts.length > 0
      ? await secretsIfThere({ secrets: file, identity, recipients: cluster.recipients, random })
      : undefined;
  const clients = hosts.flatMap((host) => {
    const known = access?.bmc ?? keptAccess(secrets, host.name);
    return known === undefined ? [] : [[host.name, boardClient(clock, host, known)] as const];
  });
  return new Map(clients);
}

export function boardClient(clock: Clock, { bmc, name }: HostWithBoard, access: BoardAccess): Board {
  const { kind, address, port, user, system } = bmc;
  const at = `${address.includes(':') ? `[${address}]` : address}:${port}`;
  const common = { host: name, user, password: access.password, clock };
  if (kind === 'ipmi') return ipmiBoard({ ...common, url: `ipmi://${at}`, address, port });
  return redfishBoard({
    ...common,
    url: `https://${at}`,
    trust: access.fingerprint256 === undefined ? {} : { fingerprint256: access.fingerprint256 },
    ...(system === undefined ? {} : { system }),
  });
}
