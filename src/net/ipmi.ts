// A server's baseboard controller by IPMI 2.0 (RMCP+), for boards without Redfish, through the stock ipmitool.
//
// The password goes to it in the environment of that one process (-E), which only its user and root can read: nothing
// stands in the process list, and nothing is left on the disk when we are killed. What it says about a failure is known
// by its words only; -v adds those that tell a wrong password from silence.
// Manual: ipmitool(1); IPMI 2.0, 13.17 (RMCP+ sessions) and appendix G (chassis control needs OPERATOR)
import { spawn } from 'node:child_process';
import { BoardError, WRONG_LOG_IN, boardWith } from './board.ts';
import type { Board, BoardName, PowerOrder, PowerRight, PowerState } from './board.ts';
import type { Clock } from '../model/clock.ts';
import { HastackError } from '../model/error.ts';

export interface IpmiOptions extends BoardName {
  readonly address: string;
  readonly port: number;
  readonly user: string;
  readonly password: string;
  readonly clock: Clock;
}

interface Asked {
  /** Reading needs no more than USER. */
  readonly level: 'USER' | 'OPERATOR';
  readonly command: readonly string[];
  readonly signal: AbortSignal | undefined;
}

const ORDERS: Readonly<Record<PowerOrder, string>> = { on: 'on', off: 'off', 'shut down': 'soft' };
/** Raw, because `mc guid` guesses the byte order differently in each version. */
const GET_SYSTEM_GUID = ['raw', '0x06', '0x37'];
/** Two tries a packet, a second each: who needs more is asked again as a whole. */
const PATIENCE = ['-N', '1', '-R', '2'];
/** ipmitool has no limit for all of it. */
const LONGEST_MS = 30_000;

const LOG_IN_REFUSED =
  /HMAC is invalid|invalid integrity check value|unauthorized name|invalid name length|(name|password) is? ?(too long|longer)/i;
const NO_RIGHT =
  /unauthorized role|invalid role|Session Privilege Level to \w+ failed: |failed: Insufficient privilege level/i;

export function ipmiBoard(options: IpmiOptions): Board {
  return boardWith(
    {
      powerState: async (signal) =>
        stateIn(await ipmitool(options, { level: 'USER', command: ['chassis', 'power', 'status'], signal })),
      order: async (order, signal) =>
        void (await ipmitool(options, { level: 'OPERATOR', command: ['chassis', 'power', ORDERS[order]], signal })),
      powerRight: async (signal) => powerRight(options, signal),
      identity: async (signal) => ({
        uuids: [await ipmitool(options, { level: 'USER', command: GET_SYSTEM_GUID, signal })],
        serials: [],
      }),
      close: () => Promise.resolve(),
    },
    options,
    options.clock,
  );
}

function stateIn(output: string): PowerState {
  const [, state] = /^Chassis Power is (on|off)$/m.exec(output) ?? [];
  if (state === undefined) return 'Unknown';
  return state === 'on' ? 'On' : 'Off';
}

/** The limit of the account. That a session as OPERATOR is opened proves nothing: some boards check at the order. */
async function powerRight(options: IpmiOptions, signal?: AbortSignal): Promise<PowerRight> {
  const { user } = options;
  try {
    const list = await ipmitool(options, { level: 'OPERATOR', command: ['-c', 'user', 'list'], signal });
    const limit = list
      .split('\n')
      .map((line) => /^\d+,(.*),\w+,\w+,\w+,(.+)$/.exec(line))
      .find((found) => found?.[1] === user)?.[2];
    if (limit === undefined) return { granted: 'unproved', why: `the board does not show the account ${user}` };
    return {
      granted: ['OPERATOR', 'ADMINISTRATOR', 'OEM'].includes(limit) ? 'yes' : 'no',
      why: `its limit is ${limit}`,
    };
  } catch (error) {
    if (!(error instanceof BoardError)) throw error;
    return { granted: error.trouble === 'not-yet' ? 'unproved' : 'no', why: `the board ${error.says}` };
  }
}

async function ipmitool(options: IpmiOptions, { level, command, signal }: Asked): Promise<string> {
  const { address, port, user, password } = options;
  const to = ['-I', 'lanplus', '-H', address, '-p', String(port), '-U', user, '-E', '-L', level];
  const child = spawn('ipmitool', [...to, ...PATIENCE, '-v', ...command], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, LC_ALL: 'C', IPMITOOL_PASSWORD: password },
    timeout: LONGEST_MS,
    ...(signal && { signal }),
  });
  const texts = { out: '', err: '' };
  child.stdout.setEncoding('utf8').on('data', (text: string) => (texts.out += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => (texts.err += text));
  const code = await new Promise<number | null>((resolve, reject) => {
    child.once('error', reject);
    child.once('close', resolve);
  }).catch((cause: unknown) => {
    signal?.throwIfAborted();
    throw notStarted(options, cause);
  });
  if (code === 0) return texts.out;
  throw failure(options, code === null ? 'no answer in time' : texts.err);
}

function notStarted({ host }: IpmiOptions, cause: unknown): HastackError {
  return new HastackError({
    code: 'environment',
    host,
    message: `the BMC of ${host} speaks IPMI, and ipmitool cannot be run on this machine`,
    hint: 'Install it here: apt-get install ipmitool.',
    cause,
  });
}

function failure(options: IpmiOptions, said: string): BoardError {
  if (LOG_IN_REFUSED.test(said))
    return new BoardError('log-in', options, {
      message: 'refuses the user or password',
      hint: `${WRONG_LOG_IN} The board has to allow this user IPMI over LAN, too.`,
    });
  const last = said.trim().split('\n').at(-1) ?? '';
  if (!NO_RIGHT.test(said)) return new BoardError('not-yet', options, { message: `does not do it: ${last}` });
  return new BoardError('final', options, {
    message: `does not let ${options.user} switch the power`,
    hint: `Give ${options.user} the privilege level OPERATOR for the LAN channel of the board.`,
  });
}
