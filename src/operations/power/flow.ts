// `hastack host power`: switches one host on or off through its board, and returns when the board says so.
import { HastackError } from '../../model/error.ts';
import { POWER_DEADLINES_MS } from '../../net/board.ts';
import { bmcClients } from '../../run/bmc/bmc-clients.ts';
import type { RunInput } from '../../run/run.ts';
import { stateLayout } from '../../store/state-directory.ts';

export async function powerHostFlow(input: RunInput, host: string, action: 'on' | 'off'): Promise<void> {
  const hosts = input.cluster.hosts.filter(({ name }) => name === host);
  const boards = await bmcClients({ ...input, cluster: { ...input.cluster, hosts } }, stateLayout(input.stateRoot));
  const board = boards.get(host);
  if (board === undefined)
    throw new HastackError({
      code: 'refused',
      host,
      message: 'it has no BMC in the spec, or there is no password for it',
      hint: `Write hosts.${host}.bmc into the spec and run \`hastack state bmc\`.`,
    });
  try {
    await (action === 'on'
      ? board.powerOn(POWER_DEADLINES_MS.on, input.signal)
      : board.powerOff(POWER_DEADLINES_MS.off, input.signal));
  } finally {
    await board.close();
  }
}
