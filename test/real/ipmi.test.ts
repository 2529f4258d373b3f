// Boards without Redfish: the real ipmitool against a simulated board that really speaks IPMI 2.0.
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { bmcActions } from '../../src/drills/faults/bmc-actions.ts';
import { powerOff } from '../../src/drills/faults/power-off.ts';
import { systemClock } from '../../src/lib/system-clock.ts';
import type { Board } from '../../src/net/board.ts';
import { boardClient } from '../../src/run/bmc/bmc-clients.ts';
import { sampleCluster } from '../support/sample-cluster.ts';
import { ipmiBoardOnLoopback } from './support/ipmi-board.ts';
import type { IpmiBoardOnLoopback } from './support/ipmi-board.ts';

let simulated: IpmiBoardOnLoopback;
beforeAll(async () => {
  simulated = await ipmiBoardOnLoopback(mkdtempSync(join(tmpdir(), 'ipmi-')));
});
afterAll(() => simulated.stop());

function board({ user = 'admin', password = 'right', port = simulated.port } = {}): Board {
  const [host] = sampleCluster().hosts;
  if (host === undefined) throw new Error('no host');
  const bmc = { kind: 'ipmi', address: '127.0.0.1', port, user } as const;
  return boardClient(systemClock, { ...host, bmc }, { password });
}

describe('a board that speaks IPMI', () => {
  it('takes part in a power drill, though it has trouble in between', async () => {
    const fault = powerOff(bmcActions(new Map([['ctl1', board()]])), 'ctl1');
    await fault.guard(60);
    simulated.fail(2);
    await fault.inject();
    expect(simulated.isOn()).toBe(false);
    simulated.fail(3);
    await fault.heal();
    expect(simulated.isOn()).toBe(true);
  });

  it('reports its system GUID', async () => {
    const { uuids } = await board().identity();
    expect(uuids.join('').replaceAll(/\s/g, '')).toBe('a123456789abcdefa123456789abcdef');
  });

  it('shuts a host down', async () => {
    await board().shutDown(30_000);
    expect(await board().powerState()).toBe('Off');
    await board().powerOn(30_000);
  });

  it('proves that a host is off to a user who may only read, who is not let into a drill', async () => {
    const reader = board({ user: 'reader' });
    expect(await reader.powerState()).toBe('On');
    expect(await reader.powerRight()).toEqual({ granted: 'no', why: 'its limit is USER' });
    const fault = powerOff(bmcActions(new Map([['ctl1', reader]])), 'ctl1');
    await expect(fault.guard(60)).rejects.toMatchObject({ code: 'refused' });
    expect(simulated.isOn()).toBe(true);
    expect(await board().powerRight()).toEqual({ granted: 'yes', why: 'its limit is ADMINISTRATOR' });
  });

  it.each([{ password: 'wrong' }, { user: 'nobody' }])('gives up at once with %o', async (given) => {
    await expect(board(given).powerOff(60_000)).rejects.toMatchObject({
      trouble: 'log-in',
      message: expect.stringMatching(/refuses the user or password$/),
    });
  });

  it('hides the password from the list of processes, and says that nobody answers', async () => {
    const deaf = createSocket('udp4').bind(0, '127.0.0.1');
    await once(deaf, 'listening');
    const { port } = deaf.address();
    const silent = board({ password: 'not-for-ps', port }).powerState();
    const [seen] = await vi.waitUntil(() => {
      const found = commandLines().filter((line) => line.startsWith('ipmitool'));
      return found.length > 0 && found;
    });
    expect(seen).toContain('-E');
    expect(commandLines().join('\n')).not.toContain('not-for-ps');
    await expect(silent).rejects.toThrow(`(ipmi://127.0.0.1:${port}) to say whether it is on after 10 s`);
    deaf.close();
  });

  it('names the package when ipmitool is not there', async () => {
    vi.stubEnv('PATH', '/nonexistent');
    await expect(board().powerState()).rejects.toMatchObject({
      hint: expect.stringContaining('apt-get install ipmitool'),
    });
    vi.unstubAllEnvs();
  });
});

function commandLines(): readonly string[] {
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((id) => {
      try {
        return [readFileSync(`/proc/${id}/cmdline`, 'utf8').replaceAll('\0', ' ')];
      } catch {
        return [];
      }
    });
}
