// What Pacemaker and Corosync say of the cluster, for Prometheus.
// Manual: https://github.com/ClusterLabs/ha_cluster_exporter/blob/main/doc/metrics.md
import { isMeasured, serviceHosts } from '../model/cluster.ts';
import { component } from '../model/component.ts';
import type { HostContext } from '../model/component.ts';
import type { Resource } from '../model/resource.ts';
import { configFile } from '../resources/config-file.ts';
import { unit } from '../resources/unit.ts';

const PORT = 9664;
const UNIT = 'ha_cluster_exporter';

export default component({
  id: 'hacluster-exporter',
  title: 'Pacemaker exporter',
  service: 'exporters',
  roles: [],
  placedOn: (cluster) => serviceHosts(cluster, 'pacemaker'),
  after: ['exporters', 'pacemaker'],
  startedBy: 'host',
  when: (cluster) => isMeasured(cluster) && 'pacemaker' in cluster.services && 'keepalived' in cluster.services,
  packages: ['prometheus-hacluster-exporter'],
  units: [`${UNIT}.service`],
  metrics: [{ job: 'pacemaker', port: PORT, use: 'internal' }],
  steps: [{ on: 'each', resources }],
  health: (ctx) => [{ name: 'Pacemaker exporter answers', answers: `http://${ctx.address('internal')}:${PORT}/` }],
  failure: () => [],
});

function resources(ctx: HostContext): readonly Resource[] {
  return [
    configFile(ctx, {
      path: `/etc/systemd/system/${UNIT}.service.d/hastack.conf`,
      format: 'systemd',
      tree: {
        Unit: { StartLimitIntervalSec: '0' },
        // Debian's unit reads its arguments from a file of other distributions.
        Service: {
          ExecStart: ['', `/usr/bin/ha_cluster_exporter --web.listen-address=${ctx.address('internal')}:${PORT}`],
          RestartSec: '2s',
        },
      },
      notifies: [`unit:${UNIT}`],
    }),
    unit(UNIT),
  ];
}
