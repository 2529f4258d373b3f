// What is measured, how often, and how long Gnocchi keeps it: Ceilometer's polling, pipelines and resource definitions.
// The names of the archive policies are permanent: Ceilometer creates a policy once and never updates it.
// Manual: https://docs.openstack.org/ceilometer/2025.1/admin/telemetry-measurements.html, /telemetry-data-pipelines.html
import type { ConfigTree } from '../../formats/config-tree.ts';
import { mergeOverrides } from '../../formats/overrides.ts';
import type { HostContext } from '../../model/component.ts';
import { RETENTION_DAYS } from '../../model/telemetry.ts';

export const RESOURCES_FILE = '/etc/ceilometer/hastack-resources.yaml';

const FIVE_MINUTES = [
  { granularity: '5 minutes', timespan: '7 days' },
  { granularity: '1 hour', timespan: `${RETENTION_DAYS} days` },
];
const COUNTER = ['mean', 'rate:mean'];
const POLICIES = {
  'hastack-gauge': { aggregation_methods: ['mean'], definition: FIVE_MINUTES },
  'hastack-counter': { aggregation_methods: COUNTER, definition: FIVE_MINUTES },
  'hastack-cpu': {
    aggregation_methods: COUNTER,
    definition: [{ granularity: '1 minute', timespan: '1 day' }, ...FIVE_MINUTES],
  },
};

const DISK = ['disk.device.read.bytes', 'disk.device.write.bytes'];
const NETWORK = ['network.incoming.bytes', 'network.outgoing.bytes'];
/** From Nova's notifications: at every change of an instance, and every hour. */
const SIZES = ['vcpus', 'memory', 'disk.root.size', 'disk.ephemeral.size'];

const POLLED = {
  cpu: { interval: 60, meters: ['cpu'] },
  others: { interval: 300, meters: ['memory.usage', ...DISK, ...NETWORK] },
};

// 6 s unless given; a batch that times out is dropped.
const GNOCCHI = `gnocchi://?resources_definition_file=${RESOURCES_FILE}&timeout=30`;

type Overridden = Pick<HostContext, 'overrides'>;

/** In `config:`, a section is a source. */
export function polling(ctx: Overridden): object {
  return { sources: named(mergeOverrides(POLLED, ctx.overrides('polling.yaml'))) };
}

/** In `config:`, a section is a sink. Each gets all meters. */
export function pipeline(ctx: Overridden): object {
  const sinks = mergeOverrides({ gnocchi: { publishers: [GNOCCHI] } }, ctx.overrides('pipeline.yaml'));
  const meters = [...Object.values(POLLED).flatMap((source) => source.meters), ...SIZES];
  return { sources: [{ name: 'meters', meters, sinks: Object.keys(sinks) }], sinks: named(sinks) };
}

function named(tree: ConfigTree): readonly object[] {
  return Object.entries(tree).map(([name, options]) => ({ name, ...options }));
}

/** Gnocchi learns from events when an instance ends; Aodh evaluates event alarms. */
export function eventPipeline(withAodh: boolean): object {
  const publishers = [GNOCCHI, ...(withAodh ? ['notifier://?topic=alarm.all'] : [])];
  return {
    sources: [{ name: 'instances', events: ['compute.instance.*'], sinks: ['events'] }],
    sinks: [{ name: 'events', publishers }],
  };
}

/** Attribute names are those of Gnocchi's resource types, which ceilometer-upgrade creates. */
export const RESOURCES = {
  archive_policy_default: 'hastack-gauge',
  // back_window: samples that waited in RabbitMQ are accepted until the end of the next hour.
  archive_policies: Object.entries(POLICIES).map(([name, policy]) => ({ name, back_window: 1, ...policy })),
  resources: [
    {
      resource_type: 'instance',
      metrics: { ...under('hastack-cpu', ['cpu']), ...under('hastack-gauge', ['memory.usage', ...SIZES]) },
      attributes: {
        ...fromSample(['image_ref', 'launched_at', 'created_at', 'deleted_at', 'display_name']),
        host: 'resource_metadata.(instance_host|host)',
        flavor_id: 'resource_metadata.(instance_flavor_id|(flavor.id)|flavor_id)',
        flavor_name: 'resource_metadata.(instance_type|(flavor.name)|flavor_name)',
        server_group: 'resource_metadata.user_metadata.server_group',
      },
      // Not delete.start, as upstream: an instance whose deletion failed goes on running.
      event_delete: 'compute.instance.delete.end',
      event_attributes: { id: 'instance_id' },
      event_associated_resources: Object.fromEntries(
        ['instance_disk', 'instance_network_interface'].map((type) => [type, '{"=": {"instance_id": "%s"}}']),
      ),
    },
    device('instance_disk', 'disk_name', DISK),
    device('instance_network_interface', 'vnic_name', NETWORK),
  ],
};

function device(type: string, name: string, meters: readonly string[]): object {
  return {
    resource_type: type,
    metrics: under('hastack-counter', meters),
    attributes: { name: `resource_metadata.${name}`, ...fromSample(['instance_id']) },
  };
}

function under(policy: keyof typeof POLICIES, meters: readonly string[]): object {
  return Object.fromEntries(meters.map((meter) => [meter, { archive_policy_name: policy }]));
}

function fromSample(names: readonly string[]): object {
  return Object.fromEntries(names.map((name) => [name, `resource_metadata.${name}`]));
}
