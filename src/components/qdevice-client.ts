// What asks the quorum device for its vote, on every member of Pacemaker. corosync.conf names the device (pacemaker/corosync.ts).
// Manual: corosync-qdevice(8)
import { serviceHosts } from '../model/cluster.ts';
import { component } from '../model/component.ts';
import type { HostContext } from '../model/component.ts';
import type { Resource } from '../model/resource.ts';
import { configFile } from '../resources/config-file.ts';
import { unit } from '../resources/unit.ts';
import { nssDatabase, witnessOf } from './shared/witness.ts';

const UNIT = 'corosync-qdevice';

export default component({
  id: 'qdevice-client',
  title: 'Quorum device clients',
  service: 'qdevice',
  roles: [],
  placedOn: (cluster) => serviceHosts(cluster, 'pacemaker'),
  after: ['qdevice', 'pacemaker'],
  startedBy: 'host',
  when: (cluster) => witnessOf(cluster) !== undefined,
  packages: ['corosync-qdevice'],
  units: [`${UNIT}.service`],
  steps: [{ on: 'each', resources: hostResources }],
  health: () => [
    {
      name: 'the quorum device gives its vote',
      script: `timeout 10 corosync-qdevice-tool -s 2>&1 | sed -n 's/^State:[[:space:]]*//p' | grep . || { echo 'it does not run'; exit 1; }
timeout 10 corosync-qdevice-tool -s 2>/dev/null | grep -q '^State:[[:space:]]*Connected'`,
    },
  ],
  failure: () => [],
});

function hostResources(ctx: HostContext): readonly Resource[] {
  return [
    nssDatabase(ctx, { directory: '/etc/corosync/qdevice/net/nssdb', group: 'root', notifies: [`unit:${UNIT}`] }),
    configFile(ctx, {
      path: `/etc/default/${UNIT}`,
      format: 'env',
      tree: { '': { COROSYNC_QDEVICE_OPTIONS: `-S net_nss_qnetd_cn=${witnessOf(ctx.cluster) ?? ''}` } },
      notifies: [`unit:${UNIT}`],
    }),
    unit(UNIT),
  ];
}
