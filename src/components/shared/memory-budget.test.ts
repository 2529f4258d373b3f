import { expect, it } from 'vitest';
import { cloudCluster } from '../../../test/support/sample-cluster.ts';
import { hostNamed } from '../../model/cluster.ts';
import type { Cluster, Host } from '../../model/cluster.ts';
import { memoryBudget } from './memory-budget.ts';

function budgetOf(host: string, changes: Partial<Cluster> = {}) {
  const cluster = { ...cloudCluster(), ...changes };
  return memoryBudget(cluster, hostNamed(cluster, host) as Host);
}

it('counts services where they run, with their workers', () => {
  const nova = (workers: number) => ({ services: { nova: { hosts: ['ctl1'], workers } } });
  expect(budgetOf('cmp1', nova(8))).toEqual({ servicesMiB: 1792, perOsdMiB: 5120, ratio: 1 });
  expect(budgetOf('ctl1', nova(8)).servicesMiB - budgetOf('ctl1', nova(4)).servicesMiB).toBe(4 * 896);
});

it('follows config, where the host and nova-compute.conf win', () => {
  const overrides = {
    all: {
      'ceph.conf': { osd: { osd_memory_target: '8Gi' } },
      'nova.conf': { DEFAULT: { reserved_host_memory_mb: 9000, ram_allocation_ratio: 1.5 } },
    },
    hosts: { cmp1: { 'nova-compute.conf': { DEFAULT: { reserved_host_memory_mb: '0' } } } },
  };
  expect(budgetOf('ctl1', { overrides })).toMatchObject({ perOsdMiB: 10_240, ratio: 1.5, overrideMiB: 9000 });
  expect(budgetOf('cmp1', { overrides }).overrideMiB).toBe(0);
});
