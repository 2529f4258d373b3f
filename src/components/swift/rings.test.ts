// The ring manager with Swift's own builder (python3-swift), on simulated hosts.
import { copyFileSync, readFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { RingHosts } from './testing/ring-hosts.ts';

const FOUR = ['a:d1', 'a:d2', 'b:d1', 'c:d1'];
const SIGNED = 'var/lib/hastack/swift/hastack-rings';
const OBJECT = 'objects/7/abc/123/1.data';
let hosts: RingHosts;

beforeEach(async () => {
  hosts = new RingHosts();
  for (const host of 'abc') await hosts.start(host, 'd1', 'd2');
  expect(await hosts.run('apply', { disks: FOUR })).toBe('');
}, 120_000);
afterEach(() => hosts.close());

/** How many replicas of each partition are on another disk. */
function moves(before: readonly (readonly string[])[], after: typeof before): readonly number[] {
  return before.map((disks, part) => disks.filter((disk) => after[part]?.includes(disk) !== true).length);
}

describe("Swift's rings", { timeout: 240_000 }, () => {
  it('are the same on all hosts, keep a replica on each, and then stay as they are', async () => {
    const ring = (host: string): Buffer => readFileSync(hosts.path(host, 'etc/swift/container.ring.gz'));
    expect([ring('b'), ring('c')]).toEqual([ring('a'), ring('a')]);
    const spread = (await hosts.placement('c')).map((disks) =>
      disks
        .map((disk) => disk.charAt(0))
        .toSorted()
        .join(''),
    );
    expect(new Set(spread)).toEqual(new Set(['abc']));
    expect(await hosts.run('plan', { disks: FOUR, on: 'b' })).toBe('');
    expect(await hosts.run('health', { disks: FOUR })).toBe('version 1');
    expect(await hosts.run('plan', { disks: FOUR, power: 9 })).toMatch(/^refuse .*partitionPower is 9.* built with 8/);
    expect(await hosts.run('apply', { disks: FOUR, power: 9 })).toMatch(/exit 1$/);
  });

  it('move one replica of a partition in a round, as planned, and wait for replication before the next', async () => {
    const before = await hosts.placement('a');
    const disks = ['a:d1', 'a:d2', 'b:d1!', 'b:d2', 'c:d1!', 'c:d2'];
    const plan = await hosts.run('plan', { disks });
    await hosts.run('apply', { disks });
    const moved = moves(before, await hosts.placement('b'));
    expect(Math.max(...moved)).toBe(1);
    expect(plan).toMatch(new RegExp(`^change version 2 moves ${moved.filter(Boolean).length} of 768 .*next round`));
    expect(await hosts.run('health', { disks })).toMatch(/^rebalancing .*exit 75$/s);
    hosts.replicated('ab');
    hosts.replicated('c', 2);
    expect(await hosts.run('plan', { disks })).toMatch(/^pending .*on c, .* 2 failures/);
    await hosts.run('apply', { disks });
    expect(moves(before, await hosts.placement('a'))).toEqual(moved);
    hosts.replicated('c');
    await hosts.run('apply', { disks });
    expect((await hosts.placement('a')).flat()).not.toContain('b:d1');
  });

  it('tell whether a disk is drained, and whether it has the only replica of a partition', async () => {
    expect(await hosts.run('disk d1', { disks: FOUR })).toMatch(/^holds\nfill [\d.]+ of about [\d.]+ GB\nshare \d+/);
    expect(await hosts.run('disk d1', { disks: FOUR, on: 'b' })).toMatch(/\nneeded$/);
    for (const host of 'ab') hosts.remove(host, 'srv/node/d1/.ismount');
    expect(await hosts.run('disk d1', { disks: FOUR })).toMatch(/^fill .*\nwait .* is not mounted$/s);
    hosts.remove('c', 'srv/node/d1/.ismount');
    expect(await hosts.run('disk d1', { disks: FOUR })).toMatch(/^only 128\n/);
  });

  it('wait until every host has refilled a replaced disk', async () => {
    const disks = [...FOUR, 'b:d2'];
    hosts.replicated('abc');
    hosts.replace('a', 'd1');
    hosts.replicated('ab');
    expect(await hosts.run('plan', { disks })).toMatch(/^pending .*a:d1 is being filled, and c has not/);
    hosts.replicated('c', 1);
    expect(await hosts.run('plan', { disks })).toMatch(/^pending .*a:d1 is being filled, and c has not/);
    hosts.replicated('c');
    expect(await hosts.run('plan', { disks })).toMatch(/^change version 2 /);
  });

  it('drop a working disk only when it is drained and empty', async () => {
    const without = { disks: FOUR.slice(1) };
    hosts.write('a', `srv/node/d1/${OBJECT}`, 'x');
    expect(await hosts.run('plan', without)).toMatch(/^refuse a:d1 .*not drained/);
    expect(await hosts.run('release', without)).toMatch(/^a:d1 is still in the rings.*exit 1$/s);
    const draining = { disks: ['a:d1!', ...without.disks] };
    await hosts.run('apply', draining);
    hosts.replicated('abc');
    expect(await hosts.run('plan', without)).toMatch(/^refuse a:d1 /);
    expect(await hosts.run('health', draining)).toMatch(/^draining d1/);
    hosts.remove('a', `srv/node/d1/${OBJECT}`);
    hosts.write('a', 'srv/node/d1/objects/auditor_status_ALL.json', '{}');
    expect(await hosts.run('health', draining)).toBe('version 2; drained: d1');
    expect(await hosts.run('plan', without)).toMatch(/^change version 3 moves nothing/);
    await hosts.run('apply', without);
    expect(await hosts.run('release', without)).toBe('');
  });

  it('drop a failed disk at once, and move nothing else with it', async () => {
    const before = await hosts.placement('a');
    hosts.remove('a', 'srv/node/d1');
    await hosts.run('apply', { disks: ['a:d2', 'b:d1', 'b:d2', 'c:d1'] });
    expect(moves(before, await hosts.placement('a'))).toEqual(before.map((disks) => Number(disks.includes('a:d1'))));
  });

  it('refuse to drop a host that still answers, or every replica of a partition', async () => {
    expect(await hosts.run('plan', { disks: ['a:d1', 'a:d2', 'b:d1'] })).toMatch(/^refuse c:d1 /);
    for (const host of 'abc') hosts.remove(host, 'srv/node/d1');
    expect(await hosts.run('plan', { disks: ['a:d2', 'b:d2', 'c:d2'] })).toMatch(/^refuse .*every replica of 128 /);
  });

  it('stay as they are while a host does not answer', async () => {
    const before = await hosts.placement('a');
    hosts.stop('c');
    expect(await hosts.run('plan', { disks: FOUR })).toBe('');
    expect(await hosts.run('plan', { disks: [...FOUR, 'b:d2'] })).toMatch(/^pending .*c does not answer/);
    hosts.remove('a', 'srv/node/d1');
    expect(await hosts.run('apply', { disks: FOUR.slice(1) })).toMatch(/no answer from c.*exit 1$/s);
    expect(await hosts.placement('a')).toEqual(before);
  });

  it('reach a host that a killed run left behind, or whose files were changed by hand', async () => {
    const disks = [...FOUR, 'b:d2'];
    copyFileSync(hosts.path('c', SIGNED), hosts.path('c', 'old'));
    await hosts.run('apply', { disks });
    copyFileSync(hosts.path('c', 'old'), hosts.path('c', SIGNED));
    hosts.write('b', 'etc/swift/object.ring.gz', 'edited');
    expect(await hosts.run('plan', { disks, on: 'c' })).toBe('change sends the current rings to b, c');
    expect(await hosts.run('plan-copy', { disks, on: 'b' })).toMatch(/^change /);
    await hosts.run('copy', { disks, on: 'b' });
    expect(await hosts.run('plan', { disks })).toBe('change sends the current rings to c');
    await hosts.run('apply', { disks, on: 'c' });
    expect(await hosts.run('plan', { disks })).toBe('');
    for (const host of 'bc') expect(await hosts.placement(host)).toEqual(await hosts.placement('a'));
  });

  it('are never built afresh over objects: they come from the disks, or from a backup', async () => {
    const backup = hosts.path('a', 'backup');
    const disks = [...FOUR, 'b:d2'];
    copyFileSync(hosts.path('a', SIGNED), `${backup}-old`);
    await hosts.run('apply', { disks });
    const newest = await hosts.placement('a');
    copyFileSync(hosts.path('a', SIGNED), backup);
    await hosts.run(`restore ${backup}-old`, { disks });
    expect(await hosts.placement('b')).toEqual(newest);
    hosts.write('b', `srv/node/d1/${OBJECT}`, 'x');
    for (const host of 'abc') hosts.remove(host, SIGNED);
    expect(await hosts.run('plan', { disks })).toBe('change sends the current rings to a, b, c');
    for (const host of 'abc') for (const disk of ['d1', 'd2']) hosts.remove(host, `srv/node/${disk}/hastack-rings`);
    expect(await hosts.run('plan', { disks })).toMatch(/^refuse no host has .* b:d1 hold objects/);
    expect(await hosts.run(`restore ${backup}`, { disks })).toBe('');
    expect(await hosts.run('plan', { disks })).toBe('');
    expect(await hosts.placement('c')).toEqual(newest);
  });

  it('are refused when two hosts have different ones of the same version', async () => {
    await hosts.start('d', 'd1', 'd2', 'd3');
    expect(await hosts.run('apply', { disks: ['d:d1', 'd:d2', 'd:d3'], on: 'd' })).toBe('');
    const disks = [...FOUR, 'd:d1'];
    expect(await hosts.run('plan', { disks })).toMatch(/^refuse a and d have different rings of version 1/);
    for (const path of [SIGNED, ...[1, 2, 3].map((n) => `srv/node/d${n}/hastack-rings`)]) hosts.remove('d', path);
    expect(await hosts.run('plan', { disks })).toMatch(/^change version 2 /);
  });

  it('take nothing from a host with another key', async () => {
    hosts.write('c', 'etc/hastack/swift-rings.key', 'other');
    expect(await hosts.run('plan', { disks: [...FOUR, 'b:d2'] })).toMatch(/^pending .*c does not answer/);
    expect(await hosts.run('plan', { disks: FOUR, on: 'c' })).toMatch(/^refuse .*belongs to another cluster/);
  });
});
