// A deployment that finds a host out of use and puts it back: what `maintenance --end` would have done is done too.
import { expect, it } from 'vitest';
import { fakeIdentity } from '../../../test/support/fake-identity.ts';
import { sampleCluster } from '../../../test/support/sample-cluster.ts';
import { COMPONENTS } from '../../components/registry.gen.ts';
import type { MemberReading } from '../../engine/readings.ts';
import { fakeClock } from '../../lib/fake-clock.ts';
import { systemRandom } from '../../lib/system-random.ts';
import type { Session } from '../../remote/transport.ts';
import { clusterComponents, desiredState } from '../../run/desired.ts';
import { giveBack, putBack } from './give-back.ts';

const cluster = sampleCluster({ services: { haproxy: {}, memcached: {}, monitoring: {} } });
const deployed = clusterComponents(cluster, COMPONENTS);
const identity = fakeIdentity(cluster, deployed);
const desired = desiredState(cluster, deployed, identity);

/** What hosts were told when these had been left out of the load balancers. */
async function told(drained: readonly string[], limit?: readonly string[]): Promise<readonly string[]> {
  const did: string[] = [];
  const sessions = desired.lockHosts.map((host): Session => {
    const silence = {
      id: 'one',
      comment: 'hastack maintenance',
      status: { state: 'active' },
      matchers: [{ name: 'host', value: 'ctl2' }],
    };
    return {
      host,
      run: async ({ text }) => {
        if (/DELETE|rm -f/.test(text)) did.push(`${host}: ${text.includes('DELETE') ? 'alerts on' : text}`);
        return { code: 0, stdout: `1767225600\n${JSON.stringify([silence])}`, stderr: '' };
      },
      close: async () => undefined,
    };
  });
  const clock = fakeClock();
  const emit = (): void => undefined;
  const input = { cluster, command: 'apply', stateRoot: '/nowhere', clock, random: systemRandom, emit };
  const member = (host: string): MemberReading => ({
    read: true,
    state: { running: true, trace: true, detail: '' },
    forming: false,
    drained: drained.includes(host),
  });
  const members = new Map([['memcached', new Map(desired.lockHosts.map((host) => [host, member(host)]))]]);
  await giveBack(
    { input, context: { cluster, deployed, identity }, engine: { clock, emit }, desired },
    new Map(sessions.map((session) => [session.host, session])),
    putBack({ desired: limit === undefined ? desired : { ...desired, limit }, readings: { members } }),
  );
  return did;
}

it('ends the silence of its alerts, and its absence', async () => {
  const forgotten = ['ctl1', 'ctl2', 'ctl3'].map((host) => `${host}: rm -f /var/lib/hastack/out-of-use/ctl2`);
  expect(await told(['ctl2'])).toEqual([...forgotten, 'ctl1: alerts on']);
});

it('says nothing to anybody when all were in use, or when it was not for this one', async () => {
  expect(await told([])).toEqual([]);
  expect(await told(['ctl2'], ['ctl1'])).toEqual([]);
});
