// Maps compute hosts to their cell as soon as they have registered. Until then the scheduler picks such a host and the
// instance fails with "Host is not mapped to any cell". The scheduler's own discovery runs only every 30 to 300 seconds.
// Manual: https://docs.openstack.org/nova/2025.1/admin/cells.html, nova-manage(1)
import { component } from '../model/component.ts';
import type { ClusterContext, HealthCheck, HostContext } from '../model/component.ts';
import type { Resource } from '../model/resource.ts';
import { sh } from '../remote/shell.ts';
import { runOnce } from '../resources/run.ts';
import { reachesGalera } from './galera/clients.ts';
import { controlHostsOf } from './shared/service-hosts.ts';
import { timer } from './shared/timers.ts';

/** Seconds for a nova-compute that has started to register its node. If that fails, its next audit tries again. */
const REGISTRATION = 120;
const AUDIT = { file: 'nova.conf', section: 'DEFAULT', option: 'update_resources_interval' };
const UNMAPPED_NODES =
  'SELECT GROUP_CONCAT(host) FROM nova.compute_nodes WHERE deleted = 0 AND host NOT IN (SELECT host FROM nova_api.host_mappings)';

export default component({
  id: 'nova-host-mapping',
  title: 'Nova cell mapping',
  service: 'nova',
  roles: [],
  placedOn: (cluster) => controlHostsOf(cluster, 'nova'),
  after: ['nova', 'nova-compute'],
  when: (cluster) => 'nova' in cluster.services,
  steps: [{ on: 'one', resources: discoverHosts }],
  health: mappingHealth,
  // Rows in Nova's database.
  failure: () => [],
});

function discoverHosts(ctx: ClusterContext): readonly Resource[] {
  const hosts = ctx.members('nova-compute').map(({ name }) => name);
  if (hosts.length === 0) return [];
  const deadline = REGISTRATION + Math.max(60, timer(ctx, AUDIT, 60));
  const unmapped = sh`unmapped() { printf '%s\\n' ${hosts} | grep -vxF "$(mariadb -N -e 'SELECT host FROM nova_api.host_mappings')"; }`;
  return [
    runOnce({
      name: 'nova-host-mapping',
      unless: `${unmapped}\n! unmapped`,
      // discover_hosts fails when a scheduler maps the same host at that moment; the mappings decide.
      script: `${unmapped}
end=$(($(date +%s) + ${deadline}))
while missing=$(unmapped); do
  [ "$(date +%s)" -lt "$end" ] || { echo not registered with Nova: $missing; exit 1; }
  # nova-manage takes seconds of CPU time, which a nova-compute on this host needs to register.
  [ "$(${sh`mariadb -N -e ${UNMAPPED_NODES}`})" != NULL ] || { sleep 2; continue; }
  runuser -u nova -- nova-manage cell_v2 discover_hosts || sleep 1
done`,
      timeout: deadline + 120,
    }),
  ];
}

function mappingHealth(ctx: HostContext): readonly HealthCheck[] {
  if (!reachesGalera(ctx, ctx.host.name)) return [];
  return [
    {
      name: 'Compute hosts are mapped to their cell',
      script: sh`hosts=$(mariadb -N -e ${UNMAPPED_NODES}) || exit 1
[ "$hosts" = NULL ] || { echo "not mapped: $hosts"; exit 1; }
echo all mapped`,
    },
  ];
}
