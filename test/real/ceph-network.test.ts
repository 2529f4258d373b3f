// Two storage hosts whose OSDs replicate over a network of their own:
//   HASTACK_DEPLOY=two-gateways npm run real -- test/real/ceph-network.test.ts
import { expect, it } from 'vitest';
import { MINUTES } from './support/lab-tools.ts';
import { TWINS, on } from './support/running-twins.ts';

const MIB = 2 ** 20;

it.skipIf(TWINS === undefined)('replicates over the cluster network', { timeout: 3 * MINUTES }, async () => {
  const carried = async (): Promise<number> => {
    const counters = await on('srv1', 'cat /sys/class/net/eno3/statistics/[rt]x_bytes');
    return counters.split('\n').reduce((sum, bytes) => sum + Number(bytes), 0);
  };
  const before = await carried();
  await on('srv1', 'head -c 32M /dev/urandom | rbd import - images/replicated; rbd rm images/replicated');
  expect((await carried()) - before).toBeGreaterThan(32 * MIB);
});
