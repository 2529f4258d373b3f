// Changes that may cut the way in: confirmed over a fresh connection, one host first, taken back when none comes through.
import { setImmediate as turn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { fakeClock } from '../lib/fake-clock.ts';
import type { RunEvent } from '../model/event.ts';
import type { Script } from '../model/resource.ts';
import { FakeTransport } from '../remote/fake.ts';
import type { Transport } from '../remote/transport.ts';
import { applyCluster } from './apply.ts';
import { checkReachable } from './connect.ts';
import type { AnyKind } from './context.ts';
import { planCluster } from './plan.ts';
import {
  armScript,
  confirmScript,
  GIVEN_UP,
  readGivenUp,
  readUnconfirmed,
  TAKEN_BACK,
  UNDO_SECONDS,
} from './undo-scripts.ts';

interface Host {
  rules: string;
  /** What comes back, and when. */
  undo: { readonly rules: string; readonly at: number } | undefined;
  loads: number;
  /** Why its rollback was given up. */
  error?: string | undefined;
}

const HOSTS = ['fw1', 'fw2', 'fw3'];
const NOBODY = new FakeTransport(new Map());

/** Firewalls: the rules `closed` let nobody in any more, `cut` also ends the connections that are open, and `stuck` does so and cannot be rolled back. */
class Firewalls implements Transport {
  readonly clock = fakeClock();
  /** Hosts that were loading at the same time, at most. */
  together = 0;
  private loading = 0;
  private readonly hosts = new Map(
    HOSTS.map((name): [string, Host] => [name, { rules: 'old', undo: undefined, loads: 0 }]),
  );
  private readonly inner = new FakeTransport(
    new Map(HOSTS.map((name) => [name, (script: Script) => this.answer(name, script)])),
  );

  host(name: string): Host {
    const host = this.hosts.get(name);
    if (host === undefined) throw new Error(name);
    if (host.undo !== undefined && host.undo.at <= this.clock.monotonic())
      Object.assign(host, { rules: host.undo.rules, undo: undefined }, host.rules === 'stuck' && { error: 'no NIC' });
    return host;
  }

  async connect(name: string, signal?: AbortSignal) {
    if (['closed', 'cut', 'stuck'].includes(this.host(name).rules)) return NOBODY.connect(name, signal);
    this.inner.restore(name);
    return this.inner.connect(name, signal);
  }

  private async answer(name: string, { text }: Script) {
    const host = this.host(name);
    const sections = [...text.matchAll(/^#@ (\S+) (\d+)\n\(\n([\s\S]*?)\n\) <\/dev\/null\nhastack_code=/gm)];
    if (sections.length === 0) return { code: this.guard(host, text), stdout: '', stderr: '' };
    let stdout = '';
    for (const [, boundary, index, body = ''] of sections) {
      if (body.includes('READ')) stdout += host.rules;
      if (body.includes(readUnconfirmed()) && host.undo !== undefined) stdout += '1001.rules%3Aall';
      if (body.includes(readGivenUp()) && host.error !== undefined) stdout += `rules%3Aall ${host.error}`;
      const wanted = /LOAD (\S+)/.exec(body)?.[1];
      if (wanted !== undefined) await this.load(host, wanted);
      stdout += `\n${boundary} ${index} 0\n`;
    }
    if (['cut', 'stuck'].includes(host.rules)) this.inner.cut(name);
    return { code: 0, stdout, stderr: '' };
  }

  private guard(host: Host, text: string): number {
    if (text === armScript([{ id: 'rules:all', text: 'KEEP' }])) {
      const at = this.clock.monotonic() + UNDO_SECONDS * 1000;
      host.undo = { rules: host.undo?.rules ?? host.rules, at };
      host.error = undefined;
      return 0;
    }
    if (host.undo === undefined) return host.error === undefined ? TAKEN_BACK : GIVEN_UP;
    if (text !== confirmScript()) return 1;
    host.undo = undefined;
    return 0;
  }

  private async load(host: Host, rules: string): Promise<void> {
    this.loading += 1;
    this.together = Math.max(this.together, this.loading);
    await turn();
    this.loading -= 1;
    host.loads += 1;
    host.rules = rules;
  }
}

const kind: AnyKind = {
  kind: 'rules',
  read: () => ({ text: 'READ' }),
  parse: (output) => [{ known: true, state: output.trim() }],
  diff: (desired, reading) =>
    reading.known && reading.state === desired ? undefined : { action: 'update', reason: 'other rules' },
  apply: (desired) => ({ text: `LOAD ${String(desired)}` }),
  undo: () => 'KEEP',
};

async function deploy(firewalls: Firewalls, rules: string) {
  const { clock } = firewalls;
  const events: RunEvent[] = [];
  const context = {
    transport: firewalls,
    kinds: new Map([['rules', kind]]),
    clock,
    random: (length: number) => new Uint8Array(length),
    emit: (event: RunEvent) => void events.push(event),
  };
  const resources = new Map(HOSTS.map((host) => [host, [{ id: 'rules:all', kind: 'rules', desired: rules }]]));
  const desired = {
    hosts: HOSTS,
    lockHosts: HOSTS,
    components: [{ id: 'firewall', title: 'Firewall', after: [], steps: [{ on: 'each' as const, resources }] }],
  };
  const work = async () => {
    const connections = await checkReachable(context, HOSTS);
    const planned = await planCluster(context, desired, connections);
    return { events, plan: planned.plan, outcome: await applyCluster(context, planned, connections) };
  };
  const state = { ended: false };
  const working = work().finally(() => (state.ended = true));
  while (!state.ended) {
    await turn();
    if (clock.sleepers > 0) await clock.advance(500);
  }
  return working;
}

test('one host gets the change and is confirmed over a new connection, then the others get it together', async () => {
  const firewalls = new Firewalls();
  const { outcome } = await deploy(firewalls, 'open');
  expect(outcome).toMatchObject({ ok: true, changed: 3 });
  for (const name of HOSTS) expect(firewalls.host(name)).toEqual({ rules: 'open', undo: undefined, loads: 1 });
  expect(firewalls.together).toBe(2);
});

test.each(['closed', 'cut'])(
  '%s: the host is as before within a minute, and no other one was touched',
  async (rules) => {
    const firewalls = new Firewalls();
    const { outcome } = await deploy(firewalls, rules);
    expect(outcome).toMatchObject({ ok: false, changed: 0, failures: [{ code: 'apply-failed', host: 'fw1' }] });
    expect(outcome.failures.map(({ message }) => message)).toEqual([
      'fw1: no new ssh connection came through after the change of rules:all (fw1: the connection was lost). The host has rolled the change back and is reachable again. No other host received this change.',
    ]);
    expect(HOSTS.map((name) => firewalls.host(name))).toMatchObject([
      { rules: 'old', loads: 1 },
      { rules: 'old', loads: 0 },
      { rules: 'old', loads: 0 },
    ]);
    expect(firewalls.clock.monotonic()).toBeLessThan(60_000);
  },
);

test.each(['open', 'old'])('a rollback that was given up is reported, and a run to %s goes on', async (rules) => {
  const firewalls = new Firewalls();
  const { failures } = (await deploy(firewalls, 'stuck')).outcome;
  expect(failures[0]?.message).toMatch(/^fw1: .* Its rollback failed and was given up\.$/);
  const { plan, events, outcome } = await deploy(firewalls, rules);
  const note = expect.stringMatching(/the rollback of an earlier change failed and was given up: no NIC$/);
  expect(plan.changes[0]).toMatchObject({ host: 'fw1', reason: note });
  expect(events.filter(({ event }) => event === 'warning')).toMatchObject([{ host: 'fw1', message: note }]);
  expect(outcome.ok).toBe(true);
  expect((await deploy(firewalls, rules)).plan.changes).toEqual([]);
});

test('what a killed run had made but not confirmed is made and confirmed anew', async () => {
  const firewalls = new Firewalls();
  Object.assign(firewalls.host('fw2'), { rules: 'open', undo: { rules: 'old', at: 10_000 } });
  await deploy(firewalls, 'open');
  expect(firewalls.host('fw2')).toEqual({ rules: 'open', undo: undefined, loads: 1 });
  expect((await deploy(firewalls, 'open')).plan.changes).toEqual([]);
});
