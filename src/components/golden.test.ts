// The rendered files of a controller and a compute host, reviewed as files: a change of what hastack writes shows as
// a diff here.
import { describe, expect, it } from 'vitest';
import { fakeIdentity } from '../../test/support/fake-identity.ts';
import { withBackups } from '../../test/support/sample-backups.ts';
import { cloudCluster, sampleCluster } from '../../test/support/sample-cluster.ts';
import { clusterComponents, desiredState } from '../run/desired.ts';
import type { FileDesired } from '../resources/file.ts';
import { COMPONENTS } from './registry.gen.ts';

const identity = sampleCluster();
const shown = new Set(clusterComponents(identity, COMPONENTS).map(({ component }) => component.id));

const AGENTS = cloudCluster({ services: { ...cloudCluster().services, neutron: { backend: 'ovs' } } });

const CONTROLLERS = ['ctl1', 'ctl2', 'ctl3'];
const MONITORED = sampleCluster({
  services: {
    ...sampleCluster().services,
    galera: { hosts: CONTROLLERS },
    exporters: { hosts: CONTROLLERS },
    monitoring: {},
  },
  alertReceivers: {
    mail: {
      to: ['ops@example.org'],
      from: 'cloud@example.org',
      server: 'mail.example.org:587',
      user: 'cloud',
      password: 'mail.password',
      tls: true,
    },
    webhook: 'https://chat.example.org/hooks/secret:webhook',
    heartbeat: 'https://alive.example.org/secret:heartbeat',
  },
});

const SWIFT = sampleCluster({
  services: { ...sampleCluster().services, swift: { hosts: CONTROLLERS, devices: ['/dev/sdb', '/srv/objects'] } },
});

const RADOSGW = sampleCluster({
  services: { ...sampleCluster().services, ceph: { hosts: CONTROLLERS, devices: ['/dev/sdb'] }, radosgw: {} },
});

const TELEMETRY = cloudCluster({
  services: {
    ...cloudCluster().services,
    galera: { hosts: CONTROLLERS },
    valkey: {},
    gnocchi: {},
    ceilometer: {},
    aodh: {},
  },
});

const OCTAVIA = cloudCluster({ services: { ...cloudCluster().services, octavia: {} } });

const AMPHORA = cloudCluster({
  services: { ...cloudCluster().services, etcd: {}, octavia: { hosts: CONTROLLERS, amphora: true } },
});

const UNIVERSITY = cloudCluster({
  services: { ...cloudCluster().services, barbican: {}, keystone: { hosts: ['ctl1'] } },
  oidc: {
    domain: 'campus',
    label: 'Campus login',
    issuer: 'https://login.example.org',
    clientId: 'cloud',
    clientSecretFile: 'oidc.secret',
    scopes: ['openid', 'profile'],
    userClaim: 'preferred_username',
    groupsClaim: 'groups',
    credentialDays: 7,
  },
});

const LOGS = sampleCluster({ services: { ...sampleCluster().services, logs: { hosts: CONTROLLERS } } });

const CASES = [
  { name: 'ctl1', host: 'ctl1', folder: '', cluster: identity, wanted: () => true },
  // What a cloud has beyond an identity service, and what its endpoints make of the balancer.
  { name: 'ctl1 of a cloud', host: 'ctl1', folder: 'cloud/', cluster: cloudCluster(), wanted: isNew },
  { name: 'cmp1 of a cloud', host: 'cmp1', folder: 'compute/', cluster: cloudCluster(), wanted: isNew },
  { name: 'ctl1 with monitoring', host: 'ctl1', folder: 'monitoring/', cluster: MONITORED, wanted: ofMonitoring },
  { name: 'ctl1 with Neutron agents', host: 'ctl1', folder: 'ovs/ctl1/', cluster: AGENTS, wanted: ofNeutron },
  { name: 'cmp1 with Neutron agents', host: 'cmp1', folder: 'ovs/cmp1/', cluster: AGENTS, wanted: ofNeutron },
  { name: 'ctl1 with Swift', host: 'ctl1', folder: 'swift/', cluster: SWIFT, wanted: ofSwift },
  { name: 'ctl1 with the RADOS Gateway', host: 'ctl1', folder: 'radosgw/', cluster: RADOSGW, wanted: ofRadosgw },
  { name: 'ctl1 with telemetry', host: 'ctl1', folder: 'telemetry/', cluster: TELEMETRY, wanted: ofTelemetry },
  { name: 'cmp1 with telemetry', host: 'cmp1', folder: 'telemetry/', cluster: TELEMETRY, wanted: ofTelemetry },
  { name: 'ctl2 with Octavia', host: 'ctl2', folder: '', cluster: OCTAVIA, wanted: ofOctavia },
  { name: 'ctl1 with amphorae', host: 'ctl1', folder: 'amphora/', cluster: AMPHORA, wanted: ofAmphora },
  { name: 'ctl1 with central logs', host: 'ctl1', folder: 'logs/', cluster: LOGS, wanted: ofLogs },
  {
    name: 'ctl1 with Barbican and single sign-on',
    host: 'ctl1',
    folder: 'university/',
    cluster: UNIVERSITY,
    wanted: ofUniversity,
  },
  {
    name: 'ctl1 with backups',
    host: 'ctl1',
    folder: 'backups/',
    cluster: withBackups(cloudCluster()),
    wanted: ofBackups,
  },
];

function ofBackups(component: string, path: string): boolean {
  return component.startsWith('backup') && path.startsWith('/etc/') && !path.endsWith('_key');
}

function ofUniversity(component: string, path: string): boolean {
  return ['barbican', 'sso'].includes(component) && path.startsWith('/etc/');
}

function ofLogs(component: string, path: string): boolean {
  return component.startsWith('log') && path.startsWith('/etc/');
}

function ofAmphora(component: string, path: string): boolean {
  return path.endsWith('/octavia.conf') || (component === 'amphora' && /^\/etc\/(?!hastack\/tls)/.test(path));
}

function ofOctavia(component: string, path: string): boolean {
  return component === 'octavia' && path.startsWith('/etc/');
}

function ofNeutron(component: string): boolean {
  return component.startsWith('neutron');
}

/** The files of swift-rings are its programs, copied as they are. */
function ofSwift(component: string): boolean {
  return isNew(component) && component !== 'swift-rings';
}

function ofRadosgw(component: string): boolean {
  return component === 'radosgw' || component === 'haproxy';
}

/** Without the programs, which are copied as they are. */
function ofTelemetry(component: string, path: string): boolean {
  return /^(?:valkey|gnocchi|ceilometer|aodh|usage)/.test(component) && path.startsWith('/etc/');
}

function ofMonitoring(component: string): boolean {
  return isNew(component) || component === 'rabbitmq';
}

function isNew(component: string): boolean {
  return !shown.has(component) || component === 'haproxy';
}

describe.each(CASES)('rendered files of $name', ({ host, folder, cluster, wanted }) => {
  const deployed = clusterComponents(cluster, COMPONENTS);
  const state = desiredState(cluster, deployed, fakeIdentity(cluster, deployed));
  const resources = state.components.flatMap((component) =>
    component.steps.flatMap((step) =>
      step.on === 'each'
        ? (step.resources.get(host) ?? []).map((resource) => ({ component: component.id, resource }))
        : [],
    ),
  );
  const files = resources.flatMap(({ component, resource }) =>
    resource.kind === 'file' ? [{ component, desired: resource.desired as FileDesired }] : [],
  );

  it('are the golden ones', async () => {
    for (const { component, desired } of files) {
      if (desired.type !== 'file' || desired.secret || !wanted(component, desired.path)) continue;
      // Copies of oslo/tenant_limits.
      if (/_limits\/\w+\.py$/.test(desired.path)) continue;
      await expect(desired.content).toMatchFileSnapshot(`./__golden__/${folder}${component}${desired.path}`);
    }
  });

  it('keep secrets out of files that everybody may read', () => {
    const open = files.filter(
      ({ desired }) => desired.type === 'file' && /[4-7]$/.test(desired.mode) && desired.content.includes('secret:'),
    );
    expect(open.map(({ desired }) => desired.path)).toEqual([]);
  });

  it('have every resource once', () => {
    const ids = resources.map(({ resource }) => resource.id);
    expect(ids.length).toBeGreaterThan(15);
    expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
  });

  it('give a directory for locks to whoever shares the names of its queues', () => {
    const directories = new Set(files.flatMap(({ desired }) => (desired.type === 'directory' ? [desired.path] : [])));
    const sharing = files.flatMap(({ desired }) =>
      desired.type === 'file' && desired.content.includes('use_queue_manager = true') ? [desired] : [],
    );
    const without = sharing.filter(
      ({ content }) => !directories.has(/^lock_path = (.*)$/m.exec(content)?.[1] ?? 'nowhere'),
    );
    expect(without.map(({ path }) => path)).toEqual([]);
  });

  it('bind no service to every address', () => {
    const everywhere = files.filter(
      ({ desired }) => desired.type === 'file' && /0\.0\.0\.0|\bbind \*|:::/.test(desired.content),
    );
    expect(everywhere.map(({ desired }) => desired.path)).toEqual([]);
  });
});
