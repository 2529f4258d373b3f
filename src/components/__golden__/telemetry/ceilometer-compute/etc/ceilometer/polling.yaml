# Written by hastack; local changes are overwritten.
# To change an option: `config:` in the spec.

sources:
  - name: cpu
    interval: 60
    meters:
      - cpu
  - name: others
    interval: 300
    meters:
      - memory.usage
      - disk.device.read.bytes
      - disk.device.write.bytes
      - network.incoming.bytes
      - network.outgoing.bytes
