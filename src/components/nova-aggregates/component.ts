// Host aggregates and availability zones of the spec: groups of compute hosts that flavors, images and users can ask
// for. A zone is an aggregate that has one. Made once for the cluster, by a control host, when all compute hosts are up.
// Manual: https://docs.openstack.org/nova/2025.1/admin/aggregates.html, /admin/availability-zones.html
import { sha256Hex } from '../../lib/hash.ts';
import type { Cluster } from '../../model/cluster.ts';
import { component } from '../../model/component.ts';
import { file } from '../../resources/file.ts';
import { runOnce } from '../../resources/run.ts';
import { controlHostsOf } from '../shared/service-hosts.ts';
import { AGGREGATES_PROGRAM } from './program.ts';

const PROGRAM = '/usr/local/lib/hastack/nova-aggregates';
const WANTED = '/etc/hastack/nova-aggregates.json';

export default component({
  id: 'nova-aggregates',
  title: 'Host aggregates and availability zones',
  service: 'nova',
  roles: [],
  placedOn: (cluster) => controlHostsOf(cluster, 'nova'),
  after: ['nova', 'nova-compute', 'nova-host-mapping'],
  when: (cluster) => wantedOf(cluster) !== undefined,
  steps: [
    {
      on: 'each',
      resources: ({ cluster }) => [
        file({ path: PROGRAM, content: AGGREGATES_PROGRAM, mode: '0755' }),
        file({ path: WANTED, content: wantedText(cluster) }),
      ],
    },
    {
      on: 'one',
      resources: ({ cluster }) => [
        runOnce({
          name: 'nova-aggregates',
          // A check before the file is written would judge by the last one.
          unless: `sha256sum ${WANTED} | grep -q ${sha256Hex(wantedText(cluster))} && timeout 40 ${PROGRAM} check`,
          script: `${PROGRAM} apply`,
          timeout: 240,
        }),
      ],
    },
  ],
  // Entries in Nova's database.
  failure: () => [],
});

function wantedText(cluster: Cluster): string {
  return `${JSON.stringify(wantedOf(cluster), null, 2)}\n`;
}

/** `services.nova.aggregates`, checked by the schema. */
function wantedOf(cluster: Cluster): Readonly<Record<string, unknown>> | undefined {
  const wanted = cluster.services['nova']?.['aggregates'];
  return typeof wanted === 'object' && wanted !== null ? (wanted as Readonly<Record<string, unknown>>) : undefined;
}
