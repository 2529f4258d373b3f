// Hosts that are taken out of use, one after the other, on hosts in memory with the state of a cluster that was deployed.
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { PROMISES } from '../../../test/support/surface.ts';
import { fakeClock } from '../../lib/fake-clock.ts';
import { systemClock } from '../../lib/system-clock.ts';
import { systemRandom } from '../../lib/system-random.ts';
import { FakeTransport } from '../../remote/fake.ts';
import type { FakeHandler } from '../../remote/fake.ts';
import { checkSpec, requireCluster } from '../../spec/check.ts';
import { maintenanceFlow, waitingFlow } from './flow.ts';

const stored = join(PROMISES, 'e7c6cf1');
const spec = join(stored, 'cluster.yaml');
const cluster = requireCluster(checkSpec(readFileSync(spec, 'utf8'), spec));
const HOSTS = cluster.hosts.map(({ name }) => name);

/** Of this Alertmanager: one of ours that an earlier run left, and one of somebody else. */
const SILENCES = ['hastack maintenance', 'new switch'].map((comment, id) => ({
  id,
  comment,
  status: { state: 'active' },
  startsAt: '2026-01-01T00:00:00.000Z',
  matchers: [{ name: 'host', value: 'ctl1' }],
}));

let stateRoot: string;
beforeEach(() => {
  stateRoot = mkdtempSync(join(tmpdir(), 'hastack-maintenance-'));
  cpSync(join(stored, 'state'), stateRoot, { recursive: true });
});
afterEach(() => rmSync(stateRoot, { recursive: true }));

/** They are well but for those in `ill`, and in use but for those in `out`. */
function wellHosts(ill = new Set<string>(), out = new Set<string>(), whenBack = (_host: string): void => undefined) {
  const clock = fakeClock();
  const boots = new Map<string, number>();
  const did: string[] = [];
  /** What libvirt answers, each time it is asked. */
  const guests: string[] = [];
  /** Another controller is down once this was done. */
  const votes = { lostAfter: 'nothing' };
  const said = (stdout: string) => ({ code: 0, stdout, stderr: '' });
  const answer =
    (host: string): FakeHandler =>
    ({ text }) => {
      const lock = /echo (taken|renewed|released)/.exec(text)?.[1];
      if (lock !== undefined) return said(lock);
      if (text.startsWith('ls -1 /var/lib/hastack/marks')) return said(out.has(host) ? 'drained-keystone\n' : '');
      if (text.includes('list --uuid')) return said(guests.shift() ?? '');
      if (/may-disconnect|corosync-quorumtool -s \| awk/.test(text) && did.includes(votes.lostAfter))
        return { code: 1, stdout: '', stderr: 'another controller is down' };
      if (text.includes('--force-confold')) did.push(`update ${host}`);
      if (text.includes('systemctl stop pacemaker')) did.push(`${host} leaves`);
      if (text.includes('systemctl start pacemaker')) did.push(`${host} returns`);
      if (text.includes('systemctl reboot')) {
        did.push(`reboot ${host}`);
        boots.set(host, (boots.get(host) ?? 0) + 1);
      } else if (text.includes('random/boot_id')) {
        if (boots.has(host)) whenBack(host);
        return said(String(boots.get(host) ?? 0));
      } else if (text.includes('/api/v2/silence')) {
        if (text.includes('DELETE')) did.push('alerts on');
        if (text.includes('--data')) did.push('alerts off');
        return said(`1767225600\n${JSON.stringify(SILENCES)}`);
      } else if (text.includes('state drain')) did.push('drain');
      else if (text.includes('state ready')) did.push('use');
      else if (text.includes('--with-new-pkgs upgrade') && text.includes('--simulate'))
        return said(host === 'ctl2' ? 'update libssl3t64\nkernel 6.12.48+deb13-amd64\n' : '');
      return said(Array.from({ length: 300 }, (_, index) => `${index} ${ill.has(host) ? 1 : 0} said`).join('\n'));
    };
  const transport = new FakeTransport(new Map(HOSTS.map((host) => [host, answer(host)] as const)));
  const input = {
    cluster,
    command: 'maintenance',
    stateRoot,
    clock,
    random: systemRandom,
    emit: () => undefined,
    transport,
  };
  return { clock, input, did, guests, votes };
}

async function tend(
  { clock, input }: ReturnType<typeof wellHosts>,
  wish: Pick<Parameters<typeof maintenanceFlow>[1], 'work' | 'hosts'>,
) {
  const ended = maintenanceFlow(input, { ...wish, stopInstances: false, confirm: async () => undefined }).then(
    (hosts) => ({ hosts, error: undefined }),
    (error: unknown) => ({ hosts: [], error: error as Error & { readonly hint: string } }),
  );
  let over = false;
  void ended.then(() => (over = true));
  while (!over) {
    await clock.runAll(5000);
    // Secrets are opened in real time.
    await systemClock.sleep(2);
  }
  return ended;
}

describe('hosts that are rebooted in turn', () => {
  it('go when the balancers have let go of them, each after the other is back in use', async () => {
    const world = wellHosts();
    expect(await tend(world, { work: 'reboot', hosts: ['ctl1', 'ctl2'] })).toMatchObject({ hosts: ['ctl1', 'ctl2'] });
    const order = world.did.filter((each, index) => each !== world.did[index - 1]);
    expect(order).toEqual(['drain', 'reboot ctl1', 'use', 'drain', 'reboot ctl2', 'use']);
  });

  it.each([
    ['after the drain', 'reboot', ['guest 7f instance-01']],
    ['that was started during the update', 'update', ['', 'guest 7f instance-01']],
    ['before it may be switched off', 'leave', ['', 'guest 7f instance-01']],
  ] as const)('stay up when libvirt runs a guest %s', async (_when, work, answers) => {
    const world = wellHosts();
    world.guests.push(...answers);
    const { error } = await tend(world, { work, hosts: ['ctl1'] });
    expect(error?.message).toBe('libvirt still runs guests on ctl1: 7f instance-01');
    expect(world.did).not.toContain('reboot ctl1');
  });

  it('stay when another one is ill', async () => {
    const world = wellHosts(new Set(['ctl3']));
    const { error } = await tend(world, { work: 'reboot', hosts: ['ctl1'] });
    expect(error?.message).toMatch(/gave up waiting for all health checks.*ctl3/);
    expect(world.did).toEqual([]);
  });

  it('leave no connection open when one stays ill after its reboot: the command would never end', async () => {
    const ill = new Set<string>();
    const world = wellHosts(ill, new Set(), (host) => {
      if (ill.has(host)) return;
      ill.add(host);
      world.input.transport.cut(host);
      world.input.transport.restore(host);
    });
    const { error } = await tend(world, { work: 'reboot', hosts: ['ctl1'] });
    expect(error?.message).toMatch(/gave up waiting for all health checks.*ctl1/);
    expect(world.input.transport.connected()).toEqual([]);
  });

  it('stay when another one may be switched off at any moment', async () => {
    const world = wellHosts(new Set(), new Set(['ctl3']));
    const { error } = await tend(world, { work: 'reboot', hosts: ['ctl1'] });
    expect([error?.message, error?.hint]).toEqual([
      expect.stringMatching(/^ctl3 is in maintenance/),
      expect.stringContaining('maintenance --end ctl3'),
    ]);
    expect(world.did).toEqual([]);
    expect(await tend(world, { work: 'leave', hosts: ['ctl3'] })).toMatchObject({ hosts: ['ctl3'] });
  });

  it('are those that run an old kernel, unless they are named', async () => {
    const world = wellHosts();
    expect(await tend(world, { work: 'reboot' })).toMatchObject({ hosts: ['ctl2'] });
    expect(world.did).toContain('reboot ctl2');
  });
});

it('nobody is told of a host that is worked on, until it is back', async () => {
  const world = wellHosts();
  const monitored = { ...cluster, services: { ...cluster.services, monitoring: {} } };
  const told = { ...world, input: { ...world.input, cluster: monitored } };
  await tend(told, { work: 'reboot', hosts: ['ctl1'] });
  const order = world.did.filter((each, index) => each !== world.did[index - 1]);
  expect(order).toEqual(['alerts off', 'drain', 'reboot ctl1', 'use', 'alerts on']);
  world.did.splice(0);
  await tend(told, { work: 'leave', hosts: ['ctl1'] });
  expect(world.did).not.toContain('alerts on');
  await tend(told, { work: 'return', hosts: ['ctl1'] });
  expect(world.did.at(-1)).toBe('alerts on');
});

it('a host that is out of use waits to be given back', async () => {
  const world = wellHosts();
  await tend(world, { work: 'leave', hosts: ['ctl3'] });
  expect([...new Set(world.did)]).toEqual(['drain']);
  await tend(world, { work: 'return', hosts: ['ctl3'] });
  expect([...new Set(world.did)]).toEqual(['drain', 'use']);
});

it('says what waits on each host', async () => {
  const waits = await waitingFlow(wellHosts().input);
  expect(waits).toContainEqual({ host: 'ctl2', updates: ['libssl3t64'], kernel: '6.12.48+deb13-amd64' });
  expect(waits).toContainEqual({ host: 'ctl1', updates: [], kernel: undefined });
});

it('Pacemaker lets a host go that may be switched off, and takes it back before it is used', async () => {
  const world = wellHosts();
  const bmc = { kind: 'redfish', address: 'board.invalid', port: 443, user: 'hastack' } as const;
  const hosts = cluster.hosts.map((host) => ({ ...host, bmc }));
  const fenced = { ...cluster, hosts, services: { ...cluster.services, pacemaker: { hosts: HOSTS } } };
  const input = { ...world.input, cluster: fenced, access: { bmc: { password: 'of the board' } } };
  await tend({ ...world, input }, { work: 'leave', hosts: ['ctl1'] });
  await tend({ ...world, input }, { work: 'return', hosts: ['ctl1'] });
  expect([...new Set(world.did)]).toEqual(['drain', 'ctl1 leaves', 'ctl1 returns', 'use']);
});

describe('with watchdog fencing, a controller fails', () => {
  const services = { ...cluster.services, pacemaker: { hosts: HOSTS }, 'instance-ha': { fencing: 'watchdog' } };
  const tendCtl1 = async (work: 'reboot' | 'update' | 'leave', failsAfter: string) => {
    const world = wellHosts();
    world.votes.lostAfter = failsAfter;
    const input = { ...world.input, cluster: { ...cluster, services } };
    const { error } = await tend({ ...world, input }, { work, hosts: ['ctl1'] });
    return { error, did: [...new Set(world.did)] };
  };

  it.each([
    ['reboot', 'drain', ['drain']],
    ['reboot', 'ctl1 leaves', ['drain', 'ctl1 leaves']],
    ['update', 'drain', ['drain']],
    ['update', 'update ctl1', ['drain', 'update ctl1']],
    ['leave', 'drain', ['drain']],
    ['leave', 'ctl1 leaves', ['drain', 'ctl1 leaves']],
  ] as const)('and stops the %s after "%s"', async (work, failsAfter, did) => {
    expect(await tendCtl1(work, failsAfter)).toMatchObject({
      error: { code: 'refused', message: 'ctl1 must stay up: another controller is down' },
      did,
    });
  });

  it('or none does, and Pacemaker stops before the reboot', async () => {
    const did = ['drain', 'ctl1 leaves', 'reboot ctl1', 'ctl1 returns', 'use'];
    expect(await tendCtl1('reboot', 'nothing')).toEqual({ error: undefined, did });
  });
});
