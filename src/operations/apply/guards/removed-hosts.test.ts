// Which plans are refused for a host that left the spec. test/real/three-servers.test.ts asks the real services.
import { expect, it, vi } from 'vitest';
import { COMPONENTS } from '../../../components/registry.gen.ts';
import type { PlannedCluster } from '../../../engine/plan.ts';
import { managedHeader } from '../../../formats/managed-header.ts';
import type { Session } from '../../../remote/transport.ts';
import { checkSpec, requireCluster } from '../../../spec/check.ts';
import { initText } from '../../../spec/init.ts';
import { clusterComponents } from '../../../run/desired.ts';
import { requireRemovedHostsEmpty } from './removed-hosts.ts';

const cluster = requireCluster(checkSpec(initText('pacemaker-all', {}), 'pacemaker-all.yaml'));
const deployed = clusterComponents(cluster, COMPONENTS).filter(({ component }) => component.id === 'nova');
const MANAGED = `${managedHeader('#')}127.0.0.1 localhost\n::1 localhost ip6-localhost\n192.0.2.1 cmp1\n`;
const OLD = '192.0.2.9 old\n';

/** Resolves with the warnings. A controller without an answer fails the query. */
async function guard(content: string, answers: Record<string, string>) {
  const sessions = cluster.hosts.map(({ name }) => {
    const run = async () => ({ code: name in answers ? 0 : 1, stdout: answers[name] ?? '' });
    return [name, { run } as unknown as Session] as const;
  });
  const resources = new Map([
    ['ctl1', new Map([['file:/etc/hosts', { known: true, state: { type: 'file', content } }]])],
  ]);
  const planned = { readings: { resources } } as unknown as PlannedCluster;
  const emit = vi.fn<(event: unknown) => void>();
  await requireRemovedHostsEmpty({ cluster, deployed, sessions: new Map(sessions), emit }, planned);
  return emit.mock.calls.flat();
}

it('refuses a removed host with instances, also when only one controller answers', async () => {
  await expect(guard(MANAGED + OLD, { ctl3: 'cmp1\t7\nold\t2\n' })).rejects.toMatchObject({
    code: 'refused',
    message: 'old is no longer in the spec but still has 2 instances. Nothing was changed.',
    hint: expect.stringContaining('hastack host remove old'),
  });
});

it('accepts an empty host, and ignores hosts that hastack never managed', async () => {
  expect(await guard(MANAGED + OLD, { ctl1: 'old 0\nforeign 3\n' })).toEqual([]);
});

it('warns when no controller answers', async () => {
  expect(await guard(MANAGED + OLD, {})).toMatchObject([{ message: expect.stringContaining('instances on old,') }]);
});

it.each([
  ['no host is removed', MANAGED],
  ['a VIP is renamed', `${MANAGED}${cluster.vips[0]?.address} former.example.org\n`],
  ['hastack did not write the file', OLD],
])('asks nothing when %s', async (_case, content) => {
  expect(await guard(content, {})).toEqual([]);
});
