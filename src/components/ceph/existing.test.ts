// An existing Ceph as its clients meet it: what stands on their hosts, and what the program that asks it prints. The
// library of Ceph's clients is played by a module that answers as Ceph 16 did.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { CEPH_FILES } from '../../../test/support/existing-ceph.ts';
import { cloudCluster } from '../../../test/support/sample-cluster.ts';
import { hostContext } from '../../run/context.ts';
import { clusterComponents, desiredState } from '../../run/desired.ts';
import { NO_RENEWAL, keptIdentity } from '../../run/identity/identity.ts';
import type { FileDesired } from '../../resources/file.ts';
import { readExistingCeph } from '../../spec/existing-ceph.ts';
import { COMPONENTS } from '../registry.gen.ts';
import { askCeph, opensScript, parseAnswers } from './existing.ts';

const POOLS = { volumes: 'fast', vms: 'vms', images: 'images', backups: 'backups' };
const ceph = { config: 'ceph/ceph.conf', keyrings: {}, pools: POOLS };
const base = cloudCluster();
const hosts = base.hosts.map((host) =>
  host.name === 'ctl1' ? { ...host, roles: [...host.roles, 'compute' as const] } : host,
);
const without = { ...base, hosts, services: { ...base.services, ceph: { hosts: [] } }, existingCeph: ceph };
const { access, keys } = readExistingCeph(without, ceph, (path) => CEPH_FILES.get(path));
const cluster = { ...without, existingCeph: { ...ceph, ...(access === undefined ? {} : { access }) } };
const deployed = clusterComponents(cluster, COMPONENTS);
const identity = keptIdentity({ cluster, deployed, cephKeys: keys, clock: { now: () => 0 }, renew: NO_RENEWAL });

describe('hosts with services that come to an existing Ceph', () => {
  const state = desiredState(cluster, deployed, identity);
  const filesOf = (host: string): readonly FileDesired[] =>
    state.components.flatMap(({ steps }) =>
      steps.flatMap((step) =>
        (step.on === 'each' ? (step.resources.get(host) ?? []) : []).flatMap(({ kind, desired }) =>
          kind === 'file' ? [desired as FileDesired] : [],
        ),
      ),
    );

  it('run none of its daemons', () => {
    const ids = state.components.map(({ id }) => id);
    expect(ids.filter((id) => id.startsWith('ceph'))).toEqual(['ceph-client']);
  });

  it('have its ceph.conf, and its names of users and pools', async () => {
    const shown = /\/(ceph|cinder|glance-api|nova-compute)\.conf$|libvirt-ceph.*xml$/;
    const files = filesOf('ctl1').filter(({ path }) => shown.test(path));
    expect(files.map(({ path }) => path)).toHaveLength(5);
    for (const file of files) {
      if (file.type !== 'file') continue;
      await expect(file.content).toMatchFileSnapshot(`../__golden__/existing-ceph${file.path}`);
    }
  });

  it('have a keyring for each service that reads one', () => {
    const keyrings = (host: string) =>
      filesOf(host).flatMap((file) =>
        file.type === 'file' && file.path.endsWith('keyring') ? [`${file.path} ${file.mode} ${file.group}`] : [],
      );
    expect(keyrings('ctl1')).toEqual([
      '/etc/ceph/ceph.client.glance.keyring 0640 glance',
      '/etc/ceph/ceph.client.cinder.keyring 0640 cinder',
      '/etc/ceph/ceph.client.cinder-backup.keyring 0640 cinder',
      '/etc/ceph/ceph.client.cinder.nova.keyring 0640 nova',
    ]);
    expect(keyrings('cmp1')).toEqual(['/etc/ceph/ceph.client.cinder.keyring 0640 nova']);
  });
});

const folder = mkdtempSync(join(tmpdir(), 'hastack-rados-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Pools by user: `None` is one that the user may not read. A user without an entry is refused. */
const RADOS = `import json, os
class Error(Exception):
    errno = 0
class ObjectNotFound(Error):
    errno = 2
def failed(errno):
    error = Error(); error.errno = errno; return error
class Pool:
    def __init__(self, open): self.open = open
    def __enter__(self): return self
    def __exit__(self, *rest): pass
    def stat(self, name): raise ObjectNotFound() if self.open else failed(1)
class Rados:
    def __init__(self, rados_id, conffile, conf):
        self.all = json.loads(os.environ["POOLS"]); self.user = rados_id
        if "key" in conf: assert open(conffile).read() == "[global]\\n", "the text of ceph.conf"
    def __enter__(self):
        if self.user not in self.all: raise failed(13)
        if self.all[self.user] is None: raise failed(110)
        return self
    def __exit__(self, *rest): pass
    def list_pools(self): return list(self.all[self.user])
    def open_ioctx(self, pool): return Pool(self.all[self.user][pool])
`;

function run(script: string, pools: object) {
  writeFileSync(join(folder, 'rados.py'), RADOS);
  const env = { ...process.env, PYTHONPATH: folder, POOLS: JSON.stringify(pools), PYTHONDONTWRITEBYTECODE: '1' };
  const { status, stdout, stderr } = spawnSync('sh', { input: script, encoding: 'utf8', env });
  return { status, stdout: stdout.trim(), stderr };
}

describe('asking an existing Ceph', () => {
  it('tells a refused key, pools that are missing or closed, and silence', () => {
    const clients = ['glance', 'nobody', 'away', 'later'].map((user) => ({
      user,
      key: 'k',
      pools: ['images', 'vms', 'x'],
    }));
    const { stdout, stderr } = run(askCeph({ clients, conf: '[global]\n', monitors: '10.9.0.1' }), {
      glance: { images: true, vms: false },
      away: null,
    });
    expect([parseAnswers(stdout), stderr]).toEqual([
      [
        { user: 'glance', state: 'opens' },
        { user: 'glance', state: 'ready', pool: 'images' },
        { user: 'glance', state: 'closed', pool: 'vms' },
        { user: 'glance', state: 'missing', pool: 'x' },
        { user: 'nobody', state: 'refused' },
        { user: 'away', state: 'silent' },
      ],
      '',
    ]);
  });

  it('is a check of each host that comes to it', () => {
    const host = cluster.hosts.find(({ name }) => name === 'cmp1');
    if (host === undefined) throw new Error('no cmp1');
    const script = opensScript(hostContext({ cluster, deployed, identity }, host));
    const all = { vms: true, fast: true, images: true };
    expect(run(script, { cinder: all })).toEqual({ status: 0, stdout: '3 pools', stderr: '' });
    expect(run(script, { cinder: { ...all, vms: false } })).toMatchObject({ status: 1, stdout: 'cinder: closed vms' });
  });
});
