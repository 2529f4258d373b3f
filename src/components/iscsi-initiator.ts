// Who attaches volumes of LVM: Nova on the host of an instance, and Cinder when it copies one or backs it up.
// Manual: iscsid(8)
import { hostsWithRole, serviceHosts } from '../model/cluster.ts';
import { component } from '../model/component.ts';
import { volumeStore } from '../model/volume-store.ts';
import { unit } from '../resources/unit.ts';

export default component({
  id: 'iscsi-initiator',
  title: 'iSCSI initiator',
  service: 'cinder',
  roles: [],
  placedOn: (cluster) => [
    ...serviceHosts(cluster, 'cinder'),
    ...hostsWithRole(cluster, 'compute').map(({ name }) => name),
  ],
  after: ['firewall'],
  when: (cluster) => volumeStore(cluster) === 'lvm',
  packages: ['open-iscsi'],
  ownKernel: true,
  startedBy: 'host',
  steps: [{ on: 'each', resources: () => [unit('iscsid', { onChange: 'nothing' })] }],
  // The volumes of a host are gone with it: simulate/rules says so as `volume-store`.
  failure: () => [],
});
