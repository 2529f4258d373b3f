// Keeping the passwords of boards, against a real HTTPS server with a self-signed certificate.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { sampleCluster } from '../../../test/support/sample-cluster.ts';
import { simulatedBoard } from '../../../test/support/simulated-board.ts';
import type { SimulatedBoard } from '../../../test/support/simulated-board.ts';
import { systemClock } from '../../lib/system-clock.ts';
import { systemRandom } from '../../lib/system-random.ts';
import { bmcFacts } from '../../run/bmc/bmc-facts.ts';
import type { RunInput } from '../../run/run.ts';
import { openStateDirectory } from '../../store/state-directory.ts';
import { powerHostFlow } from '../power/flow.ts';
import { stateBmcFlow } from './state-bmc.ts';

let board: SimulatedBoard;
let input: RunInput;
const folder = mkdtempSync(join(tmpdir(), 'state-bmc-'));

beforeAll(async () => {
  board = await simulatedBoard(folder);
});
afterAll(async () => {
  await board.close();
  rmSync(folder, { recursive: true });
});
beforeEach(() => {
  board.reset('1');
  const { port } = board;
  const cluster = sampleCluster();
  const bmc = { kind: 'redfish', address: '127.0.0.1', port, user: 'admin' } as const;
  input = {
    command: 'state bmc',
    clock: systemClock,
    random: systemRandom,
    emit: () => undefined,
    // Not there yet, as for a cluster that was never deployed.
    stateRoot: join(mkdtempSync(join(folder, 'state-')), '.hastack', 'campus'),
    cluster: { ...cluster, hosts: cluster.hosts.map((host) => ({ ...host, bmc })) },
  };
});

const asking = (password: string, trust: () => Promise<void> = async () => undefined) => ({
  password: async () => password,
  trust,
});
const facts = async () => [...(await bmcFacts(input, openStateDirectory(input.stateRoot), 'power')).values()];

it('keeps a password that the boards take, with the certificate they showed', async () => {
  const shown: string[] = [];
  const boards = await stateBmcFlow(input, {
    password: async () => 'right',
    trust: async (unknown) => void shown.push(...unknown.map((each) => each.fingerprint256)),
  });
  expect(new Set(shown)).toEqual(new Set([board.fingerprint256]));
  expect(boards.map(({ host, kept, detail }) => [host, kept, detail])).toEqual(
    input.cluster.hosts.map(({ name }) => [name, true, 'On']),
  );
  expect(new Set((await facts()).map((fact) => JSON.stringify(fact)))).toEqual(
    new Set(['{"state":"answers","power":"On"}']),
  );
});

it('keeps what `host power` needs', async () => {
  await expect(powerHostFlow(input, 'ctl1', 'off')).rejects.toThrow(/no password/);
  await stateBmcFlow(input, asking('right'));
  await powerHostFlow(input, 'ctl1', 'off');
  expect(board.on.get('1')).toBe(false);
  await powerHostFlow(input, 'ctl1', 'on');
  expect(board.on.get('1')).toBe(true);
});

it('tries a wrong password on one board only, and keeps what was there', async () => {
  await stateBmcFlow(input, asking('right'));
  board.logIns.length = 0;
  const boards = await stateBmcFlow(input, asking('wrong'));
  expect(boards.map(({ kept }) => kept)).toEqual([false, false, false]);
  expect(boards.map(({ detail }) => detail)).toEqual([
    expect.stringContaining('refuses'),
    expect.stringContaining('not tried'),
    expect.stringContaining('not tried'),
  ]);
  expect(board.logIns).toEqual(['admin:wrong']);
  expect((await facts()).every(({ state }) => state === 'answers')).toBe(true);
});

it('keeps a password that may only read, and says so', async () => {
  board.habit = ({ path }) =>
    path.includes('/Roles/') ? { status: 200, body: { AssignedPrivileges: ['Login'] } } : undefined;
  const [first] = await stateBmcFlow(input, asking('right'));
  expect(first).toMatchObject({ kept: true, right: { granted: 'no', why: expect.stringContaining('Administrator') } });
});

it('goes on with the others when one has another trouble than the password, and says what to write', async () => {
  board.reset('HGX_Baseboard_0', 'System_0');
  const [one, two] = await stateBmcFlow(input, asking('right'));
  expect([one, two]).toMatchObject([
    { kept: false, hint: expect.stringContaining('hosts.ctl1.bmc') },
    { kept: false, hint: expect.stringContaining('hosts.ctl2.bmc') },
  ]);
});

it('says no password to a board that is not trusted', async () => {
  const refused = stateBmcFlow(
    input,
    asking('right', () => Promise.reject(new Error('not ours'))),
  );
  await expect(refused).rejects.toThrow('not ours');
  expect(board.logIns).toEqual([]);
  expect((await facts()).every(({ state }) => state === 'untried')).toBe(true);
});

it('takes only the boards of --limit', async () => {
  const [first] = input.cluster.hosts.map(({ name }) => name);
  const boards = await stateBmcFlow({ ...input, limit: [first ?? ''] }, asking('right'));
  expect(boards.map(({ host }) => host)).toEqual([first]);
});
