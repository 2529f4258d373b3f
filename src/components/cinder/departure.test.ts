// Removing a host whose volumes, backups or images are not in Ceph. Scripts run under a real shell, on a directory for each host.
import { readFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { fakeIdentity } from '../../../test/support/fake-identity.ts';
import { stubHost } from '../../../test/support/stub-host.ts';
import { leaversOf } from '../../operations/remove/departures.ts';
import { clusterContext } from '../../run/context.ts';
import { clusterComponents } from '../../run/desired.ts';
import { checkSpec, requireResolved } from '../../spec/check.ts';
import { withoutHost } from '../../spec/without-host.ts';
import { COMPONENTS } from '../registry.gen.ts';
import { schedulerEnvironment } from './backups.ts';

const SPEC = readFileSync('test/real/specs/local-storage.yaml', 'utf8');
const IMAGES = '/var/lib/glance/images';
const BACKUPS = '/var/lib/cinder/backup';
const clusterOf = (text: string) => requireResolved(checkSpec(text, 'cluster.yaml'));

function drainsOf(text: string, host: string, isOff = false) {
  const [cluster, after] = [clusterOf(text), clusterOf(withoutHost(text, host).text)];
  const before = clusterComponents(cluster, COMPONENTS);
  const ctx = clusterContext({ cluster, deployed: before, identity: fakeIdentity(cluster, before) });
  return leaversOf({ host, isOff, ctx, before, after: clusterComponents(after, COMPONENTS), cluster: after })
    .filter(({ component }) => component === 'cinder' || component === 'glance')
    .flatMap(({ tasks }) => tasks.filter(({ stage }) => stage === 'drain'));
}

interface Case {
  /** Shell commands, by host. */
  readonly disks?: Readonly<Record<string, string>>;
  readonly rows?: string;
  readonly spec?: string;
}

/** The refusals and scripts with which the drain of sto2 begins. */
function drained({ disks = {}, rows = '', spec = SPEC }: Case): readonly string[] {
  return drainsOf(spec, 'sto2').flatMap(({ work }) => {
    const views = work.hosts.map((name) => {
      const host = stubHost({ [IMAGES]: 'images', [BACKUPS]: 'backup', '/mnt/nas': 'nas' });
      onTestFinished(() => host.remove());
      host.stub('mariadb', `printf '${rows}'`);
      host.run(disks[name] ?? '');
      const { code, stdout } = host.run(work.read(name).text);
      return code === 0
        ? ({ host: name, read: true, view: work.parse(name, stdout.toString()) } as const)
        : ({ host: name, read: false, reason: 'failed', power: 'unknown' } as const);
    });
    const decision = work.decide(views, { without: [], waited: 100 });
    if (decision.kind === 'nothing-to-do') return [];
    return [decision.kind === 'steps' ? decision.steps[0].script.text : decision.reason.replace(/"\/.*host-\w+/, '"')];
  });
}

describe('a Cinder host', () => {
  it('is disabled before its volumes are counted', () => {
    const rows = 'enabled\\tsto2@lvm\\t7\\nenabled\\tsto2\\t9\\nenabled\\tsto1@lvm\\t3\\nown\\tsto2@lvm#lvm\\t1\\n';
    expect(drained({ rows })).toEqual([
      expect.stringMatching(/SET disabled = 1.* WHERE id IN \(7, 9\)/),
      'only sto2 can serve 1 volume',
    ]);
  });

  it('stays while it has the files of a backup that Cinder assigns to another host', () => {
    const backup = `mkdir -p ${BACKUPS}/ab/cd; echo data >${BACKUPS}/ab/cd/volume_1`;
    expect(drained({ disks: { sto2: backup }, rows: 'backups\\tsto1\\t1\\n' })).toEqual([
      'only sto2 has 1 file of volume backups, such as "/backup/ab/cd/volume_1"',
    ]);
    expect(drained({ disks: { sto2: backup, sto1: backup } })).toEqual([]);
  });

  it('is held by backups in a directory from config: unless that is shared', () => {
    const [rows, backup] = ['backups\\tsto2\\t1\\n', 'echo data >/mnt/nas/volume_1'];
    const spec = `${SPEC}config: { cinder.conf: { DEFAULT: { backup_posix_path: /mnt/nas } } }\n`;
    expect(drained({ rows })).toEqual(['only sto2 can serve 1 volume backup']);
    expect(drained({ rows, spec, disks: { sto2: backup } })).toEqual([expect.stringContaining('/nas/volume_1')]);
    expect(drained({ rows, spec, disks: { sto2: backup, sto1: backup } })).toEqual([]);
  });

  it('is not asked for its files when it is off', () => {
    expect(drainsOf(SPEC, 'sto2', true).flatMap(({ work }) => work.hosts)).not.toContain('sto2');
  });
});

describe('a host from which the spec has taken', () => {
  it('Cinder stays while it has volumes', () => {
    const spec = SPEC.replace('hosts: [sto1, sto2]', 'hosts: [sto1]');
    expect(drained({ spec, rows: 'own\\tsto2@lvm#lvm\\t2\\n' })).toEqual(['only sto2 can serve 2 volumes']);
  });

  it('Cinder stays while Cinder still runs there', () => {
    const [spec, rows] = [SPEC.replace('hosts: [sto1, sto2]', 'hosts: [sto1]'), 'up\\tsto2@lvm\\t7\\n'];
    expect([drained({ spec, rows }), drained({ rows })]).toEqual([[expect.stringMatching(/^Cinder still runs/)], []]);
  });

  it.each([
    ['none', ':', 1],
    ['an interrupted copy', `echo da >${IMAGES}/3f2a`, 1],
    ['a misplaced copy', `mkdir ${IMAGES}/images; echo data >${IMAGES}/images/3f2a`, 1],
    ['a complete copy', `echo data >${IMAGES}/3f2a`, 0],
  ])('Glance, whose new host has %s of its image', (_case, srv1, refusals) => {
    expect(drained({ disks: { sto2: `echo data >${IMAGES}/3f2a`, srv1 } })).toEqual(
      Array.from({ length: refusals }, () => 'only sto2 has 1 file of images, such as "/images/3f2a"'),
    );
  });

  it('Glance stays while its disk cannot be read', () => {
    const sto2 = `printf '#!/bin/sh\\nexit 1' >${IMAGES}/../bin/find; chmod +x ${IMAGES}/../bin/find`;
    expect(drained({ disks: { sto2 } })).toContain('glance: failed');
  });
});

it('new backups follow their volumes, unless backend_host gives those another name', () => {
  const renamed = `${SPEC}config: { cinder.conf: { lvm: { backend_host: array } } }\n`;
  expect([SPEC, renamed].map((text) => schedulerEnvironment(clusterOf(text)))).toEqual([
    {},
    { Environment: 'OS_DEFAULT__BACKUP_USE_SAME_HOST=false' },
  ]);
});
