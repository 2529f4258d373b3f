// The boards of twins that are off, asked on loopback by the client that real boards have.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { Server } from 'node:https';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { sampleCluster } from '../../test/support/sample-cluster.ts';
import { systemClock } from '../lib/system-clock.ts';
import { systemRandom } from '../lib/system-random.ts';
import type { Bmc } from '../model/cluster.ts';
import { hasBoard } from '../run/bmc/bmc-access.ts';
import { boardClient } from '../run/bmc/bmc-clients.ts';
import { bmcAccess, makeBmcSecrets, serveBmcs } from './bmc.ts';
import { openLab, twinOf } from './context.ts';
import type { Lab } from './context.ts';

const stateDir = mkdtempSync(join(tmpdir(), 'lab-bmc-'));
let lab: Lab;
let servers: readonly Server[];

beforeAll(async () => {
  const port = await freePort();
  const bmc: Bmc = { kind: 'redfish', address: '127.0.0.1', port, user: 'admin' };
  const cluster = sampleCluster();
  const hosts = cluster.hosts.slice(0, 2).map((host, index) => {
    const system = index === 0 ? 'Node1' : '/redfish/v1/Systems/Node2/';
    return { ...host, bmc: { ...bmc, system } };
  });
  lab = await openLab({ cluster: { ...cluster, hosts }, stateDir, clock: systemClock, random: systemRandom });
  await makeBmcSecrets(lab, undefined);
  servers = await serveBmcs(lab);
});
afterAll(() => {
  for (const server of servers) server.close();
  rmSync(stateDir, { recursive: true });
});

it('serves two twins behind one address, each as the system that the spec names', async () => {
  const access = await bmcAccess(lab);
  expect(servers).toHaveLength(1);
  for (const { bmc, ...host } of lab.cluster.hosts) {
    if (bmc === undefined) throw new Error('no board');
    const board = boardClient(systemClock, { ...host, bmc }, access);
    expect([await board.powerState(), await board.powerRight()]).toEqual([
      'Off',
      { granted: 'yes', why: 'its role is Administrator' },
    ]);
    const { system: _, ...nameless } = bmc;
    const guessing = boardClient(systemClock, { ...host, bmc: nameless }, access).powerState();
    await expect(guessing).rejects.toThrow(/has several systems: Node1, Node2/);
  }
});

it("reports a twin's machine ID as its system UUID, and none for a twin without one", async () => {
  const { paths } = twinOf(lab, lab.cluster.hosts[0]?.name ?? '');
  mkdirSync(paths.root, { recursive: true });
  writeFileSync(paths.settings, JSON.stringify({ machineId: '00112233445566778899aabbccddeeff' }));
  const access = await bmcAccess(lab);
  const reported = lab.cluster.hosts
    .filter(hasBoard)
    .map(async (host) => (await boardClient(systemClock, host, access).identity()).uuids);
  expect(await Promise.all(reported)).toEqual([['00112233-4455-6677-8899-aabbccddeeff'], []]);
});

async function freePort(): Promise<number> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  await new Promise((resolve) => server.close(resolve));
  return port;
}
