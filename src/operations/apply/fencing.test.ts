// What `apply` makes of the answers of BMCs and fence agents. Both are stand-ins: nothing is contacted.
import { expect, it, vi } from 'vitest';
import { fakeIdentity } from '../../../test/support/fake-identity.ts';
import { COMPONENTS } from '../../components/registry.gen.ts';
import type { Board } from '../../net/board.ts';
import type { Session } from '../../remote/transport.ts';
import { checkSpec, requireCluster } from '../../spec/check.ts';
import { initText } from '../../spec/init.ts';
import { bmcIdentities } from '../../run/bmc/bmc-identity.ts';
import { clusterComponents } from '../../run/desired.ts';
import { requireFencing } from './fencing.ts';
import type { Run } from '../../run/run.ts';

const cluster = requireCluster(checkSpec(initText('pacemaker-all', {}), 'pacemaker-all.yaml'));
const deployed = clusterComponents(cluster, COMPONENTS);
const names = cluster.hosts.map(({ name }) => name);

async function ended(answer: (from: string, target: string) => string, withPassword = names): Promise<unknown> {
  const identity = {
    ...fakeIdentity(cluster, deployed),
    boards: new Map(withPassword.map((name) => [name, 'secret'])),
  };
  const emit = vi.fn<(event: unknown) => void>();
  const sessions = names.map((host) => {
    const stdout = names.map((target) => `${target} ${answer(host, target)}\n`).join('');
    return [host, { host, run: async () => ({ stdout }) } as unknown as Session] as const;
  });
  await requireFencing(
    { context: { cluster, deployed, identity }, engine: { emit } } as unknown as Run,
    new Map(sessions),
  );
  return emit.mock.calls.flat();
}

it('fails when no controller can fence a host, and not while one can', async () => {
  await expect(ended((_from, target) => (target === 'cmp1' ? 'fails no route' : 'on'))).rejects.toMatchObject({
    code: 'apply-failed',
    message: 'all changes are applied, but no controller can fence cmp1 (no route)',
  });
  expect(await ended((from) => (from === 'ctl1' ? 'fails no route' : 'on'))).toEqual([]);
});

it('warns when fencing is off for lack of passwords', async () => {
  expect(await ended(() => 'fails', [])).toMatchObject([
    { event: 'warning', message: expect.stringContaining('is off for ctl1') },
  ]);
});

it('takes "off" from the BMC of a running host for a mismatch, unless the spec opts out', async () => {
  const clients = new Map([['ctl1', { powerState: async () => 'Off', close: async () => {} } as unknown as Board]]);
  const running = new Map([['ctl1', { machineId: '', uuids: [], serials: [] }]]);
  expect((await bmcIdentities({ cluster }, clients, running)).get('ctl1')?.result).toBe('mismatch');
  const text = initText('pacemaker-all', {}).replaceAll('kind: redfish', '$&, verifyIdentity: false');
  const optedOut = requireCluster(checkSpec(text, 'pacemaker-all.yaml'));
  expect((await bmcIdentities({ cluster: optedOut }, clients, running)).size).toBe(0);
});
