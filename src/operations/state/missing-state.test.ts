// A machine without the cluster's state: who only looks makes nothing, and only a first apply of blank hosts begins one.
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { sampleCluster } from '../../../test/support/sample-cluster.ts';
import { checkReachable } from '../../engine/connect.ts';
import { planCluster } from '../../engine/plan.ts';
import { fakeClock } from '../../lib/fake-clock.ts';
import type { FakeClock } from '../../lib/fake-clock.ts';
import { systemRandom } from '../../lib/system-random.ts';
import { withRun } from '../../run/run.ts';
import type { Run, RunInput, RunOptions } from '../../run/run.ts';
import { FakeTransport } from '../../remote/fake.ts';
import { openSecrets } from '../../store/secrets.ts';
import { stateLayout } from '../../store/state-directory.ts';
import { planFlow } from '../apply/plan.ts';
import { statusFlow } from '../status/flow.ts';
import type { Status } from '../status/flow.ts';

const SUM = 'a'.repeat(64);
let root: string;
beforeEach(() => void (root = mkdtempSync(join(tmpdir(), 'hastack-state-'))));
afterEach(() => rmSync(root, { recursive: true, force: true }));

/** Blank hosts: they say nothing about anything. `copyOn`: this one has a copy of the operator's state. */
function input(
  copyOn?: string,
  command = 'plan',
): RunInput & { readonly transport: FakeTransport; readonly clock: FakeClock } {
  const cluster = sampleCluster();
  const handler = (host: string) => (script: { readonly text: string }) => ({
    code: 0,
    stdout:
      host === copyOn && script.text.includes('/var/lib/hastack/state/')
        ? `hash ${SUM} 2026-06-01T12:00:00.000Z\n${SUM}  /var/lib/hastack/state/x.age\n`
        : '',
    stderr: '',
  });
  return {
    cluster,
    command,
    stateRoot: join(root, 'state'),
    clock: fakeClock(),
    random: systemRandom,
    emit: () => undefined,
    transport: new FakeTransport(new Map(cluster.hosts.map(({ name }) => [name, handler(name)]))),
  };
}

const nothingWasMade = (): void => expect(readdirSync(root)).toEqual([]);
const secretsThere = (): boolean => existsSync(join(root, 'state', 'secrets.yaml'));
const opened = async (given: RunInput, options?: RunOptions<string>): Promise<string> =>
  withRun(given, async ({ id }) => id, options);

describe('plan', () => {
  it('shows all of a first apply and makes nothing', async () => {
    const { plan } = await planFlow(input());
    expect(plan.summary.create).toBeGreaterThan(50);
    expect(JSON.stringify(plan)).not.toContain('BEGIN PRIVATE KEY');
    nothingWasMade();
  });

  it('made before there are secrets, still holds when the first apply has made them', async () => {
    const planned = await planFlow(input());
    const again = async (run: Run) =>
      planCluster(run.engine, run.desired, await checkReachable(run.engine, run.desired.hosts));
    const now = await withRun(input(), again, { begins: true });
    expect(now.factsHash).toBe(planned.factsHash);
    expect(now.plan.changes.length).toBe(planned.plan.changes.length);
    expect((await planFlow(input())).factsHash).toBe(planned.factsHash);
  });

  it('names the host that has the state, and the way to fetch it', async () => {
    const refused = planFlow(input('ctl2'));
    await expect(refused).rejects.toThrow(/ctl2 has a copy of 2026-06-01/);
    await expect(refused).rejects.toMatchObject({
      code: 'refused',
      hint: expect.stringContaining('hastack state pull'),
    });
    nothingWasMade();
  });

  it('says what is missing where the secrets are there and the key to them is not', async () => {
    const { secrets, identity } = stateLayout(join(root, 'state'));
    await opened(input(), { begins: true });
    rmSync(identity);
    await expect(planFlow(input())).rejects.toThrow(/cannot be read without an age identity/);
    expect(existsSync(secrets)).toBe(true);
    expect(existsSync(identity)).toBe(false);
  });
});

describe('status', () => {
  it('asks every component, and says who has the state', async () => {
    const given = input('ctl3');
    let status: Status | undefined;
    void statusFlow(given).then((found) => (status = found));
    while (status === undefined) await given.clock.advance(10);
    expect(status).toMatchObject({ healthy: false, stateOn: { host: 'ctl3' } });
    expect(status.checks.map(({ component }) => component)).toEqual(
      expect.arrayContaining(['galera', 'keystone', 'rabbitmq']),
    );
    nothingWasMade();
  });
});

describe('a run that needs the state', () => {
  it.each([
    ['hosts that have it', 'ctl1', /ctl1 has a copy/],
    ['blank hosts', undefined, /was not deployed yet/],
  ])('is refused with %s, and makes no secret', async (_name, copyOn, message) => {
    await expect(opened(input(copyOn, 'drill'))).rejects.toThrow(message);
    expect(secretsThere()).toBe(false);
  });
});

describe('a first apply', () => {
  it('begins the state on blank hosts', async () => {
    await opened(input(), { begins: true });
    expect(secretsThere()).toBe(true);
  });

  it('is refused where the hosts have the state of another operator', async () => {
    await expect(opened(input('ctl3'), { begins: true })).rejects.toThrow(/ctl3 has a copy/);
    expect(secretsThere()).toBe(false);
  });

  it('waits for a control host that does not answer: it may have the state', async () => {
    const given = input();
    given.transport.cut('ctl3');
    await expect(opened(given, { begins: true })).rejects.toMatchObject({ code: 'unreachable', host: 'ctl3' });
    expect(secretsThere()).toBe(false);
  });

  it('goes on where one was killed: after the first secret, and after the CA', async () => {
    const { secrets, identity } = stateLayout(join(root, 'state'));
    await expect(opened(input('ctl1'), { begins: true })).rejects.toThrow();
    const keeper = await openSecrets({ secrets, identity, recipients: [], random: systemRandom });
    keeper.ensure([{ name: 'rabbitmq/admin', kind: 'password' }]);
    const made = keeper.get('rabbitmq/admin');
    await opened(input(), { begins: true });
    const id = await withRun(input(), async ({ context }) => context.identity.secrets.get('rabbitmq/admin'));
    expect(id).toBe(made);
  });
});
