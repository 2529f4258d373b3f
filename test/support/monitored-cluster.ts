// A cluster with everything that an alert can be about.
import type { Cluster } from '../../src/model/cluster.ts';
import { COMPONENTS } from '../../src/components/registry.gen.ts';
import type { ClusterContext } from '../../src/model/component.ts';
import { clusterContext } from '../../src/run/context.ts';
import { clusterComponents } from '../../src/run/desired.ts';
import { fakeIdentity } from './fake-identity.ts';
import { withAcme } from './sample-acme.ts';
import { withBackups } from './sample-backups.ts';
import { cloudCluster } from './sample-cluster.ts';

const CONTROLLERS = { hosts: ['ctl1', 'ctl2', 'ctl3'] };
const PAIR = { hosts: ['ctl1', 'ctl2'] };

export function monitoredCluster(): Cluster {
  const sample = cloudCluster();
  const { services } = sample;
  return {
    ...sample,
    services: {
      ...services,
      galera: CONTROLLERS,
      pacemaker: CONTROLLERS,
      'instance-ha': CONTROLLERS,
      ceph: { ...services['ceph'], metrics: true },
      exporters: { hosts: sample.hosts.map(({ name }) => name) },
      monitoring: CONTROLLERS,
    },
    alertReceivers: { webhook: 'https://chat.example.org/hook', heartbeat: 'https://alive.example.org/1' },
  };
}

/** No spec gives Galera and a mirror at once, but every alert is about one of them, or about desktops, Swift, Valkey or Octavia. */
function withMirror(cluster: Cluster): Cluster {
  const more = { drbd: PAIR, mariadb: PAIR, desktops: CONTROLLERS, swift: { ...CONTROLLERS, devices: ['/dev/sdc'] } };
  return { ...cluster, services: { ...cluster.services, ...more, valkey: CONTROLLERS, octavia: CONTROLLERS } };
}

export function monitoredContext(cluster = withBackups(withAcme(withMirror(monitoredCluster())))): ClusterContext {
  const deployed = clusterComponents(cluster, COMPONENTS);
  return clusterContext({ cluster, deployed, identity: fakeIdentity(cluster, deployed) });
}
