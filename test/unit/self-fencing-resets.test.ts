// What keeps a change from resetting self-fencing members. The real scripts, on a host that is a directory.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { OTHERS_KEEP_QUORUM, SBD_MEMBER } from '../../src/components/pacemaker/self-fencing.ts';
import { kindOf } from '../../src/engine/context.ts';
import type { Resource } from '../../src/model/resource.ts';
import type { DelegatedDesired } from '../../src/resources/delegated.ts';
import { resourceKinds } from '../../src/resources/registry.ts';
import { withHostsLike } from '../real/support/more-hosts.ts';
import { clusterOf, deployment } from '../support/srv1-deployment.ts';

const SPEC = readFileSync('test/real/specs/no-bmc.yaml', 'utf8');
const ON = deployment(clusterOf(SPEC)).onSrv1;
const OFF = deployment(clusterOf(SPEC.replace('instance-ha: { fencing: watchdog }', 'pacemaker: true'))).onSrv1;

const PROGRAMS = {
  '/bin/systemctl': '[ ! -e "stopped-$3" ]',
  '/bin/corosync-cmapctl': 'cat cmap',
  '/bin/corosync-quorumtool': 'cat quorum',
  '/bin/corosync-cfgtool': 'cp etc/corosync/corosync.conf loaded',
  [SBD_MEMBER]: 'case $1 in is-needed) [ -e relied-on ] ;; disable) rm "$0" ;; esac',
};

function host(files: Readonly<Record<string, string>>) {
  const root = mkdtempSync(join(tmpdir(), 'hastack-resets-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const programs = Object.entries(PROGRAMS).map(([path, text]) => [path, `#!/bin/sh\n${text}\n`] as const);
  for (const [path, content] of [...programs, ...Object.entries(files)]) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), content, { mode: 0o755 });
  }
  const run = (text: string) => {
    const input = `PATH=${root}/bin:$PATH\n${text.replaceAll(/\/(etc|usr\/local|var)\//g, `${root}$&`)}`;
    const { status, stdout, stderr } = spawnSync('/bin/sh', ['-c', input], { cwd: root, encoding: 'utf8' });
    return { status, stderr, stdout: stdout.replaceAll(root, '') };
  };
  return {
    run,
    text: (path: string) => readFileSync(join(root, path), 'utf8'),
    remove: (path: string) => rmSync(join(root, path)),
  };
}

describe('turning it off', () => {
  const LATE_JOIN = '/etc/systemd/system/corosync.service.d/hastack-late-join.conf';
  const IDS = ['file:/etc/corosync/corosync.conf', `file:${LATE_JOIN}`, 'run:corosync-reload', 'run:no-sbd'];
  const owned = { owner: String(userInfo().uid), group: String(userInfo().gid) };

  /** Returns what it changed. It is killed after `most` changes. */
  function apply({ run }: ReturnType<typeof host>, resources: readonly Resource[], most = Infinity): readonly string[] {
    const changed: string[] = [];
    for (const resource of resources.filter(({ id }) => IDS.includes(id))) {
      const [kind, desired] = [kindOf(resourceKinds, resource.kind), { ...(resource.desired as object), ...owned }];
      const [reading = expect.unreachable()] = kind.parse(run(kind.read([desired]).text).stdout, [desired]);
      const difference = kind.diff(desired, reading);
      if (difference === undefined || changed.length >= most) continue;
      expect(run(`set -e\n${kind.apply(desired, reading, difference).text}`)).toMatchObject({ status: 0 });
      changed.push(resource.id);
    }
    return changed;
  }

  it.each([1, 2, 3, 4])('keeps the long timeouts until sbd is gone, with a kill after %i changes', (most) => {
    const srv1 = host({ 'relied-on': '' });
    const timeouts = (): readonly string[] => [srv1.text('loaded'), srv1.text(LATE_JOIN)];
    apply(srv1, ON);
    const long = timeouts();
    apply(srv1, OFF);
    expect([timeouts(), apply(srv1, OFF)]).toEqual([long, []]);

    srv1.remove('relied-on');
    expect(apply(srv1, OFF, most)[0]).toBe('run:no-sbd');
    expect(apply(srv1, OFF)).toHaveLength(IDS.length - most);
    expect(timeouts()).toEqual([expect.not.stringContaining('token'), expect.stringContaining('wait-after-boot 14')]);
    expect(apply(srv1, OFF)).toEqual([]);
  });

  it('writes other changes of corosync.conf meanwhile', () => {
    const srv1 = host({ 'relied-on': '' });
    apply(srv1, OFF);
    expect(srv1.text('loaded')).toMatch(/token: 9000[^]*name: srv3/);
  });
});

describe('a new node list', () => {
  /** `running`: the end of each member's address in the running Corosync. The spec has 11, 12 and 13. */
  function cmap(running: readonly number[], ...down: readonly number[]): string {
    const node = (end: number, index: number): string => `nodelist.node.${index}.name (str) = srv${index + 1}
nodelist.node.${index}.nodeid (u32) = ${end}
nodelist.node.${index}.ring0_addr (str) = 10.10.1.${end}
nodelist.node.${index}.ring1_addr (str) = 10.10.1.11
runtime.members.${end}.status (str) = ${down.includes(end) ? 'left' : 'joined'}\n`;
    return running.map(node).join('');
  }
  const refusal = (srv1: ReturnType<typeof host>, resources: readonly Resource[]): string => {
    const guard = resources.find(({ id }) => id === 'sbd:corosync-address')?.desired as DelegatedDesired;
    const { status, stdout, stderr } = srv1.run(guard.plan);
    expect([status, stderr]).toEqual([0, '']);
    return stdout;
  };
  const MOVES = /^refuse Corosync on srv1 would move to 10.10.1.11,/;

  it.each([
    ['none', { cmap: cmap([11, 12, 13]) }, /^$/],
    ['none, without quorum', { cmap: cmap([11, 12, 13], 12, 13) }, /^$/],
    ['this host', { cmap: cmap([111, 12, 13]) }, MOVES],
    ['this host, whose Pacemaker apply would start', { cmap: cmap([21, 12, 13]), 'stopped-pacemaker': '' }, MOVES],
    ['all, with Corosync stopped', { cmap: cmap([21, 22, 23]), 'stopped-corosync': '' }, /^$/],
    ['both others', { cmap: cmap([11, 22, 23]) }, /^refuse .* on srv2, srv3, so srv1 would lose quorum.*\nhint /],
    ['one other', { cmap: cmap([11, 12, 23], 23) }, /^$/],
    ['one other, with the third down', { cmap: cmap([11, 12, 23], 12) }, /^refuse .* on srv3, so srv1/],
    ['one other, while a fourth leaves', { cmap: cmap([11, 12, 23, 14]) }, /^refuse .* on srv3, so srv1/],
  ])('that moves %s', (_name, files, says) => {
    expect(refusal(host(files), ON)).toMatch(says);
  });

  it.each([
    ['two that run', cmap([11, 12]), /^$/],
    ['two, of which one is down', cmap([11, 12], 12), /^refuse .* no majority of 3 /],
    ['one', cmap([11]), /^refuse .* no majority of 3 /],
  ])('that grows to three from %s', (_name, running, says) => {
    expect(refusal(host({ cmap: running }), ON)).toMatch(says);
  });

  it('that grows to four needs all three, since half is no majority', () => {
    const four = deployment(clusterOf(withHostsLike(SPEC, 'srv3', [5]))).onSrv1;
    expect(refusal(host({ cmap: cmap([11, 12, 13]) }), four)).toBe('');
    expect(refusal(host({ cmap: cmap([11, 12, 13], 13) }), four)).toMatch(/^refuse .* no majority of 4 /);
  });

  it.each([
    ['moves', cmap([11, 22, 23])],
    ['adds', cmap([11])],
  ])('that %s two members is refused until sbd is gone', (_name, running) => {
    const srv1 = host({ cmap: running });
    expect(refusal(srv1, OFF)).toMatch(/^refuse /);
    srv1.remove(SBD_MEMBER);
    expect(refusal(srv1, OFF)).toBe('');
  });
});

describe('a member whose Pacemaker runs', () => {
  const votes = (total: number, quorum: string) => ({
    quorum: `Quorum information\nQuorum provider:  corosync_votequorum\nTotal votes:      ${total}\nQuorum:           ${quorum}\n`,
  });

  it.each([
    [votes(3, '2  '), /^$/],
    [votes(4, '3  '), /^$/],
    [votes(1, '2 Activity blocked'), /^$/],
    [{ 'stopped-corosync': '' }, /^$/],
    [votes(2, '2  '), /would lose quorum/],
    [{ quorum: '' }, /does not report/],
  ])('is judged by %j', (files, says) => {
    const { status, stderr } = host(files).run(OTHERS_KEEP_QUORUM.text);
    expect([stderr, status]).toEqual([expect.stringMatching(says), stderr === '' ? 0 : 1]);
  });

  it('may always go without sbd', () => {
    const srv1 = host(votes(2, '2'));
    srv1.remove(SBD_MEMBER);
    expect(srv1.run(OTHERS_KEEP_QUORUM.text).status).toBe(0);
  });
});
