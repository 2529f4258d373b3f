import { expect, it } from 'vitest';
import { cloudCluster } from '../../../test/support/sample-cluster.ts';
import { evictionTimers } from './failure.ts';

it('tolerates longer stalls only where a member runs instances', () => {
  const cluster = cloudCluster({ services: { galera: { hosts: ['ctl1', 'ctl2', 'ctl3'] } } });
  const hyperconverged = cloudCluster({ services: { galera: { hosts: ['ctl1', 'ctl2', 'cmp1'] } } });
  expect(evictionTimers({ cluster }).suspect).toBe(2);
  expect(evictionTimers({ cluster: hyperconverged }).suspect).toBe(5);
});
