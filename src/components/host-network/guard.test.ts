// Which changes of interfaces need a drained host. test/real/bonds.test.ts does it on twins.
import { expect, it } from 'vitest';
import { sampleCluster } from '../../../test/support/sample-cluster.ts';
import type { PlannedCluster } from '../../engine/plan.ts';
import type { Script } from '../../model/resource.ts';
import { requireGuards } from '../../operations/apply/guards/components.ts';
import type { Session } from '../../remote/transport.ts';
import { clusterComponents } from '../../run/desired.ts';
import { COMPONENTS } from '../registry.gen.ts';
import { ONLY_ADDS } from './settings.ts';

const ALL = ['ctl1', 'ctl2', 'ctl3'];
const deployed = clusterComponents(sampleCluster(), COMPONENTS);

interface Case {
  readonly changed: readonly string[];
  readonly status?: number;
  readonly units?: string;
  readonly drained?: string;
  /** What sbd-member says against a disconnection. */
  readonly resets?: string;
}

async function guard({ changed, status = 4, units = 'inactive\nactive\n', drained, resets }: Case): Promise<void> {
  const note = drained === undefined ? '' : `/var/lib/hastack/out-of-use/${drained}:2026-01-01T00:00:00Z anna@desk\n`;
  const run = async ({ text }: Script) =>
    resets !== undefined && text.includes('may-disconnect')
      ? { code: 1, stdout: '', stderr: resets }
      : { code: 0, stdout: text.includes('is-active') ? units : note };
  const sessions = new Map(ALL.map((host) => [host, { host, run } as unknown as Session]));
  const reading = new Map([['run:host-network', { known: true, state: { unless: status } }]]);
  const planned = {
    desired: { lockHosts: ALL },
    plan: { changes: changed.map((host) => ({ host, resource: 'run:host-network' })) },
    readings: { resources: new Map(ALL.map((host) => [host, reading])) },
  } as unknown as PlannedCluster;
  return requireGuards({ cluster: sampleCluster(), deployed, sessions, emit: () => undefined }, planned);
}

it.each<[string, Case]>([
  ['hosts that run no service', { changed: ALL, units: 'inactive\ninactive\n' }],
  ['an added VLAN', { changed: ALL, status: ONLY_ADDS }],
  ['one drained host', { changed: ['ctl2'], drained: 'ctl2' }],
])('accepts %s', async (_, each) => {
  await expect(guard(each)).resolves.toBeUndefined();
});

it.each<[string, Case, string]>([
  ['hosts in service', { changed: ALL }, 'ctl1'],
  ['a first takeover in service', { changed: ['ctl2'], status: 1 }, 'ctl2'],
  ['another host than the drained one', { changed: ['ctl2'], drained: 'ctl1' }, 'ctl2'],
  ['more than the drained host', { changed: ALL, drained: 'ctl2' }, 'ctl2'],
  ['a host whose units cannot be read', { changed: ['ctl3'], units: '' }, 'ctl3'],
])('refuses %s', async (_, each, next) => {
  await expect(guard(each)).rejects.toMatchObject({
    code: 'refused',
    hint: expect.stringContaining(`hastack maintenance ${next}; hastack apply --limit ${next};`),
  });
});

it('refuses a drained host whose disconnection would reset a host', async () => {
  await expect(guard({ changed: ['ctl2'], drained: 'ctl2', resets: 'its Pacemaker runs' })).rejects.toMatchObject({
    code: 'refused',
    message: expect.stringMatching(/ctl2 cannot be interrupted now: its Pacemaker runs/),
  });
});
