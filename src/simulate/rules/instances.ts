// The compute hosts, and what happens to the instances of a host that dies.
// Manual: https://docs.openstack.org/nova/2025.1/admin/
import { hostsWithRole } from '../../model/cluster.ts';
import { atLeast } from '../../model/failure.ts';
import type { PlacedRule } from '../../model/failure.ts';
import { onComputeHosts } from './context.ts';
import type { RuleContext } from './context.ts';
import { useTowardsServer } from './file-servers.ts';

/** What no component states: the compute hosts. */
export function computeRules(ctx: RuleContext): readonly PlacedRule[] {
  const { services } = ctx.cluster;
  return [
    compute(ctx),
    ...('cinder' in services ? [attachedVolumes(ctx)] : []),
    'instance-ha' in services ? evacuationLimit(ctx) : mortalInstances(ctx),
  ];
}

/** For clusters without such hosts; on those that have some the component says how it fails. */
function compute(ctx: RuleContext): PlacedRule {
  return onComputeHosts(
    ctx,
    { id: 'nova-compute', title: 'Nova compute' },
    { needs: atLeast(1), uses: ['internal'], interruption: {} },
  );
}

/** Volumes come over the network, whoever keeps them. An instance of a dead host is counted where instances are. */
function attachedVolumes(ctx: RuleContext): PlacedRule {
  return onComputeHosts(
    ctx,
    { id: 'attached-volumes', title: 'volumes of the instances' },
    {
      needs: atLeast(1),
      serves: 'own',
      passive: true,
      uses: [useTowardsServer(ctx.cluster, 'cinder') ?? 'storage'],
      interruption: {},
      survives: ['process-killed', 'process-frozen', 'host-power', 'disk-failed'],
      capabilities: ['disk-io'],
      part: 'the instances on the hosts that are cut off',
      improve: 'a bond over two switches for the network that carries the storage',
    },
  );
}

/** Not in the component's own rule, whose `needs` also gives the redundancy of its agents on the controllers. */
function evacuationLimit(ctx: RuleContext): PlacedRule {
  return onComputeHosts(
    ctx,
    { id: 'evacuation-limit', title: 'compute hosts' },
    {
      needs: atLeast(Math.ceil(hostsWithRole(ctx.cluster, 'compute').length / 2)),
      passive: true,
      uses: ['internal'],
      interruption: {},
      whenAllLost: 'more than half are lost, so instance HA assumes an outage and evacuates nothing',
    },
  );
}

/** Without instance HA nothing starts them elsewhere. */
function mortalInstances(ctx: RuleContext): PlacedRule {
  return onComputeHosts(
    ctx,
    { id: 'instances', title: 'instances' },
    {
      needs: atLeast(1),
      serves: 'own',
      passive: true,
      interruption: {},
      survives: ['process-killed', 'process-frozen', 'host-isolated', 'nic-cut', 'network-down'],
      capabilities: ['instance-survival'],
      onlyWhenHit: true,
      part: 'the instances of the failed hosts',
      improve:
        'services: { instance-ha: true }, shared storage and a bmc for every host: they are then started on another one',
    },
  );
}
