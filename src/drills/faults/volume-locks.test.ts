// Whether a volume had two writers, from what Ceph says before and after the loss of cmp1.
import { describe, expect, it } from 'vitest';
import { cloudCluster } from '../../../test/support/sample-cluster.ts';
import type { FaultContext } from '../drill.ts';
import { volumeLocks } from './volume-locks.ts';

const cluster = cloudCluster();
const client = (host: string, start = 1): string =>
  `${Object.values(cluster.hosts.find(({ name }) => name === host)?.addresses ?? {})[0]}:0/${start}`;
const OLD = client('cmp1');
const NEW = client('ctl2');
const locks = (open: readonly string[], barred: readonly string[] = []) => ({
  volumes: { 'volume-1': { holder: open[0] ?? null, open } },
  barred,
});

async function told(...answers: readonly object[]): Promise<string | undefined> {
  const left = [...answers];
  const hosts = { run: async () => ({ code: 0, stdout: JSON.stringify(left.shift()), stderr: '' }) };
  const context = { cluster, hosts, placement: { members: () => ['ctl1'] } } as unknown as FaultContext;
  const look = await volumeLocks(context, 'cmp1');
  if (look === undefined) throw new Error('the volumes of the sample are not in Ceph');
  return look();
}

describe('the lock of a volume', () => {
  it.each([
    ['was taken from the dead host', locks([NEW], [OLD])],
    ['was taken by the same host after its boot', locks([client('cmp1', 2)], [OLD])],
    ['was taken from one that Ceph still lists', locks([NEW, OLD], [OLD])],
    ['was asked for by nobody', locks([OLD])],
  ])('is in order when it %s', async (_title, after) => {
    expect(await told(locks([OLD]), after)).toBeUndefined();
  });

  it.each([
    ['was handed over', locks([NEW]), 'cmp1 gave up the lock of volume-1 by itself'],
    ['goes to and fro', locks([OLD, NEW]), 'volume-1 is open on two hosts at a time: cmp1, ctl2'],
    ['is wanted by the host that is back', locks([NEW, client('cmp1', 2)], [OLD]), 'open on two hosts'],
  ])('fails the drill when it %s', async (_title, after, why) => {
    expect(await told(locks([OLD]), after)).toContain(why);
  });

  it('proves nothing when the lost host did not hold it', async () => {
    expect(await told(locks([NEW]))).toContain('proves nothing');
  });
});
