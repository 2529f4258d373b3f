// A Swift that hastack did not deploy stops the plan, which runs before the ring manager is installed.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { HostContext } from '../../model/component.ts';
import { delegatedKind } from '../../resources/delegated.ts';
import { managerResources, noOtherSwift } from './rings.ts';

const RING = 'etc/swift/object.ring.gz';

it.each([
  ['no rings', ['etc/swift/swift.conf'], false],
  ['rings built by hand', [RING, 'srv/node/d1/objects'], true],
  ['our rings', [RING, 'var/lib/hastack/swift/hastack-rings'], false],
  ['our rings on a data disk only', [RING, 'srv/node/d1/hastack-rings'], false],
])('a host with %s', (_name, files, refused) => {
  const root = mkdtempSync(join(tmpdir(), 'other-swift-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const file of files) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), '');
  }
  const { desired } = noOtherSwift(root);
  const { stdout } = spawnSync('sh', { input: delegatedKind.read([desired]).text, encoding: 'utf8' });
  const reasons = delegatedKind.parse(stdout, [desired]).map((reading) => delegatedKind.diff(desired, reading)?.reason);
  expect(reasons).toEqual([refused ? expect.stringMatching(/^refused: .*hastack did not build/) : undefined]);
  expect(spawnSync('sh', ['-ec', desired.apply]).status).toBe(refused ? 1 : 0);
});

it('is looked for before swift.conf is written', () => {
  const cluster = { hosts: [], services: {}, apt: {} };
  const ctx = { cluster, host: { name: 'a' }, secret: () => 'x', address: () => '127.0.0.1', overrides: () => ({}) };
  expect(managerResources(ctx as unknown as HostContext)[0]).toEqual(noOtherSwift());
});
