// The specs that the long real tests deploy are valid, and their test files exist: known in seconds instead of hours.
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { externalNetworkOf } from '../../src/operations/verify/external-network.ts';
import { requireCluster } from '../../src/spec/check.ts';
import { loadSpec } from '../../src/spec/load.ts';
import twins from '../real/specs/twins.json' with { type: 'json' };
import { writeCephPlaceholders } from '../real/support/external-ceph.ts';
import { writeDirectoryFiles } from '../real/support/slapd.ts';
import { specOfTwins } from '../real/support/twins-setup.ts';

it.each(Object.entries(twins))('the twins %s have a valid spec with a network for the tenant', async (name, each) => {
  const directory = mkdtempSync(join(tmpdir(), 'hastack-spec-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const image of ['blank.raw', 'guest.raw']) writeFileSync(join(directory, image), Buffer.alloc(1024));
  writeDirectoryFiles(directory);
  writeCephPlaceholders(directory);
  writeFileSync(join(directory, 'cluster.yaml'), specOfTwins(name));
  const cluster = requireCluster(await loadSpec(join(directory, 'cluster.yaml')));
  expect(externalNetworkOf(cluster)?.physicalNetwork).toBe('firstNetworks' in each ? 'residents' : 'external');
  expect(each.tests.filter((test) => !existsSync(`test/real/${test}.test.ts`))).toEqual([]);
});
