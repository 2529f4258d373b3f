// Power drills against a board with the habits of real ones: whatever it does in between, the host is on at the end.
// The fault, its actions and the client are those of `hastack drill`; only the board is simulated, on loopback.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { sampleCluster } from '../../../test/support/sample-cluster.ts';
import { simulatedBoard } from '../../../test/support/simulated-board.ts';
import type { Asked, SimulatedBoard } from '../../../test/support/simulated-board.ts';
import { bmcActions } from '../../drills/faults/bmc-actions.ts';
import type { Fault } from '../../drills/faults/fault.ts';
import { powerOff } from '../../drills/faults/power-off.ts';
import { boardClient } from '../../run/bmc/bmc-clients.ts';

const folder = mkdtempSync(join(tmpdir(), 'power-drill-'));
let board: SimulatedBoard;
beforeAll(async () => {
  board = await simulatedBoard(folder);
});
afterAll(async () => {
  await board.close();
  rmSync(folder, { recursive: true });
});
beforeEach(() => board.reset('1'));

function faultOf(bmc: { system?: string } = {}): Fault {
  const [host] = sampleCluster().hosts;
  if (host === undefined) throw new Error('no host');
  const where = { kind: 'redfish', address: '127.0.0.1', port: board.port, user: 'admin', ...bmc } as const;
  const access = { password: 'right', fingerprint256: board.fingerprint256 };
  const client = boardClient(board.clock, { ...host, name: 'ctl1', bmc: where }, access);
  return powerOff(bmcActions(new Map([['ctl1', client]])), 'ctl1');
}

/** As live.ts does it; returns what the host was in between. */
async function drill(fault: Fault): Promise<boolean | undefined> {
  await fault.guard(60);
  await fault.inject();
  const between = board.on.get('1');
  await fault.heal();
  return between;
}

const isReset = ({ method, path }: Asked): boolean => method === 'POST' && path.includes('ComputerSystem.Reset');
const wantsOn = (asked: Asked): boolean => isReset(asked) && asked.body.includes('On');
const says = (status: number, message: string) => ({ status, body: { error: { message } } });
const SYSTEM = '/redfish/v1/Systems/1';

// Many requests, which a busy machine may take its time for.
describe('a power drill', { timeout: 120_000 }, () => {
  it('cuts and restores', async () => {
    expect([await drill(faultOf()), board.on.get('1'), board.orders]).toEqual([false, true, ['off', 'on']]);
  });

  it.each([
    {
      habit: 'it is unavailable every other time',
      answer: ({ before }: Asked) => (before % 2 === 0 ? says(503, 'data sources unavailable') : undefined),
    },
    {
      habit: 'it drops every third connection',
      answer: ({ before }: Asked) => (before % 3 === 0 ? ('cut' as const) : undefined),
    },
    {
      habit: 'it leaves every third request without an answer',
      answer: ({ before }: Asked) => (before % 3 === 0 ? ('silence' as const) : undefined),
    },
  ])('ends with the host on though $habit', async ({ answer }) => {
    board.habit = answer;
    expect([await drill(faultOf()), board.on.get('1')]).toEqual([false, true]);
  });

  it('goes on when the board is not ready for a minute, just as the host is to be switched on', async () => {
    const fault = faultOf();
    await fault.guard(60);
    await fault.inject();
    const ready = board.clock.monotonic() + 60_000;
    board.habit = () => (board.clock.monotonic() < ready ? says(400, 'iDRAC is not ready') : undefined);
    await fault.heal();
    expect([board.on.get('1'), board.orders]).toEqual([true, ['off', 'on']]);
  });

  it('believes the state, and not a board that says 409 to an order', async () => {
    let refused = 0;
    board.habit = (asked) => {
      if (!wantsOn(asked) || refused++ > 0) return undefined;
      return says(409, 'Server is already powered ON.');
    };
    expect([await drill(faultOf()), board.on.get('1'), refused]).toEqual([false, true, 2]);
  });

  it('gives the order again when the board forgot it', async () => {
    let forgotten = 0;
    board.habit = (asked) => (wantsOn(asked) && forgotten++ === 0 ? { status: 204 } : undefined);
    expect([await drill(faultOf()), board.on.get('1'), forgotten]).toEqual([false, true, 2]);
  });

  it('waits for a state that follows after 46 seconds', async () => {
    board.followMs = 46_000;
    expect([await drill(faultOf()), board.on.get('1')]).toEqual([false, true]);
  });

  it('does not take a host for on that was told to go off and has not yet', async () => {
    const fault = faultOf();
    await fault.guard(60);
    board.followMs = 10_000;
    const abort = new AbortController();
    const cutting = fault.inject(abort.signal);
    while (board.orders.length === 0) await board.clock.sleep(100);
    abort.abort(new Error('Ctrl-C'));
    await expect(cutting).rejects.toThrow('Ctrl-C');
    expect(board.on.get('1')).toBe(true);
    await fault.heal();
    expect([board.on.get('1'), board.orders]).toEqual([true, ['off', 'on']]);
  });

  it('takes what the system offers: ForceOn for On, told in a document of its own', async () => {
    board.habit = ({ method, path, body }) => {
      if (method === 'GET' && path === '/info')
        return { status: 200, body: { Parameters: [{ Name: 'ResetType', AllowableValues: ['ForceOff', 'ForceOn'] }] } };
      if (method === 'POST' && body.includes('"On"')) return says(400, 'not acceptable');
      if (method !== 'GET' || path !== SYSTEM) return undefined;
      const reset = { target: `${SYSTEM}/Actions/ComputerSystem.Reset`, '@Redfish.ActionInfo': '/info' };
      const state = board.on.get('1') === true ? 'On' : 'Off';
      return { status: 200, body: { PowerState: state, Actions: { '#ComputerSystem.Reset': reset } } };
    };
    expect([await drill(faultOf()), board.on.get('1')]).toEqual([false, true]);
  });

  it('follows redirects to the path with a slash, and to another one', async () => {
    board.habit = ({ path }) => {
      if (path === '/redfish/v1/Systems') return { status: 301, headers: { location: `${path}/` } };
      return path === SYSTEM ? { status: 308, headers: { location: `${board.url}${path}/` } } : undefined;
    };
    expect([await drill(faultOf()), board.on.get('1')]).toEqual([false, true]);
  });

  it('cuts the system that the spec names, and none when it names none of several', async () => {
    board.reset('HGX_Baseboard_0', 'System_0');
    await expect(faultOf().guard(60)).rejects.toThrow(/has several systems: HGX_Baseboard_0, System_0/);
    const fault = faultOf({ system: 'System_0' });
    await fault.guard(60);
    await fault.inject();
    expect([...board.on]).toEqual([
      ['HGX_Baseboard_0', true],
      ['System_0', false],
    ]);
    await fault.heal();
    expect(board.on.get('System_0')).toBe(true);
  });

  it('is refused before anything is cut when the account may only read', async () => {
    board.habit = ({ path }) =>
      path.includes('/Roles/') ? { status: 200, body: { AssignedPrivileges: ['Login', 'ConfigureSelf'] } } : undefined;
    await expect(faultOf().guard(60)).rejects.toMatchObject({ code: 'refused', host: 'ctl1' });
    expect(board.orders).toEqual([]);
  });

  it('heals at once after an order that the board refused for good', async () => {
    board.habit = (asked) => (isReset(asked) ? says(403, 'InsufficientPrivilege') : undefined);
    const fault = faultOf();
    await fault.guard(60);
    await expect(fault.inject()).rejects.toThrow(/does not let admin do this.*403.*InsufficientPrivilege/);
    const began = board.clock.monotonic();
    await fault.heal();
    expect(board.clock.monotonic() - began).toBeLessThan(3000);
  });

  it('says loudly what to type when the host stays off', async () => {
    const fault = faultOf();
    await fault.guard(60);
    await fault.inject();
    board.habit = () => says(503, 'Retry in 30 seconds');
    await expect(fault.heal()).rejects.toMatchObject({
      message: expect.stringMatching(/^ctl1 MAY BE OFF: .*after 2 min: /),
      hint: expect.stringContaining('hastack host power on ctl1'),
    });
  });
});
