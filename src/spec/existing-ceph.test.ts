// An existing Ceph by its files: what is taken from them, and what check says about bad ones, at which line.
import { describe, expect, it } from 'vitest';
import { CEPH_CONF, CEPH_FILES, cephKey, keyring } from '../../test/support/existing-ceph.ts';
import { GOOD } from '../../test/support/spec-rules.ts';
import { checkSpec, requireCluster } from './check.ts';
import { readExistingCeph } from './existing-ceph.ts';
import { layTwinProfile } from './twin-profile.ts';

const CLOUD = GOOD.replace(
  'hosts:\n',
  'hosts:\n  cmp1: { roles: [compute], addresses: { management: 10.1.0.21, data: 10.2.0.21 } }\n',
)
  .replace('{ survives: [host, rack], within: 5s }', '{ survives: [process], within: 60s }')
  .replace('  keystone: {', '  etcd: true\n  ceph:\n    existing:\n      config: ceph/ceph.conf\n  keystone: {');

/** `line: severity: message` of the rule. */
function said(files: Readonly<Record<string, string | undefined>> = {}, more = ''): readonly string[] {
  const text = CLOUD.replace('      config: ceph/ceph.conf\n', `      config: ceph/ceph.conf\n${more}`);
  const changed = new Map<string, string | undefined>([...CEPH_FILES, ...Object.entries(files)]);
  const { findings } = checkSpec(text, 'cluster.yaml', changed);
  const lines = text.split('\n');
  return findings
    .filter(({ severity }) => severity !== 'info')
    .map(({ at, severity, message }) => `${(lines[(at.line ?? 0) - 1] ?? '').trim()} | ${severity}: ${message}`);
}

describe('files of an existing Ceph', () => {
  it('say how its clients come in', () => {
    expect(said()).toEqual([]);
    const cluster = requireCluster(checkSpec(CLOUD, 'cluster.yaml', CEPH_FILES));
    if (cluster.existingCeph === undefined) throw new Error('no existing Ceph');
    const { access, keys } = readExistingCeph(cluster, cluster.existingCeph, (path) => CEPH_FILES.get(path));
    expect(access).toMatchObject({
      fsid: 'a7f64266-0894-4f1e-a635-d0aeaca0e993',
      users: { glance: 'glance', cinder: 'cinder', 'cinder-backup': 'cinder-backup', nova: 'cinder' },
    });
    expect([...keys.keys()]).toEqual(['glance', 'cinder', 'cinder-backup']);
  });

  it.each<readonly [string, Readonly<Record<string, string | undefined>>, RegExp]>([
    ['no ceph.conf', { 'ceph/ceph.conf': undefined }, /^config: .* There is no ceph\/ceph\.conf/],
    ['no fsid', { 'ceph/ceph.conf': CEPH_CONF.replace('fsid', 'x') }, /^config: .* has no fsid under \[global\]/],
    ['no monitors', { 'ceph/ceph.conf': CEPH_CONF.replace('mon_host', 'x') }, /^config: .* has no mon_host/],
    ['a torn line', { 'ceph/ceph.conf': `${CEPH_CONF}oops\n` }, /^config: .* ceph\/ceph\.conf:8:1: /],
    [
      'no keyring',
      { 'ceph/ceph.client.glance.keyring': undefined },
      /^existing: .* The keyring of Glance is missing: there is no ceph\/ceph\.client\.glance\.keyring/,
    ],
    [
      'a key that was cut off',
      { 'ceph/ceph.client.cinder.keyring': keyring('client.cinder', cephKey(7).slice(4)) },
      /ceph\.client\.cinder\.keyring:1: client\.cinder has no key that is whole/,
    ],
    ['a daemon', { 'ceph/ceph.client.glance.keyring': keyring('osd.3') }, /the key of no client, but of osd\.3/],
    [
      'several others',
      { 'ceph/ceph.client.glance.keyring': keyring('client.a') + keyring('client.b') },
      /the keys of client\.a and client\.b, and none of client\.glance/,
    ],
    [
      'the administrator',
      { 'ceph/ceph.client.glance.keyring': keyring('client.admin') },
      /warning: .*Glance would come as client\.admin, who may do everything/,
    ],
    [
      'the user of another service',
      { 'ceph/ceph.client.glance.keyring': keyring('client.cinder') },
      /warning: .*Glance would come as client\.cinder, who has other pools/,
    ],
  ])('%s: told', (_name, files, expected) => {
    expect(said(files)).toEqual([expect.stringMatching(expected)]);
  });

  it('are pointed at where the spec names them, and options of a deployed Ceph are idle', () => {
    expect(said({}, '      keyrings: { nova: ceph/nova }\n')).toEqual([
      'keyrings: { nova: ceph/nova } | critical: The keyring of Nova is missing: there is no ceph/nova.',
    ]);
    expect(said({}, '    fileSize: 8G\n')).toEqual([
      'fileSize: 8G | warning: 1 option without effect beside an existing Ceph: fileSize.',
    ]);
  });
});

it('gives twins a Ceph of their own', () => {
  const { cluster, differences } = layTwinProfile(requireCluster(checkSpec(CLOUD, 'cluster.yaml')), {});
  expect(cluster.existingCeph).toBeUndefined();
  expect(cluster.services['ceph']).toMatchObject({
    hosts: ['ctl1', 'ctl2', 'ctl3'],
    devices: ['/var/lib/ceph/osd.img'],
  });
  expect(differences.map(({ option }) => option)).toContain('services.ceph.existing');
});

it("leaves the operator's ceph.conf alone with a tuning profile", () => {
  const tuned = (text: string) => checkSpec(`${text}tuning: vdi\n`, 'cluster.yaml', CEPH_FILES).cluster?.overrides.all;
  expect(tuned(GOOD)).toHaveProperty(['ceph.conf', 'client.cinder']);
  expect(tuned(CLOUD)).toHaveProperty(['nova.conf']);
  expect(tuned(CLOUD)).not.toHaveProperty(['ceph.conf']);
});
