# Written by hastack; local changes are overwritten.
# To change an option: `config:` in the spec.

sources:
  - name: instances
    events:
      - compute.instance.*
    sinks:
      - events
sinks:
  - name: events
    publishers:
      - gnocchi://?resources_definition_file=/etc/ceilometer/hastack-resources.yaml&timeout=30
      - notifier://?topic=alarm.all
