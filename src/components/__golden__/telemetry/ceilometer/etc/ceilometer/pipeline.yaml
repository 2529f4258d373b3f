# Written by hastack; local changes are overwritten.
# To change an option: `config:` in the spec.

sources:
  - name: meters
    meters:
      - cpu
      - memory.usage
      - disk.device.read.bytes
      - disk.device.write.bytes
      - network.incoming.bytes
      - network.outgoing.bytes
      - vcpus
      - memory
      - disk.root.size
      - disk.ephemeral.size
    sinks:
      - gnocchi
sinks:
  - name: gnocchi
    publishers:
      - gnocchi://?resources_definition_file=/etc/ceilometer/hastack-resources.yaml&timeout=30
