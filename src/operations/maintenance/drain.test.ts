// Draining a host against a Nova in memory whose migrations take time.
import { expect, it } from 'vitest';
import { cloudCluster } from '../../../test/support/sample-cluster.ts';
import { planMaintenance } from './flow.ts';
import { fakeClock } from '../../lib/fake-clock.ts';
import type { ApiCall, Session } from '../../openstack/session.ts';
import { Drains } from '../../server/drain.ts';
import { emptyHost } from './empty-host.ts';
import type { CloudDesk } from './moves.ts';

const MINUTE = 60_000;

interface Guest {
  readonly id: string;
  status?: string;
  task?: string | undefined;
  host?: string;
  readonly ram?: number;
  readonly metadata?: object;
  readonly extraSpecs?: object;
  /** Of a task or a migration. */
  readonly minutes?: number;
  readonly ends?: 'error' | 'broken' | 'never';
  since?: number;
  record?: { uuid: string; status: string; updated_at: string };
}

interface Target {
  readonly state?: string;
  /** Nova lists it as down until this minute. */
  readonly upAt?: number;
  readonly reserved?: number;
  readonly ratio?: number;
  readonly features?: readonly string[];
}

function nova(guests: readonly Guest[], targets: readonly Target[] = [{}]) {
  const clock = fakeClock();
  const start = clock.monotonic();
  const acts: string[] = [];
  const hosts = [{} as Target, ...targets].map((each, index) => ({ id: `cmp${index + 1}`, ...each }));
  const advance = (guest: Guest): void => {
    if (guest.task === undefined || guest.ends === 'never') return;
    if (guest.record) guest.record.updated_at = String(clock.monotonic());
    if (clock.monotonic() < (guest.since ?? start) + (guest.minutes ?? 1) * MINUTE) return;
    Object.assign(guest, { task: undefined, status: guest.ends === 'broken' ? 'ERROR' : 'ACTIVE' });
    if (guest.record) guest.record.status = guest.ends ? 'error' : 'completed';
    if (guest.record && !guest.ends) guest.host = 'cmp2';
  };
  const act = (guest: Guest, body: object): void => {
    const stops = 'os-stop' in body;
    const to = (body as { 'os-migrateLive'?: { host: string | null } })['os-migrateLive']?.host;
    const minute = Math.round((clock.monotonic() - start) / MINUTE);
    acts.push(`${stops ? 'stop' : 'migrate'} ${guest.id}${to ? ` to ${to}` : ''} at ${minute}`);
    const record = { uuid: String(acts.length), status: 'running', updated_at: '' };
    const migrating = { status: 'MIGRATING', task: 'migrating', since: clock.monotonic(), record };
    Object.assign(guest, stops ? { status: 'SHUTOFF' } : migrating);
  };
  const answer = ({ path, body }: ApiCall): unknown => {
    guests.forEach(advance);
    const words = new Set(path.split(/[/=&]/));
    const guest = guests.find(({ id }) => words.has(id));
    if (guest && words.has('action')) return act(guest, body as object);
    if (guest) return { server: serverOf(guest), migrations: guest.record ? [{ ...guest.record }] : [] };
    const host = hosts.find(({ id }) => words.has(id));
    if (host && words.has('resource_providers'))
      return { total: 8192, reserved: host.reserved ?? 0, allocation_ratio: host.ratio ?? 1, usages: {} };
    const now = hosts.map((each) =>
      clock.monotonic() < start + (each.upAt ?? 0) * MINUTE ? { ...each, state: 'down' } : each,
    );
    return { servers: guests.map(serverOf), ...hostLists(now) };
  };
  const session = { request: async (_service: string, call: ApiCall) => answer(call) } as Session;
  const desk: CloudDesk = { loggedIn: async (use) => use(session), clock };
  const drain = async (stopInstances = false): Promise<string> => {
    const ended = emptyHost(desk, 'cmp1', { stopInstances, tell: () => undefined }).catch(String);
    await clock.advance(120 * MINUTE);
    return ended;
  };
  return {
    acts,
    desk,
    drain,
    plan: async (cluster = cloudCluster()) => (await planMaintenance(cluster, ['cmp1'], desk))[0],
  };
}

function serverOf({ id, status = 'ACTIVE', task, host = 'cmp1', ram = 1024, metadata, extraSpecs }: Guest): object {
  return {
    id,
    name: id,
    status,
    metadata,
    flavor: { ram, extra_specs: extraSpecs },
    addresses: {},
    'OS-EXT-SRV-ATTR:host': host,
    'OS-EXT-STS:task_state': task,
  };
}

function hostLists(hosts: readonly (Target & { readonly id: string })[]): object {
  return {
    services: hosts.map(({ id, state = 'up' }) => ({ id, host: id, status: 'enabled', state })),
    hypervisors: hosts.map(({ id, features = ['sse4.2', 'popcnt', 'aes'] }) => ({
      id,
      service: { host: id },
      cpu_info: { vendor: 'Intel', features },
    })),
  };
}

it('waits for the first report of a host that has just rebooted, and shuts nothing down', async () => {
  const { acts, drain } = nova([{ id: 'web' }], [{ upAt: 1 }]);
  expect([await drain(true), acts]).toEqual(['1 moved', ['migrate web at 1']]);
});

it('waits only once for a host that stays down', async () => {
  const { acts, drain } = nova([{ id: 'web', ends: 'error' }], [{}, { state: 'down' }]);
  await drain();
  expect(acts).toEqual(['migrate web at 2', 'migrate web at 3']);
});

it('follows a long migration to its end before it starts the next, largest first', async () => {
  const { acts, drain } = nova([
    { id: 'web', status: 'PAUSED' },
    { id: 'db', ram: 4096, minutes: 50 },
  ]);
  expect([await drain(), acts]).toEqual(['2 moved', ['migrate db at 0', 'migrate web at 50']]);
});

it('waits for the migration of a killed run and for a reboot, and leaves what does not run', async () => {
  const record = { uuid: 'earlier', status: 'running', updated_at: '' };
  const { acts, drain } = nova([
    { id: 'db', status: 'MIGRATING', task: 'migrating', record, minutes: 3 },
    { id: 'web', status: 'REBOOT', task: 'rebooting', minutes: 5 },
    ...['SHUTOFF', 'SUSPENDED', 'SHELVED', 'ERROR'].map((status) => ({ id: status, status })),
  ]);
  expect([await drain(), acts]).toEqual(['2 moved', ['migrate web at 5']]);
});

it.each([
  ['never', /gave up waiting for progress of the instance db/],
  ['broken', /left it in ERROR/],
] as const)('touches no other instance after a migration that ends %s', async (ends, message) => {
  const { acts, drain } = nova([{ id: 'db', ends }, { id: 'web' }]);
  expect([await drain(true), acts]).toEqual([expect.stringMatching(message), ['migrate db at 0']]);
});

it('shuts down only what failed to migrate, and only when asked', async () => {
  const guests = (): Guest[] => [{ id: 'db', ends: 'error' }, { id: 'web' }];
  expect(await nova(guests()).drain()).toContain('db: its live migration ended with status error');
  expect(await nova(guests()).drain(true)).toBe('1 moved, 1 shut down');
});

it.each([
  [{ metadata: { 'hastack-tpm': 'true' } }, 'a TPM'],
  [{ extraSpecs: { 'hw:tpm_version': '2.0' } }, 'a TPM'],
  [{ extraSpecs: { 'pci_passthrough:alias': 'gpu:1' } }, 'a PCI device'],
])('touches nothing while one with %j runs, and shuts it down only when asked', async (pin, what) => {
  const { acts, desk, drain, plan } = nova([{ id: 'pc', ram: 65_536, ...pin }, { id: 'web' }]);
  const reason = `pc: it has ${what}, so Nova cannot live-migrate it`;
  expect(await plan()).toMatchObject({ refusal: null, pinned: [reason] });
  await expect(
    new Drains({ ...desk, signal: new AbortController().signal }, desk.clock, cloudCluster()).begin('cmp1'),
  ).rejects.toThrow(reason);
  expect([await drain(), acts]).toEqual([expect.stringContaining(reason), []]);
  expect(await drain(true)).toBe('1 moved, 1 shut down');
  expect(acts.map((each) => each.replace(/ at .*/, ''))).toEqual(['migrate web', 'stop pc']);
});

it.each(['RESCUE', 'VERIFY_RESIZE', 'PAUSED'])('shuts nothing down while one in %s must stay', async (status) => {
  const { acts, drain, plan } = nova([{ id: 'web' }, { id: 'db', status }], []);
  expect((await plan())?.obstacles).toHaveLength(status === 'PAUSED' ? 0 : 1);
  expect([await drain(true), acts]).toEqual([expect.stringContaining(`db (db, ${status})`), []]);
});

it.each<[string, readonly Target[], string | null]>([
  ['a host that is down', [{ state: 'down' }], 'alone'],
  ['reserved memory', [{ reserved: 5000 }], 'no-room'],
  ['the allocation ratio', [{ reserved: 5000, ratio: 1.5 }], null],
  ['that an instance needs one host', [{ reserved: 5000 }, { reserved: 5000 }], 'no-room'],
])('the capacity check considers %s', async (_what, targets, refusal) => {
  expect(await nova([{ id: 'db', ram: 4096 }], targets).plan()).toMatchObject({ refusal });
});

it('an older CPU is no destination until the spec names a common model', async () => {
  const { plan } = nova([{ id: 'db' }], [{ features: ['sse4.2', 'popcnt'] }]);
  expect(await plan()).toMatchObject({
    refusal: 'no-room',
    cpuWarning: expect.stringContaining('cpuModel: Nehalem-IBRS'),
  });
  const { services } = cloudCluster();
  const common = cloudCluster({ services: { ...services, nova: { ...services['nova'], cpuModel: 'Nehalem-IBRS' } } });
  expect(await plan(common)).toMatchObject({ refusal: null, cpuWarning: null });
});

it('names compatible destinations, emptiest first, before it lets the scheduler choose', async () => {
  const targets = [{ features: ['sse4.2', 'popcnt'] }, { reserved: 2048 }, {}, { reserved: 8000 }];
  const moved = nova([{ id: 'db' }], targets);
  expect(await moved.drain()).toBe('1 moved');
  expect(moved.acts).toEqual(['migrate db to cmp4 at 0']);
  const rejected = nova([{ id: 'db', ends: 'error' }], targets);
  await rejected.drain();
  expect(rejected.acts.slice(0, 3)).toEqual(['migrate db to cmp4 at 0', 'migrate db to cmp3 at 1', 'migrate db at 2']);
});

it('the console refuses a drain to an older CPU too', async () => {
  const { acts, desk } = nova([{ id: 'db' }], [{ features: ['sse4.2', 'popcnt'] }]);
  const drains = new Drains({ ...desk, signal: new AbortController().signal }, desk.clock, cloudCluster());
  expect(await drains.plan('cmp1')).toMatchObject({ refusal: 'no-room', roomMiB: 0 });
  await expect(drains.begin('cmp1')).rejects.toThrow('cpuModel: Nehalem-IBRS');
  expect(acts).toEqual([]);
});
