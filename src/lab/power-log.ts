// The power commands that the twins' BMCs accepted, one JSON line each. It shows who fenced whom without relying on
// the cluster's own history. The supervisor creates the file when it starts.
import { appendFile, readFile } from 'node:fs/promises';
import type { Lab } from './context.ts';
import { isOn } from './power.ts';
import type { ResetOrder } from './redfish.ts';

export interface PowerCommand {
  /** Milliseconds since the epoch. */
  readonly at: number;
  readonly host: string;
  readonly action: ResetOrder;
  /** The client's address. */
  readonly client: string;
  readonly wasOn: boolean;
}

export async function createPowerLog(lab: Lab): Promise<void> {
  await appendFile(lab.paths.powerLog, '', { mode: 0o600 });
}

export async function logPowerCommand(lab: Lab, command: Omit<PowerCommand, 'at' | 'wasOn'>): Promise<void> {
  const entry: PowerCommand = { at: lab.clock.now(), ...command, wasOn: await isOn(lab, command.host) };
  await appendFile(lab.paths.powerLog, `${JSON.stringify(entry)}\n`);
}

export async function readPowerLog(lab: Lab): Promise<readonly PowerCommand[]> {
  const lines = (await readFile(lab.paths.powerLog, 'utf8')).split('\n');
  // The last piece is empty, or still being written.
  return lines.slice(0, -1).map((line) => JSON.parse(line) as PowerCommand);
}
