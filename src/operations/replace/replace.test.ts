// A blank ctl3 in the place of a lost one, on a cluster in memory: whole, and with all connections lost at every script.
// As RabbitMQ does, the others turn a member away whose name they still know; so a way around the forgetting shows.
import { setImmediate as turn } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { unitOf, FakeWorld } from '../../../test/support/fake-world.ts';
import { fakeCluster, fakeKinds } from '../../../test/support/fake-kinds.ts';
import { applyCluster } from '../../engine/apply.ts';
import { checkReachable, reachAgain } from '../../engine/connect.ts';
import { limitTo } from '../../engine/limit.ts';
import { planCluster } from '../../engine/plan.ts';
import { fakeClock } from '../../lib/fake-clock.ts';
import { HastackError } from '../../model/error.ts';
import type { Recovery, RecoveryStep, RecoveryVerdict } from '../../model/recovery.ts';
import { FakeTransport } from '../../remote/fake.ts';
import type { FakeHandler } from '../../remote/fake.ts';
import type { Power } from '../recover/survey.ts';
import { makeRoom, settleIn } from './replace.ts';
import type { Replacement } from './replace.ts';

const HOSTS = ['ctl1', 'ctl2', 'ctl3'];

/** A deployed cluster whose ctl3 is a new machine; its old member is still on the list of the others. */
class Cluster {
  readonly world = new FakeWorld(HOSTS);
  readonly members = new Set<string>();
  /** Members that have a copy of every queue. */
  readonly copies = new Set<string>();
  /** Cut all connections at the so many-th script; `late`: when it has taken effect. */
  cutAt: { readonly script: number; readonly late: boolean } | undefined;
  scripts = 0;
  /** The old ctl3 still answers its peers. */
  alive = false;
  transport = new FakeTransport(new Map());

  static async withBlankHost(): Promise<Cluster> {
    const cluster = new Cluster();
    cluster.connect();
    await deploy(cluster, HOSTS);
    const lost = cluster.world.host('ctl3');
    for (const part of [lost.files, lost.units, lost.stamps, lost.marks]) part.clear();
    lost.data = false;
    for (const host of HOSTS) cluster.copies.add(host);
    return cluster;
  }

  connect(): void {
    const handlers = [...this.world.handlers()].map(([host, handler]) => [host, this.watch(host, handler)] as const);
    this.transport = new FakeTransport(new Map(handlers));
  }

  private watch(host: string, handler: FakeHandler): FakeHandler {
    return async (script, signal) => {
      this.scripts += 1;
      const cut = this.cutAt?.script === this.scripts ? this.cutAt : undefined;
      if (cut?.late === false) this.transport.cutAll();
      const result = cut?.late === false ? undefined : await this.perform(host, handler, { script, signal });
      if (cut?.late === true) this.transport.cutAll();
      return result ?? { code: 137, stdout: '', stderr: '' };
    };
  }

  private perform(host: string, handler: FakeHandler, call: { script: { text: string }; signal: AbortSignal }) {
    const { text } = call.script;
    const said = (stdout: string) => ({ code: 0, stdout, stderr: '' });
    if (text === ':') return said('');
    if (text === 'members') return said([...this.members].join(' '));
    if (text.startsWith('forget ')) {
      if (unitOf(this.world.host('ctl3'), 'galera').active) this.world.violations.push('a living member was forgotten');
      this.members.delete(text.slice(7));
      this.copies.delete(text.slice(7));
      return said('');
    }
    if (text.startsWith('copy ')) {
      this.copies.add(text.slice(5));
      return said('');
    }
    if (text.includes('"op":"bootstrap"')) this.members.add(host);
    if (text.includes('"op":"join"')) {
      if (this.members.has(host) && !this.world.host(host).data) this.world.violations.push(`${host} was turned away`);
      this.members.add(host);
    }
    return handler(call.script, call.signal);
  }
}

/** As the recoveries of the components: pure rules over what the members say. */
function galera(cluster: Cluster, { sick = false, busy = 0 }: Options): Recovery<readonly string[]> {
  const decide: Recovery<readonly string[]>['decide'] = (views, { without, waited }) => ({
    ...(without.length > 0 && cluster.members.has('ctl3') && waited < busy
      ? { kind: 'wait', reason: 'an election' }
      : verdict(views, without)),
    evidence: [],
  });
  const verdict = (views: Parameters<typeof decide>[0], without: readonly string[]): RecoveryVerdict => {
    const base = views.find((view) => view.read);
    const lost = views.find((view) => !view.read && without.includes(view.host))?.host;
    if (base?.read !== true) return { kind: 'refuse', reason: 'nobody answers', hint: '' };
    if (cluster.alive) return { kind: 'refuse', reason: `${lost ?? ''} lives`, hint: 'switch it off' };
    const step = (does: string, kind: Partial<RecoveryStep> = {}): RecoveryVerdict => ({
      kind: 'steps',
      steps: [{ host: base.host, does, script: { text: does }, ...kind }],
      warnings: [],
      left: [],
    });
    if (sick) return step('start Galera');
    if (lost !== undefined && base.view.includes(lost)) return step(`forget ${lost}`, { forgets: lost });
    const bare = base.view.find((host) => !cluster.copies.has(host));
    if (bare !== undefined) return step(`copy ${bare}`, { copies: true });
    return { kind: 'nothing-to-do', left: [] };
  };
  return {
    id: 'galera',
    hosts: HOSTS,
    read: () => ({ text: 'members' }),
    parse: (_host, text) => text.split(' '),
    decide,
  };
}

interface Options {
  readonly power?: Power;
  readonly sick?: boolean;
  /** Seconds until it can be told what is to be done. */
  readonly busy?: number;
  readonly disagree?: boolean;
}

interface Outcome {
  readonly error?: HastackError;
  readonly asked: readonly Replacement[];
}

/** What operations/replace/flow.ts does. */
async function replace(cluster: Cluster, options: Options = {}): Promise<Outcome> {
  const asked: Replacement[] = [];
  const error = await deploy(cluster, ['ctl3'], async (context, { planned, connections }) => {
    const reach = { ...connections, power: new Map([['ctl3', options.power ?? 'off']]) };
    const work = {
      ...context,
      ...reach,
      host: 'ctl3',
      planned,
      recoveries: [galera(cluster, options)],
      reach: async () => ({ ...reach, ...(await reachAgain(context, connections)) }),
      lock: async () => ({ lost: new AbortController().signal, release: () => Promise.resolve() }),
    };
    await makeRoom({
      ...work,
      replacements: [],
      confirm: async (replacement) => {
        asked.push(replacement);
        if (options.disagree) throw new HastackError({ code: 'refused', message: 'no', hint: '' });
      },
    });
    return async () => settleIn(work);
  });
  return { asked, ...(error === undefined ? {} : { error }) };
}

type Before = (
  context: ReturnType<typeof contextOf>,
  now: { planned: Awaited<ReturnType<typeof planCluster>>; connections: Awaited<ReturnType<typeof checkReachable>> },
) => Promise<() => Promise<void>>;

function contextOf(cluster: Cluster) {
  let seed = 0;
  const random = (length: number): Uint8Array => new Uint8Array(length).fill((seed += 1));
  return { transport: cluster.transport, clock: fakeClock(), kinds: fakeKinds, random, emit: () => undefined };
}

async function deploy(cluster: Cluster, hosts: readonly string[], before?: Before): Promise<HastackError | undefined> {
  const context = contextOf(cluster);
  const work = async (): Promise<HastackError | undefined> => {
    try {
      const desired = limitTo(fakeCluster(HOSTS), hosts.length === HOSTS.length ? undefined : hosts);
      const connections = await checkReachable(context, HOSTS);
      const after = await before?.(context, { planned: await planCluster(context, desired, connections), connections });
      const outcome = await applyCluster(context, await planCluster(context, desired, connections), connections);
      if (outcome.failures.length === 0) await after?.();
      return outcome.failures[0];
    } catch (error) {
      if (!(error instanceof HastackError)) throw error;
      return error;
    }
  };
  const progress = { ended: false };
  const working = work().finally(() => (progress.ended = true));
  while (!progress.ended) {
    await turn();
    if (context.clock.sleepers > 0) await context.clock.advance(500);
  }
  return working;
}

const serves = ({ world }: Cluster): readonly boolean[] =>
  HOSTS.map((host) => unitOf(world.host(host), 'galera').active);

describe('a blank host in the place of a lost one', () => {
  test('is deployed when the others have forgotten the old one; one plan is shown first', async () => {
    const cluster = await Cluster.withBlankHost();
    const { error, asked } = await replace(cluster);
    expect(error).toBeUndefined();
    expect(asked).toHaveLength(1);
    expect(asked[0]?.steps.map(({ host, does }) => `${host} ${does}`)).toEqual(['ctl1 forget ctl3']);
    expect(new Set(asked[0]?.plan.changes.map(({ host }) => host))).toEqual(new Set(['ctl3']));
    expect([serves(cluster), cluster.world.violations]).toEqual([[true, true, true], []]);
    expect([...cluster.copies].toSorted()).toEqual(HOSTS);
    const again = await replace(cluster);
    expect([again.error, again.asked, cluster.world.violations]).toEqual([undefined, [], []]);
  });

  test('is asked about again when it turned out later what the others give up', async () => {
    const { error, asked } = await replace(await Cluster.withBlankHost(), { busy: 10 });
    expect(error).toBeUndefined();
    expect(asked.map(({ steps }) => steps.map(({ does }) => does))).toEqual([[], ['forget ctl3']]);
  });

  test('killed at every script, the next run finishes it', { timeout: 60_000 }, async () => {
    const whole = await Cluster.withBlankHost();
    const before = whole.scripts;
    await replace(whole);
    expect(whole.scripts - before).toBeGreaterThan(15);
    for (let script = before + 1; script <= whole.scripts; script += 1) {
      const late = script % 2 === 0;
      const cluster = await Cluster.withBlankHost();
      cluster.cutAt = { script, late };
      await replace(cluster);
      cluster.cutAt = undefined;
      cluster.connect();
      const { error } = await replace(cluster);
      const { copies, world } = cluster;
      expect({ script, error, serves: serves(cluster), copies: copies.size, violations: world.violations }).toEqual({
        script,
        error: undefined,
        serves: [true, true, true],
        copies: 3,
        violations: [],
      });
    }
  });

  test.each([
    { name: 'the old one lives', alive: true, options: {}, message: /ctl3 lives/, asked: 0 },
    {
      name: 'it turns out later that the old one lives',
      alive: true,
      options: { busy: 10 },
      message: /lives/,
      asked: 1,
    },
    { name: 'the others need repair', options: { sick: true }, message: /ctl1 would have to start Galera/, asked: 0 },
    { name: 'the operator does not agree', options: { disagree: true }, message: /no/, asked: 1 },
  ])('is refused, and nothing is changed, when $name', async ({ alive = false, options, message, asked }) => {
    const cluster = await Cluster.withBlankHost();
    cluster.alive = alive;
    const outcome = await replace(cluster, options);
    expect(outcome.error).toMatchObject({ code: 'refused', message: expect.stringMatching(message) });
    expect([outcome.asked.length, cluster.members.has('ctl3'), cluster.world.host('ctl3').files.size]).toEqual([
      asked,
      true,
      0,
    ]);
  });

  test('is refused when none of the others runs', async () => {
    const cluster = await Cluster.withBlankHost();
    cluster.world.powerCut();
    expect((await replace(cluster)).error).toMatchObject({ code: 'recover-needed' });
    expect(serves(cluster)).toEqual([false, false, false]);
  });

  test.each([
    { power: 'off' as const, doubt: undefined },
    { power: 'on' as const, doubt: expect.stringMatching(/the BMC of ctl3 says that it is on/) },
    { power: 'unknown' as const, doubt: expect.stringMatching(/no BMC tells/) },
  ])('comes with a doubt about the old one unless its board says off: $power', async ({ power, doubt }) => {
    const { asked } = await replace(await Cluster.withBlankHost(), { power });
    expect(asked[0]?.doubt).toEqual(doubt);
  });
});
