// A pair gets a third server, and its databases go to Galera while a user writes: once undisturbed, once with apply killed
// on the way. No acknowledged row may be missing on any member, and no spec may put an empty database in their place.
import { writeFile } from 'node:fs/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Deployment } from './support/deployment.ts';
import { MINUTES, say } from './support/lab-tools.ts';
import { SERVERS, campaignSpec, deployPair, expectRows, expectWhole, pairUp, whileWriting } from './support/pair.ts';

/** Before the copy, between it and the first start, and with one member. */
const STEPS = [/^stop MariaDB/, /^let MariaDB start/, /^join the Galera/];

describe.each([
  ['undisturbed', []],
  ['killed three times', STEPS],
] as const)('a pair that grows, %s', (_name, kills) => {
  let pair: Deployment;

  beforeAll(async () => {
    pair = await pairUp();
    await deployPair(pair);
    await writeFile(pair.spec, await campaignSpec('pair-grown'));
    await pair.change('up');
  }, 30 * MINUTES);

  afterAll(async () => expect(await pair.remove()).toEqual([]), 3 * MINUTES);

  const refusals = async (spec: string): Promise<string> => {
    await writeFile(pair.spec, spec);
    const { plan } = await pair.plan();
    await writeFile(pair.spec, await campaignSpec('pair-grown'));
    return plan.refusals.map(({ reason }) => reason).join('\n');
  };

  it('refuses another preset, whose Galera would be empty', { timeout: 2 * MINUTES }, async () => {
    const other = (await campaignSpec('pair-grown')).replace('two-node-drbd', 'three-controllers');
    expect(await refusals(other.replace(/^services:\n(?: .*\n)+/m, ''))).toMatch(/an empty Galera would take/);
  });

  it('refuses to give the mirror to another server', { timeout: 2 * MINUTES }, async () => {
    const other = (await campaignSpec('pair-grown')).replace('hosts: [srv1, srv2]', 'hosts: [srv1, srv3]');
    expect(await refusals(other)).toMatch(
      /the mirror is between srv1 and srv2, and the spec gives it to srv1 and srv3/,
    );
  });

  it('shows the way and goes it', { timeout: 30 * MINUTES }, async () => {
    expect((await pair.plan()).changes).toContainEqual(expect.stringMatching(/^srv[12] data:galera$/));
    const written = await whileWriting(pair, async () => {
      for (const step of kills) {
        const { ended } = pair.startApply((event, child) => {
          if (event.event === 'member-step' && step.test(event.does)) setTimeout(() => child.kill('SIGKILL'), 500);
        });
        expect(await ended).toMatchObject({ code: 137, failures: [] });
      }
      const { failures, seconds } = await pair.apply();
      expect(failures).toEqual([]);
      say(`apply took ${seconds.toFixed(0)} s`);
    });
    say(`${written.acknowledged.length} rows; pauses of ${written.pauses.join(', ')} s`);
    for (const host of [...SERVERS, 'srv3']) await expectRows(pair, host, written);
    await expectWhole(pair);
  });

  it('refuses the old spec afterwards', { timeout: 2 * MINUTES }, async () => {
    const old = (await campaignSpec('pair-grown')).replace('  galera: true\n', '');
    expect(await refusals(old)).toMatch(/have left the mirror/);
  });

  it.runIf(kills.length === 0)('outlives the writer of Galera', { timeout: 10 * MINUTES }, async () => {
    const { code, stdout } = await pair.cli(['drill', '--lab', '--yes', 'galera-writer-off']);
    expect(code, stdout).toBe(0);
    say(stdout.split('\n').find((line) => line.includes('pass')) ?? '');
  });
});
