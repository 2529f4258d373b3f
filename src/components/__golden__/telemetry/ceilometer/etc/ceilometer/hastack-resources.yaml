# Written by hastack; local changes are overwritten.
# To change an option: `config:` in the spec.

archive_policy_default: hastack-gauge
archive_policies:
  - name: hastack-gauge
    back_window: 1
    aggregation_methods:
      - mean
    definition:
      - granularity: 5 minutes
        timespan: 7 days
      - granularity: 1 hour
        timespan: 400 days
  - name: hastack-counter
    back_window: 1
    aggregation_methods:
      - mean
      - rate:mean
    definition:
      - granularity: 5 minutes
        timespan: 7 days
      - granularity: 1 hour
        timespan: 400 days
  - name: hastack-cpu
    back_window: 1
    aggregation_methods:
      - mean
      - rate:mean
    definition:
      - granularity: 1 minute
        timespan: 1 day
      - granularity: 5 minutes
        timespan: 7 days
      - granularity: 1 hour
        timespan: 400 days
resources:
  - resource_type: instance
    metrics:
      cpu:
        archive_policy_name: hastack-cpu
      memory.usage:
        archive_policy_name: hastack-gauge
      vcpus:
        archive_policy_name: hastack-gauge
      memory:
        archive_policy_name: hastack-gauge
      disk.root.size:
        archive_policy_name: hastack-gauge
      disk.ephemeral.size:
        archive_policy_name: hastack-gauge
    attributes:
      image_ref: resource_metadata.image_ref
      launched_at: resource_metadata.launched_at
      created_at: resource_metadata.created_at
      deleted_at: resource_metadata.deleted_at
      display_name: resource_metadata.display_name
      host: resource_metadata.(instance_host|host)
      flavor_id: resource_metadata.(instance_flavor_id|(flavor.id)|flavor_id)
      flavor_name: resource_metadata.(instance_type|(flavor.name)|flavor_name)
      server_group: resource_metadata.user_metadata.server_group
    event_delete: compute.instance.delete.end
    event_attributes:
      id: instance_id
    event_associated_resources:
      instance_disk: '{"=": {"instance_id": "%s"}}'
      instance_network_interface: '{"=": {"instance_id": "%s"}}'
  - resource_type: instance_disk
    metrics:
      disk.device.read.bytes:
        archive_policy_name: hastack-counter
      disk.device.write.bytes:
        archive_policy_name: hastack-counter
    attributes:
      name: resource_metadata.disk_name
      instance_id: resource_metadata.instance_id
  - resource_type: instance_network_interface
    metrics:
      network.incoming.bytes:
        archive_policy_name: hastack-counter
      network.outgoing.bytes:
        archive_policy_name: hastack-counter
    attributes:
      name: resource_metadata.vnic_name
      instance_id: resource_metadata.instance_id
