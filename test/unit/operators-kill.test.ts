// Two operators deploy to the fake hosts with the real engine. One is killed at each write; the other has the older spec.
import { describe, expect, it } from 'vitest';
import { checkReachable } from '../../src/engine/connect.ts';
import { HastackError } from '../../src/model/error.ts';
import { converge } from '../../src/operations/apply/flow.ts';
import { withRun } from '../../src/run/run.ts';
import { fakeCluster, fakeKinds } from '../support/fake-kinds.ts';
import { CONTROLLERS, Site } from '../support/operators.ts';
import type { Operator } from '../support/operators.ts';

const ADMIN = 'keystone/admin';
const WRITES = /HASTACK_STATE|echo taken|echo released|"op":"write-file"/;

/** Keystone's file holds the spec and the password. Returns the error; the lock of a killed run is taken over. */
async function deploy(operator: Operator, { password, signal }: { password?: string; signal?: AbortSignal } = {}) {
  const deployed = withRun(
    operator.input({ cluster: { ...operator.input().cluster, services: {} }, ...(signal && { signal }) }),
    async (real) => {
      if (password !== undefined) real.keeper.set(ADMIN, password);
      const desired = fakeCluster(CONTROLLERS, { keystoneConfig: `${operator.spec} ${real.keeper.get(ADMIN)}` });
      const engine = { ...real.engine, kinds: fakeKinds };
      const run = { ...real, desired, engine, context: { ...real.context, deployed: [] } };
      return (await converge(run, await checkReachable(engine, CONTROLLERS), { breakLock: true })).error;
    },
    { begins: true, spec: 'applies' },
  );
  return deployed.catch((error: unknown) => {
    if (error instanceof HastackError) return error;
    throw error;
  });
}

/** Resolves with false if the run had fewer writes. */
async function killedAt(write: number, site: Site, act: (signal: AbortSignal) => Promise<unknown>): Promise<boolean> {
  const kill = new AbortController();
  let writes = 0;
  site.tamper = (_host, text) => {
    if (WRITES.test(text) && (writes += 1) === write) {
      site.transport.cutAll();
      kill.abort(new HastackError({ code: 'interrupted', message: 'killed', hint: '' }));
    }
    return text;
  };
  await act(kill.signal);
  site.tamper = (_host, text) => text;
  return kill.signal.aborted;
}

function reachAllBut(site: Site, down?: string): void {
  for (const host of CONTROLLERS) site.transport.restore(host);
  if (down !== undefined) site.transport.cut(down);
}

describe.each([
  { title: 'all controllers up' },
  { title: 'one controller down for both', forAnna: 'ctl3', forBen: 'ctl3' },
  { title: 'another controller down for each', forAnna: 'ctl2', forBen: 'ctl1' },
])('a new password and course, $title', { timeout: 300_000 }, ({ forAnna, forBen }) => {
  it('killed at every write: the old spec reverts nothing, and a second run finishes', async () => {
    const site = new Site();
    site.runsDeployments = true;
    const [anna, ben] = [await site.operator('anna'), await site.operator('ben')];
    const configs = () => CONTROLLERS.map((host) => site.world.host(host).files.get('keystone.conf'));
    expect(await deploy(anna, { password: 'first' })).toBeUndefined();
    await ben.pull();
    const stopped: boolean[] = [];
    for (let write = 1, killed = true; killed; write += 1) {
      const [old, password] = [configs(), `password ${write}`];
      anna.spec = `cloud: { courses: { c${write}: {} } }`;
      reachAllBut(site, forAnna);
      killed = await killedAt(write, site, async (signal) => deploy(anna, { password, signal }));
      const left = configs();

      reachAllBut(site, forBen);
      const error = await deploy(ben);
      stopped.push(error?.code === 'refused');
      expect([write, configs()]).toEqual([write, left]);
      if (left.some((config, at) => config !== old[at])) expect(error?.message).toMatch(/somebody else[^]*anna@/);

      reachAllBut(site);
      expect([write, await deploy(anna)]).toEqual([write, undefined]);
      ben.spec = anna.spec;
      expect([write, await deploy(ben)]).toEqual([write, undefined]);
      expect(configs()).toEqual(CONTROLLERS.map(() => `${anna.spec} ${password}`));
      expect(new Set(site.serials()).size).toBe(1);
    }
    expect([stopped[0], stopped.at(-1), stopped.length > 8]).toEqual([false, true, true]);
    expect(site.world.violations).toEqual([]);
  });
});
