import { expect, it } from 'vitest';
import { fakeClock } from '../../../lib/fake-clock.ts';
import type { Bench } from '../bench.ts';
import { outwardStep } from './reach.ts';

const LOST = '3 packets transmitted, 0 packets received, 100% packet loss';

/** The step's result or error, where SNAT works after `readyMs`. */
async function pingThroughSnat(readyMs: number) {
  const clock = fakeClock();
  const pingedFrom = new Set<string>();
  const run = async ({ address }: { address: string }) => {
    pingedFrom.add(address);
    return clock.monotonic() < readyMs ? { code: 1, stdout: LOST, stderr: '' } : { code: 0, stdout: '', stderr: '' };
  };
  const bench = {
    settings: {},
    tools: { clock, guests: { run } },
    made: {
      externalGateway: '203.0.113.1',
      floatingAddress: '203.0.113.126',
      instances: [
        { name: 'one', fixedAddress: '192.168.231.11' },
        { name: 'two', fixedAddress: '192.168.231.12' },
      ],
    },
  } as unknown as Bench;
  const ended = outwardStep.act(bench, new AbortController().signal).catch((error: Error) => error.message);
  const ms = await clock.runAll();
  return { said: await ended, ms, pingedFrom: [...pingedFrom] };
}

it('waits until the network host has configured SNAT', async () => {
  expect(await pingThroughSnat(70_000)).toEqual({
    said: 'an instance without a floating address pings 203.0.113.1',
    ms: 70_000,
    pingedFrom: ['192.168.231.12'],
  });
});

it("fails with ping's output, before the step's deadline, if SNAT never works", async () => {
  const { said, ms } = await pingThroughSnat(Number.POSITIVE_INFINITY);
  expect(said).toContain('two to ping 203.0.113.1 through SNAT');
  expect(said).toContain(LOST);
  expect(ms).toBeLessThan(outwardStep.deadlineSeconds * 1000);
});
